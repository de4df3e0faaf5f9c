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

/// What has become of the cause that `why` last gave.
enum Recheck {
  /// Nothing shows that it is repaired. The answer is set if a trial shows that it is not.
  case open(Answer?)
  /// What changed, and what its subject still waits for.
  case repaired(Text, wait: Answer?)
  /// Its subject is gone, or the session has moved to before it.
  case obsolete
}

extension Investigation {
  /// The first is enough for a default liveness probe, and all of them for the longest back-off.
  private static let trialMinutes: Int = 6
  /// One request can miss a broken backend.
  private static let trialRequests: Int = 5

  mutating func recheck(_ given: GivenCause) -> Recheck {
    let timeline: Timeline = snapshot.timeline
    guard timeline.includes(given.place, of: given.branch), timeline.place >= given.place else {
      return .obsolete
    }
    guard timeline.place > given.place else { return .open(nil) }
    if given.isStanding { return recheckState(given) }
    return given.line.map { recheck($0, given) } ?? .obsolete
  }

  private mutating func recheckState(_ given: GivenCause) -> Recheck {
    guard let subject = given.things.compactMap(subject(of:)).first else { return .obsolete }
    let now: [Answer] = answers(about: given.things)
    let wait: Answer? = now.first { $0.severity == .waiting }
    if let created = creation(repairing: given), !now.contains(where: { $0.root == given.root }) {
      return .repaired(created, wait: wait)
    }
    // Another fault may only hide this one, as a wrong image hides a missing variable.
    func leavesOpen(_ answer: Answer) -> Bool {
      answer.repeats(given.root)
        || answer.severity == .fault && !hasPassed(given.root.rule, in: subject)
    }
    guard !now.contains(where: leavesOpen) else { return .open(nil) }
    // A pod that was only re-created, or that waits to try a wrong edit, fails again.
    var future: Snapshot = snapshot
    for minute in 1...Self.trialMinutes {
      future = future.later(by: .seconds(60))
      var investigation = Investigation(future)
      let then: [Answer] = investigation.answers(about: given.things)
      if let again = then.first(where: { $0.repeats(given.root) }) {
        return .open(Answer(chain: [again.root.withoutEvidence]))
      }
      guard then.contains(where: \.awaitsRestart) else { break }
      if minute == Self.trialMinutes { return .open(nil) }
    }
    return .repaired(
      given.root.rule.repair(
        of: record(of: subject)?.title ?? snapshot.arguments(for: subject) ?? ""), wait: wait)
  }

  private mutating func recheck(_ line: EndedLine, _ given: GivenCause) -> Recheck {
    let command: String = "`\(line.text.firstLine.truncated(to: 60))`"
    let created: Text? = creation(repairing: given)
    let wait: Answer? = answers(about: [thing(given.root.subject)] + given.things).first {
      $0.severity == .waiting
    }
    let repaired = Recheck.repaired(
      created ?? Text("\(command) works now", "\(command) 现在可以成功执行"), wait: wait)
    let isRequest: Bool =
      if case .request = given.root.subject { true } else { !given.things.isEmpty }
    // A command that the learner has repeated may fail a third time, as `create` does.
    if let repeated = snapshot.endedLines.last(where: { $0.text == line.text }),
      repeated.before >= given.place, repeated.exit == 0, failure(of: repeated) == nil
    {
      return repaired
    }
    var trial: Snapshot = snapshot
    for round in 0..<(isRequest ? Self.trialRequests : 1) {
      guard let again = trial.retry(line) else { return created == nil ? .obsolete : repaired }
      var investigation = Investigation(trial)
      let answer: Answer? = investigation.failure(of: again)
      if answer?.repeats(given.root) == true {
        // A mistyped command is no problem of the cluster, and a list may cause its own failure.
        let isList: Bool = line.text.contains(where: ";&\n".contains)
        return .open(given.things.isEmpty || isList || hasReplaced(line) ? nil : answer)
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

  /// Names the missing object if it has been created since.
  private func creation(repairing given: GivenCause) -> Text? {
    let kind: Int?
    let name: String
    switch given.root.rule {
    case .missing(.object(let type, let missing), _):
      kind = snapshot.kind(type.lowercased())
      name = missing
    case .missing(.address(let host), _):
      kind = Catalog.services
      name = host
    default: return nil
    }
    guard let kind else { return nil }
    let askers: [Reason.Subject] =
      lineage(of: given.root.subject) + given.things.compactMap(subject(of:))
    let namespace: String? =
      world.api.type(kind).resource.isNamespaced
      ? askers.compactMap(record(of:)).first?.namespace : ""
    guard let namespace, let record = world.api.store.get(kind, ObjectKey(namespace, name)),
      let event = snapshot.lastChange(of: kind, record.key, nil)?.cause,
      world.journal.number(of: event) ?? 0 >= given.place.events
    else { return nil }
    return Text("\(record.title) exists now", "\(record.title) 现在已存在")
  }

  /// True if the subject no longer has the value that the rule objected to.
  private func hasPassed(_ rule: Reason.Rule, in subject: Reason.Subject) -> Bool {
    guard let spec = record(of: subject)?.tree["spec"] else { return false }
    switch rule {
    case .missing(.image(let value), _), .missing(.object(_, let value), _?),
      .invalid(.image(let value), _), .invalid(.field, let value?),
      .mismatch(.field, let value, _), .exceeded(.resource, let value, _):
      return !spec.holds(value)
    default: return false
    }
  }
}

extension Value {
  fileprivate func holds(_ scalar: String) -> Bool {
    switch self {
    case .array(let items): items.contains { $0.holds(scalar) }
    case .object(let fields): fields.contains { $0.value.holds(scalar) }
    default: brief == scalar
    }
  }
}
