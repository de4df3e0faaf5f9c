import Cluster
import Console
import CourseFormat
import Judging
import LessonContent
import Lessons
import Messages
import Narration
import Simulation
import Tree
import Why

/// Adds a cause to each failure, and merges the later failures that result from it into one
/// finding.
///
/// `kubestep check` plays a lesson in a `Walkthrough`, the session that a learner would have. One
/// broken step often makes all later steps in the same world fail, and the author needs only the
/// first.
extension LessonProof {
  /// A failure that left its world broken.
  struct RootFailure {
    /// The index of the step that set up this world; nil for the lesson's initial world.
    let world: Int?
    let step: String
    /// The cause that `why` found; nil if a command failed.
    let cause: String?
    /// Its index among the report's findings.
    let finding: Int
    /// The step ID of each later failure that was merged into this one.
    var followers: [String] = []
  }

  /// Reports that the world is not in the state that the lesson expects, with the cause if known.
  mutating func fail(in walkthrough: Walkthrough, _ line: Int?, _ message: String) {
    // A translation would fail in the same way.
    guard walkthrough.language == lesson.languages.first || isSound else { return }
    let step: Step = walkthrough.step
    let cause: String? = walkthrough.console.cause(in: options.language)
    if mergeIntoRootFailure(walkthrough) { return }
    guard !explainedSteps.contains(step.id) else { return fail(line, message) }
    explainedSteps.insert(step.id)
    var start: Console = walkthrough.consoleAtStepStart
    let error: String? = start.failures(of: step.lines).first
    // The finding of a question or a task already includes the errors of its commands.
    let reason: String? =
      if error == nil { cause } else if step.kind == .walk { error } else { nil }
    if reason != nil {
      rootFailures.append(
        RootFailure(
          world: worldIndex(walkthrough), step: step.id, cause: error == nil ? cause : nil,
          finding: proof.findings.count))
    }
    let folder: String = lesson.definition.file.files?.location(of: lesson.folder) ?? lesson.id

    fail(
      line,
      message + (reason.map { "; " + $0 } ?? "")
        + " (to look: kubestep learn \(shellQuoted(folder)) --step \(step.id))")
  }

  /// If the current failure results from the last root failure, counts it there and returns true.
  mutating func mergeIntoRootFailure(_ walkthrough: Walkthrough) -> Bool {
    let step: Step = walkthrough.step
    // It follows if it is in the same world, at a later step or pause, and has the same cause.
    guard let last = rootFailures.last, last.world == worldIndex(walkthrough),
      last.step != step.id || step.kind == .walk,
      last.cause == nil || last.cause == walkthrough.console.cause(in: options.language)
    else { return false }
    rootFailures[rootFailures.count - 1].followers.append(step.id)
    return true
  }

  /// The last step so far that starts a new world; nil in the lesson's initial world.
  private func worldIndex(_ walkthrough: Walkthrough) -> Int? {
    lesson.steps[...walkthrough.index].lastIndex { $0.world != nil }
  }

  /// Appends the number of merged failures to each root failure's message.
  mutating func foldFollowers() {
    for root in rootFailures where !root.followers.isEmpty && root.finding < proof.findings.count {
      var problem: LessonProblem = proof.findings[root.finding].problem
      let steps: [String] = lesson.steps.map(\.id).filter(root.followers.contains)
      problem.message +=
        "; not shown: \(root.followers.count) later failure\(root.followers.count == 1 ? "" : "s") in \(steps.joined(separator: ", "))"
      proof.findings[root.finding] = Finding(problem)
    }
  }

  /// Explains why a walk never reached a pause, as a suffix for the finding. If neither order nor
  /// time is the reason, lists the changes that are most similar to the pause's pattern.
  func nearestChanges(to pattern: EventPattern?, in walkthrough: Walkthrough) -> String {
    guard let pattern else { return "" }
    var console: Console = walkthrough.consoleAtStepStart
    console.type(walkthrough.step.lines)
    let world: World = console.world
    // One pattern for each field, to score similarity. The kind of change counts twice.
    var parts = [EventPattern](repeating: EventPattern(), count: 5)
    parts[0].change = pattern.change
    parts[1].change = pattern.change
    parts[2].kind = pattern.kind
    parts[3].name = pattern.name
    parts[4].actor = pattern.actor
    let changes: [VisibleChange] = console.changes(since: walkthrough.consoleAtStepStart)
    if pattern.change != nil, changes.contains(where: { pattern.matches($0, world) }) {
      return "; its change occurs only before the previous pause"
    }
    // Try waiting for one minute, and then for ten in all.
    var later: Console = console
    for (wait, total) in [(60, 60), (540, 600)] where pattern.change != nil {
      _ = later.run(toward: later.world.now + .seconds(Int64(wait)), atMost: 50_000)
      if later.changes(since: console).contains(where: { pattern.matches($0, later.world) }) {
        return "; its change only needs time, so add \"sleep \(total)\" to the walk's then"
      }
    }
    var seen: Set<String> = []
    let nearest: [String] = changes.reversed().map { change in
      (change, parts.count { $0.matches(change, world) })
    }
    // Most matching fields first, without duplicates.
    .sorted { $0.1 > $1.1 }.map { $0.0.pattern(in: world).flow }.filter { seen.insert($0).inserted }
    return nearest.isEmpty
      ? "; nothing changed"
      : "; the nearest changes are " + nearest.prefix(3).joined(separator: ", ")
  }
}

extension Console {
  /// What `why` finds wrong with the cluster, on one line.
  func cause(in language: Language) -> String? {
    var copy: Console = self
    copy.settings.hidesCauses = false
    return copy.snapshot.answer(to: []).flatMap { $0.isCause ? $0.summary(language).squeezed : nil }
  }

  /// The changes at which a walk could pause.
  func changes(since earlier: Console) -> [VisibleChange] {
    let reader = ChangeReader(world)
    return stride(from: earlier.eventCount, to: eventCount, by: 1).flatMap {
      world.journal[$0].map(reader.changes) ?? []
    }
  }
}

extension VisibleChange {
  /// Returns the `event` pattern for a pause at this change. A generated name's suffix becomes `*`.
  func pattern(in world: World) -> Value {
    var pattern: Value = ["change": .string(kind.rawValue), "name": .string(subject.name)]
    guard let type = subject.objectKind else { return pattern }
    pattern["kind"] = .string(world.api.type(type).resource.singular)
    // Kubernetes generates names from consonants and digits.
    let stem: ArraySlice<Substring> = subject.name.split(separator: "-").prefix {
      $0.count < 5 || !$0.allSatisfy("bcdfghjklmnpqrstvwxz0123456789".contains)
    }
    let name: String = subject.name.hasPrefix("pvc-") ? "pvc" : stem.joined(separator: "-")
    if !name.isEmpty, name != subject.name { pattern["name"] = .string(name + "-*") }
    return pattern
  }
}
