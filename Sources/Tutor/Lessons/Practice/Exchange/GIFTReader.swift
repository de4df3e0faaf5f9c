/// Reads one question of a GIFT file.
struct GIFTReader {
  struct Problem: Error { let text: String }

  /// The characters, each with whether it was escaped and so stands for itself.
  private var rest: ArraySlice<Sign>

  private struct Sign: Hashable {
    let character: Character
    let isPlain: Bool
  }

  init(_ text: String) {
    var signs: [Sign] = []
    var isEscaped = false
    for character in text {
      if isEscaped {
        if character == "n" {
          signs.append(Sign(character: "\n", isPlain: true))
        } else {
          if !"\\~=#{}:".contains(character) { signs.append(Sign(character: "\\", isPlain: true)) }
          signs.append(Sign(character: character, isPlain: true))
        }
        isEscaped = false
      } else if character == "\\" {
        isEscaped = true
      } else {
        signs.append(Sign(character: character, isPlain: false))
      }
    }
    if isEscaped { signs.append(Sign(character: "\\", isPlain: true)) }
    rest = signs[...]
  }

  // MARK: Pieces

  private func place(of text: String, in signs: ArraySlice<Sign>) -> Int? {
    let wanted = text.map { Sign(character: $0, isPlain: false) }
    return signs.indices.first { signs[$0...].starts(with: wanted) }
  }

  private func string(_ signs: some Sequence<Sign>) -> String {
    String(signs.map(\.character)).trimmed
  }

  /// The part before a mark, which goes with it; nil where there is none.
  private mutating func take(upTo mark: String) -> ArraySlice<Sign>? {
    guard let place = place(of: mark, in: rest) else { return nil }
    defer { rest = rest[(place + mark.count)...] }
    return rest[..<place]
  }

  /// `::name::`, where it begins so.
  mutating func name() -> String {
    guard place(of: "::", in: rest) == rest.startIndex else { return "" }
    rest = rest.dropFirst(2)
    return take(upTo: "::").map(string) ?? ""
  }

  mutating func card(named name: String) throws(Problem) -> Card {
    for format in ["[html]", "[markdown]", "[plain]", "[moodle]"]
    where place(of: format, in: rest) == rest.startIndex {
      rest = rest.dropFirst(format.count)
    }
    guard let before = take(upTo: "{") else {
      throw Problem(text: "a description asks nothing: there are no braces")
    }
    guard var answers = take(upTo: "}") else { throw Problem(text: "the answers have no end: }") }
    let after = string(rest)
    let text = string(before) + (after.isEmpty ? "" : " _____ " + after)
    var feedback = ""
    if let place = place(of: "####", in: answers) {
      feedback = string(answers[(place + 4)...])
      answers = answers[..<place]
    }
    while answers.last?.character.isWhitespace ?? false { answers.removeLast() }
    while answers.first?.character.isWhitespace ?? false { answers.removeFirst() }
    var card = Card(name: name, text: text, content: try content(answers))
    card.feedback = feedback
    return card
  }

  // MARK: Answers, told apart in Moodle's own order

  private func content(_ answers: ArraySlice<Sign>) throws(Problem) -> Card.Content {
    guard let first = answers.first else {
      throw Problem(text: "an essay has no answer to compare")
    }
    if !first.isPlain, first.character == "#" { return try number(answers.dropFirst()) }
    let parts = parts(of: answers)
    if parts.contains(where: { $0.mark == "~" }) { return try choices(parts) }
    if parts.contains(where: { place(of: "->", in: $0.signs) != nil }) { return try pairs(parts) }
    let word = string(answers.prefix { $0.isPlain || $0.character != "#" }).uppercased()
    if ["T", "TRUE"].contains(word) { return .truth(true) }
    if ["F", "FALSE"].contains(word) { return .truth(false) }
    let words = parts.filter { $0.mark == "=" }.map { string(split($0.signs).text) }
    guard !words.isEmpty else { throw Problem(text: "no answer begins with = or ~") }
    return .words(words)
  }

  private func number(_ signs: ArraySlice<Sign>) throws(Problem) -> Card.Content {
    // `=1822:0 #feedback` may also stand there, and ranges.
    let words = string(
      signs.drop { $0.character == "=" }.prefix { $0.character != "#" || $0.isPlain })
    let parts = words.split(separator: ":").map { String($0).trimmed }
    guard let number = parts.first, Int(number) != nil, parts.count == 1 || Int(parts[1]) == 0
    else {
      throw Problem(text: "only whole numbers without tolerance are known here, not \(words)")
    }
    return .number(number)
  }

  private func parts(of answers: ArraySlice<Sign>) -> [(mark: Character, signs: ArraySlice<Sign>)] {
    let starts = answers.indices.filter {
      !answers[$0].isPlain && (answers[$0].character == "=" || answers[$0].character == "~")
    }
    return starts.enumerated().map { number, start in
      let end = number + 1 < starts.count ? starts[number + 1] : answers.endIndex
      return (answers[start].character, answers[(start + 1)..<end])
    }
  }

  private func split(_ signs: ArraySlice<Sign>) -> (
    text: ArraySlice<Sign>, feedback: ArraySlice<Sign>
  ) {
    guard let place = place(of: "#", in: signs) else { return (signs, []) }
    return (signs[..<place], signs[(place + 1)...])
  }

  private func choices(
    _ parts: [(mark: Character, signs: ArraySlice<Sign>)]
  ) throws(Problem) -> Card.Content {
    var choices: [Card.Choice] = []
    for (mark, signs) in parts {
      var (text, feedback) = split(signs)
      var weight = mark == "=" ? Card.Choice.whole : 0
      if text.first == Sign(character: "%", isPlain: false),
        let end = text.dropFirst().firstIndex(of: Sign(character: "%", isPlain: false))
      {
        let written = string(text[(text.startIndex + 1)..<end])
        guard let found = Self.weight(written) else {
          throw Problem(text: "\(written) is no weight in per cent")
        }
        weight = found
        text = text[(end + 1)...]
      }
      choices.append(Card.Choice(text: string(text), weight: weight, feedback: string(feedback)))
    }
    guard choices.contains(where: { $0.weight > 0 }) else {
      throw Problem(text: "no choice is right")
    }
    // Without an = several may be chosen, as Moodle has it.
    return .choices(choices, isSingle: parts.contains { $0.mark == "=" })
  }

  /// A percentage in hundred-thousandths.
  private static func weight(_ text: String) -> Int? {
    let isNegative = text.first == "-"
    let parts = text.dropFirst(isNegative ? 1 : 0)
      .split(separator: ".", omittingEmptySubsequences: false)
    guard (1...2).contains(parts.count), let whole = Int(parts[0]), (0...100).contains(whole),
      let part = Int(((parts.count > 1 ? String(parts[1]) : "") + "00000").prefix(5)), part >= 0
    else { return nil }
    return (whole * 100_000 + part) * (isNegative ? -1 : 1)
  }

  private func pairs(
    _ parts: [(mark: Character, signs: ArraySlice<Sign>)]
  ) throws(Problem) -> Card.Content {
    var pairs: [Card.Pair] = []
    for (_, signs) in parts {
      guard let arrow = place(of: "->", in: signs) else {
        throw Problem(text: "every pair has ->")
      }
      pairs.append(
        Card.Pair(left: string(signs[..<arrow]), right: string(signs[(arrow + 2)...])))
    }
    return .pairs(pairs)
  }
}
