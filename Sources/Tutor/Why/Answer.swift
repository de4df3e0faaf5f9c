import Cluster
import Messages
import Narration
import Snapshots
import Typography

/// A chain of reasons from a symptom to its root cause, and its rendering for `why`.
package struct Answer: Hashable, Sendable {
  /// The space for one answer: an 80×24 terminal, less the typed line and the next prompt.
  static let size: (columns: Int, rows: Int) = (80, 22)

  /// The symptom first and the root last. Never empty.
  package var chain: [Reason]
  /// Other problems, each with the arguments of the `why` that explains it.
  package var others: [Other] = []
  /// True if the symptom is intended behavior, which makes the whole answer a remark.
  var isRemark: Bool = false
  /// Where the root's setting came from.
  package var origin: Origin?
  /// The command whose failure it explains.
  var line: EndedLine?
  /// The title of the chain's only container. The text names it once, and then says "The
  /// container".
  var container: Text?

  package static func == (left: Answer, right: Answer) -> Bool {
    left.chain == right.chain && left.others == right.others && left.origin == right.origin
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(chain) }

  /// A problem that is mentioned in one line but not explained.
  package struct Other: Hashable, Sendable {
    package let sentence: Text
    /// The arguments of the `why` that explains it: empty for a bare `why`, nil to suggest none.
    let arguments: String?

    var command: String? { arguments.map { $0.isEmpty ? "why" : "why " + $0 } }
  }

  package var root: Reason { chain[chain.count - 1] }
  package var severity: Reason.Severity { isRemark ? .remark : root.severity }
  /// True if the root is a fault that identifies what must change, rather than just a symptom.
  package var isCause: Bool { severity == .fault && !root.isSymptom }

  /// The root as a line of its own; nil unless it is a cause.
  package var causeLine: Text? {
    guard isCause else { return nil }
    return Text(Self.sentence(root.sentence, .english), Self.sentence(root.sentence, .chinese))
  }

  /// The name of the program if the answer is "command not found", which is usually a typo.
  package var unknownCommand: String? {
    guard root.subject == .command, case .missing(.program(let name), _) = root.rule else {
      return nil
    }
    return name
  }

  /// True if the root is an edit that has not taken effect.
  var isUnappliedChange: Bool { severity == .remark && root.rule.isUnappliedChange }

  /// True for a crashed container that is waiting to restart, and so has not yet run with the
  /// latest changes.
  var awaitsRestart: Bool { severity == .waiting && root.rule == .applies(.field("restartPolicy")) }

  /// The importance of an answer, in ascending order. Higher ranks are shown first.
  enum Rank: Comparable { case remark, unappliedChange, wait, unexplainedFault, cause }

  var rank: Rank {
    switch severity {
    case .fault: isCause ? .cause : .unexplainedFault
    case .waiting: .wait
    case .remark: isUnappliedChange ? .unappliedChange : .remark
    }
  }

  /// Up to three distinct evidence commands, from the symptom toward the root. If there are more,
  /// those nearest the root are kept.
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

  /// Renders the answer in at most `rows` rows, if possible. To fit, it drops other problems first,
  /// then the middle of the chain, then evidence.
  ///
  /// - Parameter things: Returns the picture IDs of a reason's subject.
  func reasoning(_ language: Language, rows: Int, things: (Reason) -> [String]) -> Reasoning {
    var seen: Set<Text> = isCauseUnknown ? [] : [root.sentence]
    var steps: [Reason] = chain.filter { seen.insert($0.sentence).inserted }
    var others: [Other] = others
    var evidence: [Evidence] = evidence
    while true {
      let output: Reasoning = reasoning(steps, others, evidence, language, things)
      guard Self.rows(of: output.text) > rows else { return output }
      if others.popLast() != nil { continue }
      if steps.count > 2 {
        steps.remove(at: 1)
      } else if evidence.count > 1 {
        evidence.removeFirst()
      } else {
        return output
      }
    }
  }

  /// The same chain, for a fault whose usual fix may not be wanted.
  var withoutFix: Answer {
    var answer: Answer = self
    for index in chain.indices { answer.chain[index].fix = nil }
    return answer
  }

  /// Only the cause and the fix, one on each line.
  package func summary(_ language: Language) -> String {
    label[language] + Self.sentence(root.sentence, language) + fixLine(language).text
  }

  /// Only the cause, for an exam report, whose sample solution is the fix that the task asks for. If the root is a simulator limitation, whose advice
  /// applies only to the sandbox, the preceding reason is reported instead.
  package func report(_ language: Language) -> String {
    let isLimited: Bool = root.rule == .limitation && chain.count > 1
    return (isLimited ? Answer(chain: chain.dropLast()) : self).withoutFix.summary(language)
  }

  /// The distinct sentences from the root to the symptom. A longer chain loses its middle.
  package func spread(_ language: Language, atMost limit: Int) -> [String] {
    var seen: Set<Text> = []
    let sentences: [String] = chain.reversed().filter { seen.insert($0.sentence).inserted }.map {
      String(Self.sentence($0.sentence, language).dropLast())
    }
    return sentences.dropLast().prefix(limit - 1) + sentences.suffix(1)
  }

  /// True if the chain ends in a symptom, so the cause is unknown.
  private var isCauseUnknown: Bool { severity == .fault && root.isSymptom }

  private var label: Text {
    switch severity {
    case .fault where isCauseUnknown: Text("Symptom: ", "现象：")
    case .fault: Text("Cause: ", "原因：")
    case .waiting: Text("Waiting: ", "等待中：")
    case .remark: Text("Note: ", "说明：")
    }
  }

  /// Returns the "Fix:" line, with the Helm value or the file and line to edit if they are known.
  private func fixLine(_ language: Language) -> Reasoning {
    guard !isCauseUnknown, severity != .waiting || root.fix != nil,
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
    var output = Reasoning(
      .remark, Text("The cause is unknown. This is what happens:\n", "原因不明。已知的现象是：\n")[language])
    if !isCauseUnknown {
      let role: Reasoning.Row.Role =
        switch severity {
        case .fault: .cause
        case .waiting: .waiting
        case .remark: .note
        }
      output = Reasoning(
        role, Self.sentence(root.sentence, language), label: label[language],
        things: things(root))
    }
    if !isCauseUnknown, !steps.isEmpty {
      output.append(
        Reasoning(.caption, Text("From the symptom to the cause:\n", "从现象到原因：\n")[language]))
    }
    for (index, step) in steps.enumerated() {
      let line: String = shortened(
        Self.sentence(step.sentence, language), after: output.text, language)
      let row = Reasoning.Row(
        role: .reason, text: String(line.dropLast()), things: things(step))
      output.append(Reasoning(row, printed: (index == 0 ? "  " : "  <- ") + line))
    }
    return Reasoning(joining: [
      output, Self.line(of: origin, language), fixLine(language),
      Self.lines(of: evidence, language),
      Self.lines(of: others, language),
    ])
  }

  /// Replaces the container's title at the start of a sentence with "The container" if `text` has
  /// already named it.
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
    var output = Reasoning(.caption, Text("To find it yourself:\n", "自己排查时可以运行：\n")[language])
    for item in evidence {
      var row = Reasoning.Row(role: .evidence, text: item.command, commands: [item.command])
      var line: String = "  " + item.command
      if let comment = item.comment(language) {
        row.detail = comment
        let fits: Bool = "\(line)  # \(comment)".displayWidth <= size.columns
        line += (fits ? "  # " : "\n    # ") + comment
      }
      output.append(Reasoning(row, printed: line + "\n"))
    }
    return output
  }

  /// Formats text as a sentence on one line: collapsed whitespace, a bounded length, final
  /// punctuation and a newline.
  static func sentence(_ text: Text, _ language: Language) -> String {
    let words: String = text[language].split(whereSeparator: \.isWhitespace).joined(separator: " ")
      .truncated(to: 4 * size.columns - 40)
    let isClosed: Bool = words.last.map(".。…?!".contains) ?? true
    return words + (isClosed ? "" : Text(".", "。")[language]) + "\n"
  }

  /// Returns the number of terminal rows that the text occupies after wrapping.
  static func rows(of text: String) -> Int {
    text.split(separator: "\n").reduce(0) {
      $0 + $1.folded(width: size.columns, continuation: "      ").count
    }
  }
}

extension Evidence {
  /// Returns the "look for" comment, truncated at a word boundary to fit one row.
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
  /// True if the rule describes a setting that was changed or set but has no effect.
  var isUnappliedChange: Bool {
    switch self {
    case .stale, .overridden, .unused, .missing(.value, _): true
    default: false
    }
  }
}
