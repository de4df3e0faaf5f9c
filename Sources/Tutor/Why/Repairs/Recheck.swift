import Cluster
import Machines
import Messages
import Narration
import Resources
import Simulation
import Snapshots
import Timeline
import Tree
import Typography

/// The result of checking whether the cause that `why` last reported is fixed.
enum Recheck {
  /// There is no sign of a repair. The answer is set if a trial run shows that the fault remains.
  case open(Answer?)
  /// The cause is fixed. The values say what changed, and what the subject is still waiting for.
  case repaired(Text, wait: Answer?)
  /// The subject is gone, or the session has been rewound to before the cause was reported.
  case obsolete
}

extension Investigation {
  /// The maximum length of a trial run. One minute is enough for a default liveness probe to fail,
  /// and six for the longest restart back-off.
  private static let trialMinutes: Int = 6
  /// How often a failed request is retried, because a single request can miss the broken backend.
  private static let trialRequests: Int = 5

  mutating func recheck(_ previous: ReportedCause) -> Recheck {
    let timeline: Timeline = snapshot.timeline
    guard timeline.includes(previous.position, of: previous.branch),
      timeline.position >= previous.position
    else {
      return .obsolete
    }
    guard timeline.position > previous.position else { return .open(nil) }
    if previous.showsInState { return recheckState(previous) }
    return previous.line.map { recheck($0, previous) } ?? .obsolete
  }

  /// Rechecks a cause that shows in the cluster's state, by investigating now and after a trial
  /// run.
  private mutating func recheckState(_ previous: ReportedCause) -> Recheck {
    guard let subject = previous.identities.compactMap(subject(of:)).first else { return .obsolete }
    let current: [Answer] = answers(about: previous.identities)
    let wait: Answer? = current.first { $0.severity == .waiting }
    if let created = creation(repairing: previous),
      !current.contains(where: { $0.root == previous.root })
    {
      return .repaired(created, wait: wait)
    }
    // Another fault may only hide this one, as a wrong image hides a missing variable.
    func leavesOpen(_ answer: Answer) -> Bool {
      answer.repeats(previous.root)
        || answer.severity == .fault && !isCorrected(previous.root.rule, in: subject)
    }
    guard !current.contains(where: leavesOpen) else { return .open(nil) }
    // Run a copy forward: a pod that was only re-created, or has not yet tried a wrong edit, will
    // fail again.
    var future: Snapshot = snapshot
    for minute in 1...Self.trialMinutes {
      future = future.later(by: .seconds(60))
      var investigation = Investigation(future)
      let later: [Answer] = investigation.answers(about: previous.identities)
      if let again = later.first(where: { $0.repeats(previous.root) }) {
        return .open(Answer(chain: [again.root.withoutEvidence]))
      }
      guard later.contains(where: \.awaitsRestart) else { break }
      if minute == Self.trialMinutes { return .open(nil) }
    }
    return .repaired(
      previous.root.rule.repair(
        of: record(of: subject)?.title ?? snapshot.arguments(for: subject) ?? ""), wait: wait)
  }

  /// Rechecks a cause that only a command revealed, by running the command again on a copy.
  private mutating func recheck(_ line: EndedLine, _ previous: ReportedCause) -> Recheck {
    let command: String = "`\(line.text.firstLine.truncated(to: 60))`"
    let created: Text? = creation(repairing: previous)
    let wait: Answer? = answers(about: [identity(previous.root.subject)] + previous.identities)
      .first {
        $0.severity == .waiting
      }
    let repaired = Recheck.repaired(
      created ?? Text("\(command) works now", "\(command) 现在可以成功执行"), wait: wait)
    let isRequest: Bool =
      if case .request = previous.root.subject { true } else { !previous.identities.isEmpty }
    // Trust the learner's own successful retry. Another run could fail, as `create` does.
    if let repeated = snapshot.endedLines.last(where: { $0.text == line.text }),
      repeated.before >= previous.position, repeated.exit == 0, failure(of: repeated) == nil
    {
      return repaired
    }
    var trial: Snapshot = snapshot
    for round in 0..<(isRequest ? Self.trialRequests : 1) {
      guard let again = trial.retry(line) else { return created == nil ? .obsolete : repaired }
      var investigation = Investigation(trial)
      let answer: Answer? = investigation.failure(of: again)
      if answer?.repeats(previous.root) == true {
        // Do not report the failure again for a mistyped command, which is not a cluster problem,
        // or for a command list, which may cause its own failure.
        let isList: Bool = line.text.contains(where: ";&\n".contains)
        return .open(previous.identities.isEmpty || isList || hasReplaced(line) ? nil : answer)
      }
      if round == 0, answer != nil || again.exit != 0 {
        return created == nil ? .open(nil) : repaired
      }
    }
    return repaired
  }

  private mutating func failure(of line: EndedLine) -> Answer? {
    var answer: Answer? = answers(from: reasons(of: line)).first { $0.severity > .remark }
    answer?.line = line
    return answer
  }

  /// True if the learner has sent another request since, or the line is no longer recent.
  private func hasReplaced(_ line: EndedLine) -> Bool {
    guard let index = snapshot.endedLines.lastIndex(where: { $0.text == line.text }) else {
      return true
    }
    let later: Set<String> = Set(snapshot.endedLines[(index + 1)...].map(\.text))
    return world.lastRequest { sent in
      sent.program != Dialer.tool.name
        && sent.process.flatMap(world.process).map { later.contains($0.line) } == true
    } != nil
  }

  /// If the cause was a missing object that has been created since, returns a sentence that says
  /// so.
  private func creation(repairing previous: ReportedCause) -> Text? {
    let kind: Int?
    let name: String
    switch previous.root.rule {
    case .missing(.object(let type, let missing), _):
      kind = snapshot.kind(type.lowercased())
      name = missing
    case .missing(.address(let host), _):
      kind = Catalog.services
      name = host
    default: return nil
    }
    guard let kind else { return nil }
    let referrers: [Reason.Subject] =
      lineage(of: previous.root.subject) + previous.identities.compactMap(subject(of:))
    let namespace: String? =
      world.api.type(kind).resource.isNamespaced
      ? referrers.compactMap(record(of:)).first?.namespace : ""
    guard let namespace, let record = world.api.store.get(kind, ObjectKey(namespace, name)),
      let event = snapshot.lastChange(of: kind, record.key, nil)?.cause,
      world.journal.number(of: event) ?? 0 >= previous.position.events
    else { return nil }
    return Text("\(record.title) exists now", "\(record.title) 现在已存在")
  }

  /// True if the subject's spec no longer contains the value that the rule found wrong.
  private func isCorrected(_ rule: Reason.Rule, in subject: Reason.Subject) -> Bool {
    guard let spec = record(of: subject)?.tree["spec"] else { return false }
    switch rule {
    case .missing(.image(let value), _), .missing(.object(_, let value), _?),
      .invalid(.image(let value), _), .invalid(.field, let value?),
      .mismatch(.field, let value, _), .exceeded(.resource, let value, _):
      return !spec.containsScalar(value)
    default: return false
    }
  }
}

extension Value {
  fileprivate func containsScalar(_ scalar: String) -> Bool {
    switch self {
    case .array(let items): items.contains { $0.containsScalar(scalar) }
    case .object(let fields): fields.contains { $0.value.containsScalar(scalar) }
    default: brief == scalar
    }
  }
}
