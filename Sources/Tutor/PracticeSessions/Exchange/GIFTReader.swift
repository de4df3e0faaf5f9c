import CourseFormat
import LessonContent
import Messages

/// Reads one question of a GIFT file.
struct GIFTReader {
  /// UTF-8 bytes. An escaped one has `escapeFlag` set, so that it matches no delimiter.
  private typealias Units = ArraySlice<UInt16>
  private static let escapeFlag: UInt16 = 0x100

  private var rest: Units
  /// The format of the question text, which answers and feedback inherit.
  private var format: FormattedText.Format = .moodle

  init(_ text: String) {
    var units: [UInt16] = []
    var isEscaped = false
    for byte in text.utf8 {
      if isEscaped, byte == UInt8(ascii: "n") || GIFT.reserved.contains(byte) {
        units[units.count - 1] = UInt16(byte == UInt8(ascii: "n") ? 10 : byte) | Self.escapeFlag
        isEscaped = false
      } else {
        units.append(UInt16(byte))
        isEscaped = byte == UInt8(ascii: "\\")
      }
    }
    rest = units[...]
  }

  /// Consumes `::name::` if the question begins with it.
  mutating func name() -> String {
    guard rest.begins(with: "::") else { return "" }
    rest = rest.dropFirst(2)
    guard let (name, text) = rest.cut(at: "::") else { return "" }
    rest = text.trimmed
    return name.string.squeezed
  }

  mutating func card(named name: String) throws(Omission) -> QuestionCard {
    guard let (before, inside) = rest.cut(at: "{") else {
      guard rest.cut(at: "}") == nil else { throw Self.unmatchedBrace }
      throw Omission(reason: Text("a description has no answers in braces", "描述没有写在花括号中的答案"))
    }
    guard before.cut(at: "}") == nil, let (braced, after) = inside.cut(at: "}") else {
      throw Self.unmatchedBrace
    }
    // Text after the braces makes this a missing-word question, with a blank for the answer.
    let blank = after.trimmed.isEmpty ? [] : "_____".utf8.map(UInt16.init)
    let question = text(Units(before + blank + after))
    format = question.format
    var answers = braced
    var feedback = FormattedText.empty
    if let start = braced.indices.last(where: { braced[$0...].begins(with: "####") }) {
      answers = braced[..<start]
      feedback = text(braced[(start + 4)...])
    }
    var card = QuestionCard(name: name, text: question, content: try content(answers.trimmed))
    card.feedback = feedback
    return card
  }

  private static let unmatchedBrace = Omission(
    reason: Text(
      "unmatched brace; a blank line ends a question, and a literal brace is written \\{ or \\}",
      "花括号不配对；空行表示题目结束，文字中的花括号应写成 \\{ 或 \\}"))

  /// Parses text with an optional format tag such as `[html]`.
  private func text(_ units: Units) -> FormattedText {
    let units = units.trimmed
    for tagged in FormattedText.Format.allCases where units.begins(with: "[\(tagged.rawValue)]") {
      return FormattedText(units.dropFirst(tagged.rawValue.count + 2).string, tagged)
    }
    return FormattedText(units.string, format)
  }

  // MARK: Answers

  /// Determines the question type in the same order as Moodle.
  private func content(_ answers: Units) throws(Omission) -> QuestionCard.Content {
    guard !answers.isEmpty else {
      throw Omission(
        reason: Text(
          "an essay cannot be graded automatically; a literal {} is written \\{\\}",
          "论述题无法自动评分；文字中的 {} 应写成 \\{\\}"))
    }
    if answers.begins(with: "#") { return try numbers(answers.dropFirst()) }
    if answers.cut(at: "~") != nil { return try choices(answers) }
    if answers.cut(at: "=") != nil, answers.cut(at: "->") != nil { return try pairs(answers) }
    let (head, feedback) = answers.cut(at: "#") ?? (answers, [])
    let word = head.trimmed.string
    // A lowercase t or f is a short answer.
    if ["T", "F"].contains(word) || ["TRUE", "FALSE"].contains(word.uppercased()) {
      let (wrong, right) = feedback.cut(at: "#") ?? (feedback, [])
      return .trueFalse(word.uppercased().hasPrefix("T"), wrong: text(wrong), right: text(right))
    }
    return .words(try patterns(answers))
  }

  /// Reads `%WEIGHT%TEXT#FEEDBACK`, in which the weight and the feedback are optional.
  private func answer(_ units: Units, defaultWeight: Int) throws(Omission) -> QuestionCard.Answer {
    var units = units.trimmed
    var weight = defaultWeight
    if units.begins(with: "%"), let (percent, remainder) = units.dropFirst().cut(at: "%"),
      case let written = percent.string.replacing(",", with: "."),
      NumericRange.number(written) != nil
    {
      guard let found = QuestionCard.Answer.weight(percent: written) else {
        throw Omission(
          reason: Text("a weight must be between -100% and 100%", "权重必须在 -100% 到 100% 之间"))
      }
      units = remainder
      weight = found
    }
    let (body, feedback) = units.cut(at: "#") ?? (units, [])
    return QuestionCard.Answer(text(body), weight: weight, feedback: text(feedback))
  }

  /// The answers of a short-answer or numerical question, which are never formatted.
  private func patterns(_ answers: Units) throws(Omission) -> [QuestionCard.Answer] {
    try answers.pieces(startingAt: "=").mapping { piece throws(Omission) in
      var answer = try answer(piece.body, defaultWeight: QuestionCard.Answer.whole)
      answer.text = FormattedText(answer.text.source)
      return answer
    }.filter { !$0.text.isEmpty }
  }

  private func numbers(_ answers: Units) throws(Omission) -> QuestionCard.Content {
    guard let (listed, other) = answers.cut(at: "~") else { return .numbers(try patterns(answers)) }
    // `~#FEEDBACK` gives the feedback for any number that is not listed.
    let feedback = other.cut(at: "#").map { text($0.after) } ?? .empty
    return .numbers(
      try patterns(listed) + [
        QuestionCard.Answer(FormattedText("*"), weight: 0, feedback: feedback)
      ])
  }

  private func choices(_ answers: Units) throws(Omission) -> QuestionCard.Content {
    let pieces = answers.pieces(startingAt: "=~")
    var choices = try pieces.mapping { piece throws(Omission) in
      try answer(piece.body, defaultWeight: piece.marker == "=" ? QuestionCard.Answer.whole : 0)
    }
    // Without any =, several choices may be selected. With one, some choice earns full credit.
    let marked = pieces.indices.filter { pieces[$0].marker == "=" }
    if !choices.contains(where: { $0.weight == QuestionCard.Answer.whole }) {
      for index in marked { choices[index].weight = QuestionCard.Answer.whole }
    }
    return .choices(choices.filter { !$0.text.isEmpty }, isSingle: !marked.isEmpty)
  }

  private func pairs(_ answers: Units) throws(Omission) -> QuestionCard.Content {
    .pairs(
      try answers.pieces(startingAt: "=").mapping { piece throws(Omission) in
        guard let (left, right) = piece.body.cut(at: "->") else {
          throw Omission(
            reason: Text("each pair of a matching question needs ->", "匹配题的每组配对都需要 ->"))
        }
        return QuestionCard.Pair(left: text(left), right: FormattedText(right.string, .moodle))
      }.filter { !$0.left.isEmpty || !$0.right.isEmpty })
  }
}

extension ArraySlice<UInt16> {
  fileprivate var string: String {
    String(decoding: map { UInt8(truncatingIfNeeded: $0) }, as: UTF8.self)
  }

  fileprivate var trimmed: Self {
    let isSpace = { (unit: UInt16) in unit < 0x80 && UInt8(unit).isSpace }
    var units = drop(while: isSpace)
    while let last = units.last, isSpace(last) { units = units.dropLast() }
    return units
  }

  fileprivate func begins(with delimiter: String) -> Bool {
    var index = startIndex
    for byte in delimiter.utf8 {
      guard index < endIndex, self[index] == UInt16(byte) else { return false }
      index += 1
    }
    return true
  }

  /// The parts around the first unescaped occurrence of a delimiter.
  fileprivate func cut(at delimiter: String) -> (before: Self, after: Self)? {
    let first = UInt16(delimiter.utf8.first ?? 0)
    var index = startIndex
    while index < endIndex {
      if self[index] == first, self[index...].begins(with: delimiter) {
        return (self[..<index], self[(index + delimiter.utf8.count)...])
      }
      index += 1
    }
    return nil
  }

  /// Splits before each unescaped marker. Text before the first one is a piece without a marker.
  fileprivate func pieces(startingAt markers: String) -> [(marker: Unicode.Scalar?, body: Self)] {
    let markers = markers.utf8.map(UInt16.init)
    let bodies = split(omittingEmptySubsequences: false, whereSeparator: markers.contains)
    let pieces = bodies.dropFirst().map { (Unicode.Scalar(self[$0.startIndex - 1]), $0) }
    return (bodies[0].trimmed.isEmpty ? [] : [(nil, bodies[0])]) + pieces
  }
}
