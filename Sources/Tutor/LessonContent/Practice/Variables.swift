import CourseFormat
import Simulation
import Tree

/// The values that replace `<name>` in a question or task. Each is picked from a list by a
/// learner's seed, or computed from other variables.
///
/// Picked values differ from each other if their lists allow it, so that an answer that uses the
/// wrong variable is not right by coincidence.
struct Variables: Sendable {
  private(set) var values: [(name: String, text: String)] = []

  init(_ entry: Entry?, seed: UInt64) throws(LessonProblem) { try add(entry, seed: seed) }

  /// Defines more variables, which replace those of the same names.
  mutating func add(_ entry: Entry?, seed: UInt64) throws(LessonProblem) {
    guard let entry else { return }
    guard let fields = entry.value.object else { throw entry.problem("expected a mapping") }
    values.removeAll { fields[$0.name] != nil }
    var random = Random(seed: seed)
    var computed: [(name: String, entry: Entry)] = []
    for name in fields.names {
      let item = try entry.required(name)
      guard item.value.array != nil else {
        computed.append((name, item))
        continue
      }
      let options = try item.list().mapping { option throws(LessonProblem) in try option.word() }
      guard !options.isEmpty else { throw item.problem("expected at least one value") }
      let unused = options.filter { option in !values.contains { $0.text == option } }
      let choices = unused.isEmpty ? options : unused
      values.append((name, choices[random.below(choices.count)]))
    }
    // A computed variable may depend on another, in any order.
    while !computed.isEmpty {
      let names = computed.map(\.name)
      let index = try computed.indexOfFirst { item throws(LessonProblem) in
        let text = try item.entry.word()
        return !names.contains { text.contains("<\($0)>") }
      }
      guard let index else { throw computed[0].entry.problem("circular variable reference") }
      let (name, item) = computed.remove(at: index)
      let text = filled(try item.word())
      values.append((name, Arithmetic.value(of: text).map(String.init) ?? text))
    }
  }

  /// Replaces each `<name>` with its value.
  func filled(_ text: String) -> String {
    guard text.contains("<") else { return text }
    var text = text
    for (name, value) in values { text = text.replacing("<\(name)>", with: value) }
    return text
  }

  func filled(_ entry: Entry) -> Entry {
    Entry(value: filled(entry.value), path: entry.path, file: entry.file)
  }

  /// Substitutes variables in a tree's keys and values. A string that is only a variable with an
  /// integer value becomes an integer.
  func filled(_ value: Value) -> Value {
    switch value {
    case .string(let text):
      let full = filled(text)
      guard full != text, text.first == "<", text.last == ">", let number = Int64(full) else {
        return .string(full)
      }
      return .int(number)
    case .array(let items): return .array(items.map(filled))
    case .object(let fields):
      return .object(Fields(zip(fields.names, fields.values).map { (filled($0), filled($1)) }))
    default: return value
    }
  }

  /// Words that the prompt and kubectl themselves print in angle brackets.
  private static let words = ["none", "unknown", "pending", "nil", "invalid", "unset"]

  /// The names in angle brackets that no variable has. In backticks, such a name is a placeholder for the reader,
  /// unless it looks like a misspelled variable.
  func unknownNames(in text: String) -> [String] {
    guard text.utf8.contains(UInt8(ascii: "<")) else { return [] }
    var names: [String] = []
    let pieces: [Substring] = text.split(separator: "`", omittingEmptySubsequences: false)
    // The even pieces are outside backticks.
    for (index, piece) in pieces.enumerated() {
      for part in piece.split(separator: "<", omittingEmptySubsequences: false).dropFirst() {
        let word = String(part.prefix { ("a"..."z").contains($0) })
        guard !word.isEmpty, part.dropFirst(word.count).first == ">", !Self.words.contains(word),
          index.isMultiple(of: 2) || name(resembling: word) != nil, !names.contains(word)
        else { continue }
        names.append(word)
      }
    }
    return names
  }

  /// The variable whose name has the same letters in another order, or one letter more or less.
  func name(resembling word: String) -> String? {
    values.map(\.name).first { name in
      let (short, long) = name.count < word.count ? (name, word) : (word, name)
      return name.sorted() == word.sorted()
        || long.count == short.count + 1 && short.count > 1
          && long.indices.contains { long[..<$0] + long[long.index(after: $0)...] == short }
    }
  }
}

extension Array {
  /// `firstIndex` with a typed throw.
  fileprivate func indexOfFirst<Failure: Error>(
    where predicate: (Element) throws(Failure) -> Bool
  ) throws(Failure) -> Int? {
    for index in indices where try predicate(self[index]) { return index }
    return nil
  }
}

/// Evaluates integer expressions from left to right, without precedence: `3 + 2 * 4` is 20.
private enum Arithmetic {
  static func value(of text: String) -> Int? {
    let words = text.split(separator: " ")
    guard words.count % 2 == 1, words.count > 1, var sum = Int(words[0]) else { return nil }
    for index in stride(from: 1, to: words.count, by: 2) {
      guard let number = Int(words[index + 1]) else { return nil }
      let result: (partialValue: Int, overflow: Bool)
      switch words[index] {
      case "+": result = sum.addingReportingOverflow(number)
      case "-": result = sum.subtractingReportingOverflow(number)
      case "*": result = sum.multipliedReportingOverflow(by: number)
      case "/" where number != 0: result = sum.dividedReportingOverflow(by: number)
      default: return nil
      }
      guard !result.overflow else { return nil }
      sum = result.partialValue
    }
    return sum
  }
}
