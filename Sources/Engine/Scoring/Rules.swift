import Tree

/// The behavior that affects a score, by the release that introduced it. A transcript replays under
/// the rules that it was recorded with, so it keeps its grade.
///
/// Each property below is one rule. Its comment describes the behavior while the rule applies, and
/// names an input whose replay depends on it.
///
/// A fix needs no rule. Add one only if a transcript from a release changes its grade without the
/// rule. The simulator's rules are in `Console/Rules+Switches.swift`.
package enum Rules: Comparable, Hashable, Sendable {
  /// 0.2.0, whose transcripts have format 1.
  case v020
  /// 0.4.0. Its lessons have the same rules as those of 0.5.0.
  case v040
  /// 0.5.0, which added `rules` to the setup of a quiz, an interview and an exam.
  case v050
  /// 0.6.0, which added `scoring` to the recorded settings.
  case v060
  /// 0.7.0, whose `scoring` is 3.
  case v070
  /// 0.8.0, whose `scoring` is 4.
  case v080
  /// 0.9.0, whose `scoring` is 5.
  case v090
  /// 0.10.0, whose `scoring` is 6. It changed only the simulator's rules.
  case v0100

  package static let current: Rules = .v0100

  // MARK: Commands, in every kind of session

  /// The console waits for a command that ends by itself, and continues a line after it stops a
  /// watch.
  /// Input: `kubectl get pods --watch; echo next > after`.
  package var finishesWaits: Bool { self >= .v070 }
  /// Interrupting a command keeps a container's shell open, and tcpdump waits for background
  /// traffic.
  /// Input: `sleep infinity` in `kubectl exec -it web -- sh`, Ctrl-C, and another command.
  package var revisesInterrupts: Bool { self >= .v080 }
  /// `k` runs kubectl on every machine, and counts as kubectl in checks and answers.
  /// Input: `k get pods`.
  package var hasKubectlShortcut: Bool { self >= .v080 }
  /// If a command causes more visible changes than this, similar changes to different objects are
  /// merged into one entry. That matters to a replay because `rewind` counts entries.
  /// Input: `rewind 5` after a command with 31 to 100 changes.
  package var longestChangeList: Int { self >= .v070 ? 30 : 100 }

  // MARK: Answers and checks, in every kind of session

  /// The tutor asks again if some words of a line contradict or qualify the answer in the others.
  /// Input: "too many HTTP requests" at the question `hpa-unknown`.
  package var readsQualifiers: Bool { self >= .v070 }
  /// An answer may use synonyms, or only the words that set a choice apart.
  /// Input: "adopt it" for the choice "Take it over as a replica."
  package var readsOwnWords: Bool { self >= .v070 }
  /// An answer is scored only if its meaning is certain. Earlier rules use the old answer parser,
  /// which is kept unchanged in `Answers/Frozen`.
  /// Input: "adopt it" for the choice "Take it over as a replica.", which is now only offered for
  /// confirmation.
  package var scoresOnlyCertainAnswers: Bool { self >= .v080 }
  /// Judging allows for a correct repair that has not taken effect yet because of a back-off.
  /// Input: `submit` within a minute of fixing a pod that is in CrashLoopBackOff.
  package var allowsForBackOffs: Bool { self >= .v080 }
  /// Covers three changes. In a terminal, commands get their own rows; a command's response is
  /// shown before a `Walk` (a lesson step that pauses at chosen events) pauses; and the `typed`
  /// check ignores line continuations. An older replay needs the older layout, because it matches
  /// generated names by their rows on the screen.
  /// Input: a command that is continued with a backslash, at a task with a `typed` check.
  package var laysOutCommands: Bool { self >= .v080 }
  /// A check that needs an unsimulated feature neither passes nor fails.
  /// Input: `done` at a task whose check runs a command that is not simulated.
  package var holdsUncheckedTasks: Bool { self >= .v090 }
  /// Checks leave warnings out of a command's output.
  /// Input: `submit` at a task that compares the output of a command that also prints `Warning:`.
  package var checksSkipWarnings: Bool { self >= .v070 }

  // MARK: Lessons, which switch to the current rules when they are resumed

  /// An automatic hint about the cluster's state suppresses later automatic hints about the state
  /// for as long as its condition holds.
  /// Input: two commands in a state for which two hints have a `when` that holds.
  package var ordersUnaskedHints: Bool { self >= .v070 }
  /// `skip` runs the lines that follow a solution's `ssh` on the remote machine. That changes the
  /// names that are generated later.
  /// Input: `skip` at a task whose solution begins with `ssh`.
  package var skipFollowsSSH: Bool { self >= .v080 }
  /// A correct prediction earns points.
  /// Input: the right answer at a `predict` step.
  package var scoresPredictions: Bool { self < .v040 }
  /// Every `hint` costs a point, even a free or a repeated one.
  /// Input: `hint` at a task whose first hint is free.
  package var chargesEveryHint: Bool { self < .v060 }
  /// The points of a solved task no longer change.
  /// Input: `reset`, `yes` and `skip` at a solved task.
  package var freezesSolvedTasks: Bool { self >= .v060 }
  /// During a visit (the `visit` command reopens an earlier step), the better of the step's two
  /// results counts, instead of the visit's result.
  /// Input: `visit` to a solved task and `skip`, as the last lines.
  package var keepsScoreDuringVisit: Bool { self >= .v060 }
  /// Hints and solutions that a visit shows for an unfinished step are charged.
  /// Input: `visit` to the open task, `hint` and `return`.
  package var chargesVisitsToOpenSteps: Bool { self >= .v060 }
  /// Covers two changes. After a rewind, Enter only returns to the present. Also, `visit` without
  /// an argument includes the `Walk` steps that had a wrong prediction.
  /// Input: `rewind` and then Enter, at a step that is done.
  package var revisesNavigation: Bool { self >= .v070 }

  // MARK: Quizzes, interviews and exams, which keep the rules that they began with

  /// The world of a question or a task is built when it is first needed.
  /// Input: none is known. Only tab completion and the interpretation of the first line differ.
  package var defersWorlds: Bool { self >= .v050 }
  /// Simulated time in an exam's clusters advances with the exam's clock.
  /// Input: `kubectl get pods` a minute after the previous command.
  package var clustersFollowClock: Bool { self >= .v050 }
  /// In an exam, `k` runs kubectl on every machine and in scripts.
  /// Input: `k get nodes` after `ssh` to a node.
  package var hasKubectlAliasEverywhere: Bool { self >= .v050 }
  /// `submit` ends an exam from inside any program that reads the input.
  /// Input: `submit` inside `kubectl exec -it web -- sh`.
  package var submitsFromAnyPrompt: Bool { self >= .v050 }
  /// With piped input, an exam's commands work in a nested shell, which has no prompt there.
  /// Input: piped `kubectl exec -it web -- sh` and then `next`.
  package var detectsShellsWithoutPrompt: Bool { self >= .v050 }
  /// The seed picks one of a task's faults. A resumed older exam keeps the first fault, which its
  /// tasks always had.
  /// Input: any command at a task whose seed picks its second fault.
  package var variesFaults: Bool { self >= .v070 }
  /// An interview asks its scored follow-ups before it shows the model answer.
  /// Input: a choice's letter, such as `b`, after the first answer, in a terminal.
  package var asksFollowUpsFirst: Bool { self >= .v080 }
  /// Open shells are closed before a task is graded.
  /// Input: time running out while `kubectl exec -it web -- sh` is open.
  package var closesShellsBeforeGrading: Bool { self >= .v050 }
}

// MARK: Markers in a transcript

extension Rules {
  /// Reads the rules from the session settings, which a transcript record stores under the JSON key
  /// `around`. Returns nil for a `scoring` value that this release does not know.
  package init?(settings: Value) {
    guard let scoring = settings["scoring"] else {
      self = .v050
      return
    }
    guard let known = Self.scorings.first(where: { $0.value == scoring }) else { return nil }
    self = known.key
  }

  private static let scorings: [Rules: Value] = [.v060: 2, .v070: 3, .v080: 4, .v090: 5, .v0100: 6]

  /// Writes these rules into the JSON form of session settings.
  package func mark(settings: inout Value) {
    settings["scoring"] = Self.scorings[self]
  }

  /// The rules of a quiz, an interview or an exam. Releases 0.4.0 and 0.5.0 recorded the same
  /// settings, so only the `rules` field of the setup distinguishes them.
  package func limited(bySetup setup: Value) -> Rules { setup["rules"] == nil ? .v040 : self }

  /// Adds the field that `limited(bySetup:)` looks for. That method tests only its presence, not
  /// its value.
  package func mark(setup: inout Value) { if self >= .v050 { setup["rules"] = 2 } }
}
