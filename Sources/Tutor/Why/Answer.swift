import Cluster
import Messages
import Narration
import Snapshots
import Typography

/// The reasons from a symptom to its root, as `why` prints them.
package struct Answer: Hashable, Sendable {
  /// A terminal of 80×24 also shows the line that was typed and the next prompt.
  static let size: (columns: Int, rows: Int) = (80, 22)

  /// The symptom first. Never empty.
  package var chain: [Reason]
  /// Other problems, each with the arguments of the `why` that explains it.
  package var others: [Other] = []
  /// True if the symptom itself is intended.
  var isRemark: Bool = false
  /// Where the root's setting came from.
  package var origin: Origin?
  /// The command whose failure it explains.
  var line: EndedLine?
  /// The title of the chain's only container, which the text spells out once.
  var container: Text?

  package static func == (left: Answer, right: Answer) -> Bool {
    left.chain == right.chain && left.others == right.others && left.origin == right.origin
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(chain) }

  package struct Other: Hashable, Sendable {
    package let sentence: Text
    let arguments: String?

    var command: String? { arguments.map { $0.isEmpty ? "why" : "why " + $0 } }
  }

  package var root: Reason { chain[chain.count - 1] }
  package var severity: Reason.Severity { isRemark ? .remark : root.severity }
  /// True if the root says what must change.
  package var isCause: Bool { severity == .fault && !root.isSymptom }

  /// The root as a line of its own; nil unless it is a cause.
  package var causeLine: Text? {
    guard isCause else { return nil }
    return Text(Self.sentence(root.sentence, .english), Self.sentence(root.sentence, .chinese))
  }

  /// The program that the last line named in vain, which is usually a typo.
  package var unknownCommand: String? {
    guard root.subject == .command, case .missing(.program(let name), _) = root.rule else {
      return nil
    }
    return name
  }

  /// True if something was changed without effect.
  var isUnappliedChange: Bool { severity == .remark && root.rule.isUnappliedChange }

  /// True for a container that has crashed, and has not yet tried what changed since.
  var awaitsRestart: Bool { severity == .waiting && root.rule == .applies(.field("restartPolicy")) }

  /// The greater comes first.
  enum Rank: Comparable { case remark, unappliedChange, wait, unexplainedFault, cause }

  var rank: Rank {
    switch severity {
    case .fault: isCause ? .cause : .unexplainedFault
    case .waiting: .wait
    case .remark: isUnappliedChange ? .unappliedChange : .remark
    }
  }

  /// The commands in the order of an investigation. The root keeps its own if there are too many.
  package var evidence: [Evidence] {
    var commands: Set<String> = []
    let deepestFirst: [Evidence] = chain.reversed().flatMap { $0.evidence.reversed() }
    return deepestFirst.filter { commands.insert($0.command).inserted }.prefix(3).reversed()
  }

  /// The commands that the text suggests.
  var commands: [String] {
    chain.flatMap(\.evidence).map(\.command) + chain.compactMap(\.fixCommand)
      + others.compactMap(\.command)
  }

  /// Everything that the chain is about, the root first.
  var subjects: [Reason.Subject] {
    chain.reversed().flatMap { [$0.owner, $0.subject].compactMap { $0 } }
  }

  // MARK: Text

  package func text(_ language: Language) -> String {
    reasoning(language, rows: Self.size.rows) { _ in [] }.text
  }

  /// The answer within a number of rows. Other problems give way first, then the middle of the chain.
  func reasoning(_ language: Language, rows: Int, things: (Reason) -> [String]) -> Reasoning {
    var seen: Set<Text> = isUnknown ? [] : [root.sentence]
    var steps: [Reason] = chain.filter { seen.insert($0.sentence).inserted }
    var others: [Other] = others
    var evidence: [Evidence] = evidence
    while true {
      let told: Reasoning = reasoning(steps, others, evidence, language, things)
      guard Self.rows(of: told.text) > rows else { return told }
      if others.popLast() != nil { continue }
      if steps.count > 2 {
        steps.remove(at: 1)
      } else if evidence.count > 1 {
        evidence.removeFirst()
      } else {
        return told
      }
    }
  }

  /// Only the cause and the fix, one on each line.
  package func summary(_ language: Language) -> String {
    label[language] + Self.sentence(root.sentence, language) + fixLine(language).text
  }

  /// The same for an exam's report. A limitation's advice is for the sandbox, so its symptom takes its place.
  package func report(_ language: Language) -> String {
    let isLimited: Bool = root.rule == .limitation && chain.count > 1
    return (isLimited ? Answer(chain: chain.dropLast()) : self).summary(language)
  }

  private var isUnknown: Bool { severity == .fault && root.isSymptom }

  private var label: Text {
    switch severity {
    case .fault where isUnknown: Text("Symptom: ", "现象：")
    case .fault: Text("Cause: ", "原因：")
    case .waiting: Text("Waiting: ", "等待中：")
    case .remark: Text("Note: ", "说明：")
    }
  }

  /// The fix, with the learner's file if the setting came from one.
  private func fixLine(_ language: Language) -> Reasoning {
    guard !isUnknown, severity != .waiting || root.fix != nil,
      var fix = chain.reversed().lazy.compactMap(\.fix).first
    else { return Reasoning() }
    for case .values(let paths) in origin?.sources ?? [] where !root.rule.isUnappliedChange {
      fix = Text(
        fix.english + "; the Helm value to change is " + paths.joined(separator: " or "),
        fix.chinese + "；需要修改的 Helm 值是 " + paths.joined(separator: " 或 "))
    }
    if !root.rule.isUnappliedChange, case .file(let path, let line)? = origin?.file {
      let place: String = path + (line.map { ":\($0)" } ?? "")
      fix = Text("\(fix.english) (\(place))", "\(fix.chinese)（\(place)）")
    }
    return Reasoning(
      .fix, Self.sentence(fix, language), label: Text("Fix: ", "修复：")[language],
      commands: chain.compactMap(\.fixCommand))
  }

  static func line(of origin: Origin?, _ language: Language) -> Reasoning {
    guard let origin else { return Reasoning() }
    return Reasoning(
      .remark, sentence(origin.sentence, language), label: Text("Origin: ", "来源：")[language])
  }

  private func reasoning(
    _ steps: [Reason], _ others: [Other], _ evidence: [Evidence], _ language: Language,
    _ things: (Reason) -> [String]
  ) -> Reasoning {
    var told = Reasoning(
      .remark, Text("The cause is unknown. This is what happens:\n", "原因不明。已知的现象是：\n")[language])
    if !isUnknown {
      let role: Reasoning.Row.Role =
        severity == .fault ? .cause : severity == .waiting ? .waiting : .note
      told = Reasoning(
        role, Self.sentence(root.sentence, language), label: label[language],
        things: things(root))
    }
    if !isUnknown, !steps.isEmpty {
      told.append(
        Reasoning(.caption, Text("From the symptom to the cause:\n", "从现象到原因：\n")[language]))
    }
    for (index, step) in steps.enumerated() {
      let line: String = shortened(
        Self.sentence(step.sentence, language), after: told.text, language)
      let row = Reasoning.Row(
        role: .reason, text: String(line.dropLast()), things: things(step))
      told.append(Reasoning(row, printed: (index == 0 ? "  " : "  <- ") + line))
    }
    return Reasoning(joining: [
      told, Self.line(of: origin, language), fixLine(language), Self.lines(of: evidence, language),
      Self.lines(of: others, language),
    ])
  }

  private func shortened(_ sentence: String, after text: String, _ language: Language) -> String {
    guard let title = container.map({ $0[language] + " " }), sentence.hasPrefix(title),
      text.contains(title)
    else { return sentence }
    let rest: Substring = sentence.dropFirst(title.count)
    return Text("The container ", rest.first?.isASCII == true ? "该容器 " : "该容器")[language] + rest
  }

  static func lines(of others: [Other], _ language: Language) -> Reasoning {
    let lines: [Reasoning] = others.map { other in
      let hint: Text = other.command.map { Text(" (\($0))", "（\($0)）") } ?? .none
      let sentence = Text(
        other.sentence.english + hint.english, other.sentence.chinese + hint.chinese)
      return Reasoning(
        .remark, Self.sentence(sentence, language), label: Text("Also: ", "另外：")[language],
        commands: other.command.map { [$0] } ?? [])
    }
    return Reasoning(joining: lines)
  }

  /// Each command is followed by what to look for, as a shell comment, so that the line can be pasted.
  static func lines(of evidence: [Evidence], _ language: Language) -> Reasoning {
    guard !evidence.isEmpty else { return Reasoning() }
    var told = Reasoning(.caption, Text("To find it yourself:\n", "自己排查时可以运行：\n")[language])
    for item in evidence {
      var row = Reasoning.Row(role: .evidence, text: item.command, commands: [item.command])
      var line: String = "  " + item.command
      if let comment = item.comment(language) {
        row.detail = comment
        let fits: Bool = "\(line)  # \(comment)".displayWidth <= size.columns
        line += (fits ? "  # " : "\n    # ") + comment
      }
      told.append(Reasoning(row, printed: line + "\n"))
    }
    return told
  }

  static func sentence(_ text: Text, _ language: Language) -> String {
    let words: String = text[language].split(whereSeparator: \.isWhitespace).joined(separator: " ")
      .truncated(to: 4 * size.columns - 40)
    let isClosed: Bool = words.last.map(".。…?!".contains) ?? true
    return words + (isClosed ? "" : Text(".", "。")[language]) + "\n"
  }

  static func rows(of text: String) -> Int {
    text.split(separator: "\n").reduce(0) {
      $0 + $1.folded(width: size.columns, continuation: "      ").count
    }
  }
}

extension Evidence {
  /// What to look for, cut between words to fit one row.
  fileprivate func comment(_ language: Language) -> String? {
    let text = String(excerpt.prefix { !$0.isNewline })
    guard !text.isEmpty else { return nil }
    let label: Text = isAbsence ? Text("not in the output: ", "输出中缺少：") : Text("look for: ", "留意：")
    let room: Int = Answer.size.columns - 7 - label[language].displayWidth
    guard text.displayWidth > room else { return label[language] + text }
    let start = String(text.prefix(columns: room))
    return label[language] + start[..<(start.lastIndex(of: " ") ?? start.endIndex)] + "…"
  }
}

extension Reason.Rule {
  var isUnappliedChange: Bool {
    switch self {
    case .stale, .overridden, .unused, .missing(.value, _): true
    default: false
    }
  }
}
