import Tree

/// The rules that affect a score, by the release that introduced them. A transcript replays under
/// the rules that it was recorded with, so it keeps its grade.
///
/// A fix needs no rule. Add one only with a transcript from a release whose grade changes without it.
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

  package static let current: Rules = .v090

  // MARK: Commands, in every kind of session

  /// A command that ends by itself is waited for, and a line continues after a watch is stopped.
  package var finishesWaits: Bool { self >= .v070 }
  /// Interrupting a command keeps a container's shell open, and tcpdump waits for background traffic.
  package var revisesInterrupts: Bool { self >= .v080 }
  /// `k` runs kubectl on every machine, and counts as kubectl in checks and answers.
  package var hasKubectlShortcut: Bool { self >= .v080 }
  /// A command with more changes than this also groups those of different objects. `rewind` counts them.
  package var longestChangeList: Int { self >= .v070 ? 30 : 100 }

  // MARK: Answers and checks, in every kind of session

  /// A line is asked again if some of its words contradict or qualify the answer that the others give.
  package var readsQualifiers: Bool { self >= .v070 }
  /// An answer may use synonyms, or only the words that set a choice apart.
  package var readsOwnWords: Bool { self >= .v070 }
  /// Only a certain reading of an answer is scored. Earlier rules use the frozen reader.
  package var scoresOnlyCertainAnswers: Bool { self >= .v080 }
  /// A repair that only waits for a back-off is judged with that in mind.
  package var allowsForBackOffs: Bool { self >= .v080 }
  /// A terminal sets commands apart and shows a response before the pause, and `typed` ignores line
  /// continuations. An older replay needs its own rows to match the generated names.
  package var laysOutCommands: Bool { self >= .v080 }
  /// A check that meets an unsimulated feature gives no verdict.
  package var holdsUncheckedTasks: Bool { self >= .v090 }
  /// Checks leave warnings out of a command's output.
  package var checksSkipWarnings: Bool { self >= .v070 }

  // MARK: Lessons, which switch to the current rules when they are resumed

  /// An unasked hint about the state hides the later ones for as long as it holds.
  package var ordersUnaskedHints: Bool { self >= .v070 }
  /// `skip` runs the lines after a solution's `ssh` on that machine. That changes later generated names.
  package var skipFollowsSSH: Bool { self >= .v080 }
  /// A correct prediction earns points.
  package var scoresPredictions: Bool { self < .v040 }
  /// Every `hint` costs a point, even a free or a repeated one.
  package var chargesEveryHint: Bool { self < .v060 }
  /// The points of a solved task no longer change.
  package var freezesSolvedTasks: Bool { self >= .v060 }
  /// During a visit, a finished step counts with its better result instead of the visit's.
  package var keepsScoreDuringVisit: Bool { self >= .v060 }
  /// Hints and solutions that a visit shows for an unfinished step are charged.
  package var chargesVisitsToOpenSteps: Bool { self >= .v060 }
  /// Enter in the past only returns to the present, and `visit` includes walks with a wrong guess.
  package var revisesNavigation: Bool { self >= .v070 }

  // MARK: Quizzes, interviews and exams, which keep the rules that they began with

  /// The world of a question or a task is built when it is first needed.
  package var defersWorlds: Bool { self >= .v050 }
  /// An exam's clusters run while its clock does.
  package var clustersFollowClock: Bool { self >= .v050 }
  /// In an exam, `k` runs kubectl on every machine and in scripts.
  package var hasKubectlAliasEverywhere: Bool { self >= .v050 }
  /// `submit` ends an exam from inside any program that reads the input.
  package var submitsFromAnyPrompt: Bool { self >= .v050 }
  /// With piped input, an exam's commands work in a nested shell, which has no prompt there.
  package var detectsShellsWithoutPrompt: Bool { self >= .v050 }
  /// The seed picks a task's fault. An older exam that is resumed keeps the first, which its tasks had.
  package var variesFaults: Bool { self >= .v070 }
  /// An interview asks its scored follow-ups before it shows the model answer.
  package var asksFollowUpsFirst: Bool { self >= .v080 }
  /// Open shells are closed before a task is graded.
  package var closesShellsBeforeGrading: Bool { self >= .v050 }
}

// MARK: Markers in a transcript

extension Rules {
  /// The rules of the inputs that follow a record's `around` field; nil for an unknown `scoring`.
  package init?(settings: Value) {
    guard let scoring = settings["scoring"] else {
      self = .v050
      return
    }
    guard let known = Self.scorings.first(where: { $0.value == scoring }) else { return nil }
    self = known.key
  }

  private static let scorings: [Rules: Value] = [.v060: 2, .v070: 3, .v080: 4, .v090: 5]

  package func mark(settings: inout Value) {
    settings["scoring"] = Self.scorings[self]
  }

  /// The rules of a quiz, an interview or an exam that starts with this setup.
  package func limited(bySetup setup: Value) -> Rules { setup["rules"] == nil ? .v040 : self }

  package func mark(setup: inout Value) { if self >= .v050 { setup["rules"] = 2 } }
}
