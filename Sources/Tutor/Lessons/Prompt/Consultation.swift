import Console
import Messages
import Narration
import Scoring
import Snapshots
import Why

/// What `why` says about the learner's cluster, for a question in words.
struct Consultation {
  let command: String
  /// True if the question names something that exists.
  let isNamed: Bool
  private var rows: [Reasoning.Row] = []

  /// Nil where `why` is not a command.
  init?(_ line: SentenceDetector, in session: some GuidedSession, _ language: Language) {
    guard session.expectsCommands, session.promptConsole.shellPrompt == nil else { return nil }
    let words: [String] = line.latinWords.filter { !$0.hasPrefix("-") && $0 != "a" }
    let snapshot: Snapshot = session.console.snapshot
    let pairs: [[String]] = zip(words, words.dropFirst()).map { [$0, $1] }
    let names: [[String]] = words.flatMap { name in
      ["", "deployment/", "pod/", "service/", "node/"].map { [$0 + name] }
    }
    var arguments: [String] = (pairs + names).first { snapshot.subject(named: $0) != nil } ?? []
    isNamed = !arguments.isEmpty
    // A kind asks about the cluster instead of an earlier typo.
    if !isNamed, words.count > 3, let typo = snapshot.answerToLastFailure?.unknownCommand,
      !words.contains(typo)
    {
      arguments = ["pods"]
    }
    command = (["why"] + arguments).joined(separator: " ")
    var copy = session
    copy.surroundings.language = language
    for span in copy.run(command, readFile: { Console.noDisk($0) }) {
      if case .endOfPassage(.why(let told)) = span.source { rows += told }
    }
  }

  /// A cause, a wait, a note or a symptom.
  var verdict: Reasoning.Row? {
    rows.first { [.cause, .waiting, .note, .reason].contains($0.role) }
  }

  /// Its most important statement; nil if it only lists what happened.
  var finding: String? {
    if let verdict {
      return ([verdict] + rows.filter { $0.role == .fix }).map(\.text).joined(separator: " ")
    }
    let effects: [Reasoning.Row] = rows.filter { $0.role == .effect }
    // The first link is the command, and the second its direct effect.
    let direct: String? = effects.prefix(2).first { !$0.detail.isEmpty }?.detail
    return direct ?? rows.first { [.goal, .repaired, .choice].contains($0.role) }.map {
      $0.label + $0.text
    }
      ?? effects.last { !$0.detail.isEmpty }?.detail
  }
}

extension Page {
  mutating func show(_ why: Consultation) {
    guard let finding = why.finding else { return }
    say(
      .hint,
      Message(
        "In your cluster: \(finding) (Type `\(why.command)` for more.)",
        "在你的集群中：\(finding)（输入 `\(why.command)` 查看详情。）"))
  }
}
