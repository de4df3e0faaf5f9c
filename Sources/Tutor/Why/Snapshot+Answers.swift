import Cluster
import Narration
import Snapshots
import Timeline

// Chooses what a `why` without arguments explains.
extension Snapshot {
  /// The maximum number of subjects whose problems are followed to their roots.
  private static let maxInvestigated: Int = 30

  /// Returns the answer of `why ARGUMENTS` as a value. Returns nil if nothing is wrong or the
  /// arguments name no subject.
  package func answer(to arguments: [String]) -> Answer? {
    var investigation = Investigation(self)
    return answer(to: arguments, &investigation)
  }

  package func answer(to arguments: [String], _ investigation: inout Investigation) -> Answer? {
    if arguments.isEmpty { return bareAnswer(&investigation) }
    guard let subject = qualified(arguments).flatMap(subject(named:)) else { return nil }
    return answerInContext(about: subject, &investigation).answer
  }

  /// What `why` knows about the last command; nil unless it failed for a known cause.
  package var answerToLastFailure: Answer? {
    endedLines.last?.hasFailed == true ? causeOfLastLine : nil
  }

  /// Returns the known cause of the named subject's own fault. Unlike a typed `why`, it never falls
  /// back on other problems.
  package func cause(about arguments: [String]) -> Answer? {
    guard let subject = qualified(arguments).flatMap(subject(named:)) else { return nil }
    var investigation = Investigation(self)
    return answer(about: subject, &investigation).flatMap { $0.isCause ? $0 : nil }
  }

  /// The known cause of the last command's failure or error response.
  package var causeOfLastLine: Answer? {
    guard let line = endedLines.last else { return nil }
    var investigation = Investigation(self)
    let answers: [Answer] = investigation.answers(from: investigation.reasons(of: line))
    return merged(answers.filter(\.isCause).map { ($0, nil) })
  }

  /// Why a traced request fails; nil if it does not.
  package func answer(about request: SentRequest) -> Answer? {
    var investigation = Investigation(self)
    return investigation.answers(from: investigation.reasons(of: request)).first
  }

  func answer(about subject: Reason.Subject, _ investigation: inout Investigation) -> Answer? {
    merged(investigation.answers(about: subject).map { ($0, nil) })
  }

  /// Returns a subject's own answer. If that has no cause, it also considers the bare `why` answer,
  /// which replaces it if it involves the subject and is otherwise returned in `others`.
  func answerInContext(about subject: Reason.Subject, _ investigation: inout Investigation)
    -> (answer: Answer?, others: [Answer.Other])
  {
    let namesake: Reason.Subject? = investigation.rejectedNamesake(of: subject)
    let direct: Answer? =
      answer(about: subject, &investigation)
      ?? namesake.flatMap { answer(about: $0, &investigation) }
    guard direct?.isCause != true, let general = bareAnswer(&investigation), general.isCause
    else { return (direct, []) }
    if investigation.involves(general, subject) { return (general, []) }
    return (direct, [Answer.Other(sentence: general.root.sentence, arguments: "")])
  }

  /// Answers a `why` without arguments. It prefers the last failure, then a current problem, then
  /// an earlier failure after which no command has changed anything.
  func bareAnswer(_ investigation: inout Investigation) -> Answer? {
    var earlier: Answer?
    // Caches `positionBeforeLastAction`. The outer nil means "not computed yet".
    var lastAction: TimelinePosition??
    for (age, line) in endedLines.reversed().enumerated() {
      let answers: [Answer] = investigation.answers(from: investigation.reasons(of: line))
      guard var answer = merged(answers.map { ($0, nil) }) else { continue }
      answer.line = line
      if age > 0 {
        lastAction = lastAction ?? .some(positionBeforeLastAction)
        if let action = lastAction ?? nil, line.before < action { break }
      }
      // Skip a failed read-only line that is not the last line, because it was usually a typo.
      if answer.isCause, earlier?.isUnappliedChange != true,
        age == 0 || line.before == lastAction ?? nil
      {
        return answer
      }
      earlier = earlier ?? answer
      if age == 0, answer.severity > .remark { return withProblems(answer, &investigation) }
    }
    let current: Answer? = currentProblem(&investigation)
    return current?.severity == .fault ? current : earlier ?? current
  }

  package var currentProblem: Answer? {
    var investigation = Investigation(self)
    return currentProblem(&investigation)
  }

  /// What is wrong now, whatever the last commands did.
  func currentProblem(_ investigation: inout Investigation) -> Answer? {
    merged(problems(&investigation))
  }

  /// Returns the failure with the current problems added to its `others`.
  private func withProblems(_ failure: Answer, _ investigation: inout Investigation) -> Answer {
    var answer: Answer = failure
    answer.others += otherProblems(than: failure, &investigation)
    return answer
  }

  /// The faults in the world that an answer does not cover.
  private func otherProblems(than answer: Answer?, _ investigation: inout Investigation) -> [Answer
    .Other]
  {
    problems(&investigation).filter {
      ($0.answer.isCause || $0.answer.isUnappliedChange) && $0.answer.root != answer?.root
    }
    .prefix(2).map { Answer.Other(sentence: $0.answer.root.sentence, arguments: $0.arguments) }
  }

  /// The position before the last line that was not read-only.
  var positionBeforeLastAction: TimelinePosition? {
    let (log, count): (ChangeLog, Int) = changes
    return lastCommand(in: log, count: count)?.before
  }

  /// Completes the first answer for display with its origin and evidence, and lists the roots of up
  /// to two other answers in its `others`.
  private func merged(_ answers: [(answer: Answer, arguments: String?)]) -> Answer? {
    guard var first = answers.first?.answer else { return nil }
    first.chain[first.chain.count - 1] = Investigation(self).withReference(first.root)
    if world.outage(of: .apiServer) != nil {
      first.chain = first.chain.map(Investigation(self).withoutKubectl)
    }
    if !first.root.isSymptom, first.severity != .waiting {
      first.origin = Investigation(self).origin(of: first.root)
    }
    var containers: Set<Place> = []
    for case .container(let place) in first.subjects { containers.insert(place) }
    if containers.count == 1 {
      first.container = containers.first.flatMap { world.container(at: $0) }?.title
    }
    var seen = Set(first.chain.map(\.sentence))
    first.others = answers.dropFirst().filter {
      ($0.answer.rank >= first.rank || $0.answer.isUnappliedChange)
        && seen.insert($0.answer.root.sentence).inserted
    }.prefix(2).map { Answer.Other(sentence: $0.answer.root.sentence, arguments: $0.arguments) }
    return first
  }

  /// Returns one answer for each distinct problem, by rank. Subjects that recent lines mention are
  /// investigated first.
  ///
  /// A wait or a remark counts only for a subject that the last line listed, unless it concerns an
  /// unapplied change or a crashed container.
  private func problems(_ investigation: inout Investigation) -> [(
    answer: Answer, arguments: String?
  )] {
    let mentions: [Substring: Int] = mentionedWords
    let candidates: [(subject: Reason.Subject, name: String)] = subjects
    let ages: [Int] = candidates.map { mentions[$0.name[...]] ?? .max }
    var found: [(answer: Answer, arguments: String?)] = []
    var roots: Set<[AnyHashable]> = []
    var investigated: Int = 0
    var isListing: Bool?
    for index in candidates.indices.sorted(by: { (ages[$0], $0) < (ages[$1], $1) }) {
      let subject: Reason.Subject = candidates[index].subject
      let reasons: [Reason] = investigation.reasons(for: subject)
      let isInLastLine: Bool = ages[index] < 2
      let isCandidate: Bool =
        isInLastLine
        ? !reasons.isEmpty
        : reasons.contains(where: { $0.severity == .fault || $0.rule.isUnappliedChange })
      guard isCandidate else { continue }
      investigated += 1
      if investigated > Self.maxInvestigated { break }
      for answer in investigation.answers(about: subject) {
        if answer.severity != .fault, !answer.isUnappliedChange, !answer.awaitsRestart {
          guard isInLastLine else { continue }
          isListing = isListing ?? (endedLines.last?.before != positionBeforeLastAction)
          guard isListing == true else { continue }
        }
        // The pods of one workload share their problem.
        let key: [AnyHashable] = [
          answer.root.rule.setting, investigation.identity(answer.root.subject),
        ]
        if roots.insert(key).inserted { found.append((answer, arguments(for: subject))) }
      }
      if found.count(where: \.answer.isCause) >= 3 { break }
    }
    return found.indices.sorted { (found[$0].answer.rank, $1) > (found[$1].answer.rank, $0) }
      .map { found[$0] }
  }

  /// Maps each word of the recent lines to its age: 0 for the last line, 1 for its output, 2 for
  /// the line before, and so on.
  private var mentionedWords: [Substring: Int] {
    var ages: [Substring: Int] = [:]
    let texts: [String] = endedLines.suffix(3).reversed().flatMap { [$0.text, $0.output] }
    for (age, text) in texts.enumerated() {
      // A word consists of a-z, 0-9, "-", "." and "_".
      let words = text.utf8.split {
        !($0 >= 97 && $0 <= 122 || $0 >= 48 && $0 <= 57 || [45, 46, 95].contains($0))
      }
      for word in words where ages[Substring(word)] == nil { ages[Substring(word)] = age }
    }
    return ages
  }
}
