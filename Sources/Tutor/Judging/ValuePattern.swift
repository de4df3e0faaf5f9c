import CourseFormat
import Resources
import Timeline
import Tree

/// The pattern of a `matches` check. Unless `isExhaustive` is set, a value may have more fields or
/// elements than the pattern. The order of elements never matters.
///
/// An author writes it as YAML in a task, with operators such as `$like` and `$count`.
package indirect enum ValuePattern: Sendable {
  /// `null`: absent or empty.
  case empty
  case scalar(String)
  case fields([(name: String, pattern: ValuePattern)], isExhaustive: Bool)
  case elements([ValuePattern], isExhaustive: Bool)
  /// A string pattern in which `*` is a wildcard.
  case like(String)
  case contains(String)
  /// Text that is contained, but not as part of a longer word or name.
  case word(String)
  case atLeast(Quantity)
  case atMost(Quantity)
  case duration(GoDuration)
  /// A label selector that selects these labels.
  case selects(StringMap)
  case exists(Bool)
  case not(ValuePattern)
  case anyOf([ValuePattern])
  case allOf([ValuePattern])
  /// A pattern for each element of a list or each value of a mapping.
  case every(ValuePattern)
  /// A pattern for the number of elements or fields.
  case count(ValuePattern)

  /// - Parameter value: nil for a field that is absent.
  package func matches(_ value: Value?, as type: ScalarType = .text) -> Bool {
    let value = operand(value ?? .null, type)
    switch self {
    case .empty: return value == "" || value.size == 0
    case .scalar(let text):
      // The API omits most fields that are false.
      return value.scalarText.map { type.areEqual($0, text) } ?? (value.isNull && text == "false")
    case .fields(let fields, let isExhaustive):
      // An absent mapping counts as empty, but the pattern `{}` requires it to be present.
      guard value.object != nil || value.isNull && (isExhaustive || !fields.isEmpty) else {
        return false
      }
      let others = value.object?.names.filter { name in !fields.contains { $0.name == name } } ?? []
      return (!isExhaustive || others.isEmpty)
        && fields.allSatisfy { $0.pattern.matches(value[$0.name], as: type.ofField($0.name)) }
    case .elements(let patterns, let isExhaustive):
      guard let items = value.items else { return false }
      guard patterns.allSatisfy({ pattern in items.contains { pattern.matches($0, as: type) } })
      else { return false }
      // Exhaustive: no more distinct items than patterns, and each item matches one of them.
      return !isExhaustive
        || Set(items).count <= patterns.count
          && items.allSatisfy { Self.anyOf(patterns).matches($0, as: type) }
    case .like(let pattern): return value.scalarText?.isLike(pattern) ?? false
    case .contains(let text): return value.scalarText?.contains(text) ?? false
    case .word(let text): return value.scalarText?.contains(word: text) ?? false
    case .atLeast(let bound): return value.quantity.map { $0 >= bound } ?? false
    case .atMost(let bound): return value.quantity.map { $0 <= bound } ?? false
    case .duration(let duration): return (try? GoDuration(parsing: value.brief)) == duration
    case .selects(let labels): return value.labelSelector?.matches(labels) ?? false
    case .exists(let flag): return value.isNull != flag
    case .not(let pattern): return !pattern.matches(value, as: type)
    case .anyOf(let patterns): return patterns.contains { $0.matches(value, as: type) }
    case .allOf(let patterns): return patterns.allSatisfy { $0.matches(value, as: type) }
    case .every(let pattern):
      let items = value.items ?? value.object?.values
      let type: ScalarType = type == .environment ? .variable : type
      return items?.allSatisfy { pattern.matches($0, as: type) } ?? false
    case .count(let pattern): return value.size.map { pattern.matches(.int(Int64($0))) } ?? false
    }
  }

  /// Converts a resolved environment to the shape that the pattern expects. A scalar pattern gets a
  /// variable's value, and a list pattern gets `env` as a list, as in a manifest.
  package func operand(_ value: Value, _ type: ScalarType) -> Value {
    guard type == .variable || type == .environment, let fields = value.object else { return value }
    switch self {
    case .scalar, .like, .contains, .word, .atLeast, .atMost, .duration:
      return type == .variable ? value["value"] ?? value : value
    case .elements where type == .environment:
      return .array(fields.map { ResolvedContainer.listItem(named: $0.key, $0.value) })
    default: return value
    }
  }
}

extension ValuePattern {
  init(_ entry: Entry) throws(LessonProblem) {
    switch entry.value {
    case .null: self = .empty
    case .array: self = .elements(try entry.list().mapping(Self.init), isExhaustive: false)
    case .object(let fields) where fields.names.contains { $0.hasPrefix("$") }:
      self = .allOf(
        try entry.members.mapping { member throws(LessonProblem) in
          try Self(operator: member.name, member.entry)
        })
    case .object:
      self = .fields(
        try entry.members.mapping { member throws(LessonProblem) in
          (member.name, try Self(member.entry))
        }, isExhaustive: false)
    default: self = .scalar(entry.value.brief)
    }
  }

  private init(operator name: String, _ operand: Entry) throws(LessonProblem) {
    switch name {
    case "$like": self = .like(try operand.word())
    case "$contains": self = .contains(try operand.word())
    case "$word": self = .word(try operand.word())
    case "$atLeast", "$atMost":
      guard let bound = operand.value.quantity else {
        throw operand.problem("expected a number or a quantity, such as 2 or 500Mi")
      }
      self = name == "$atLeast" ? .atLeast(bound) : .atMost(bound)
    case "$duration":
      guard let duration = try? GoDuration(parsing: operand.value.brief) else {
        throw operand.problem("expected a duration, such as 90s")
      }
      self = .duration(duration)
    case "$selects":
      guard let labels = operand.value.object else {
        throw operand.problem("expected a mapping of labels")
      }
      self = .selects(StringMap(labels.map { ($0.key, $0.value.brief) }))
    case "$exists": self = .exists(try operand.flag())
    case "$not": self = .not(try Self(operand))
    case "$anyOf": self = .anyOf(try operand.list().mapping(Self.init))
    case "$allOf": self = .allOf(try operand.list().mapping(Self.init))
    case "$every": self = .every(try Self(operand))
    case "$count": self = .count(try Self(operand))
    case "$only":
      switch try Self(operand) {
      case .fields(let fields, _): self = .fields(fields, isExhaustive: true)
      case .elements(let patterns, _): self = .elements(patterns, isExhaustive: true)
      default: throw operand.problem("expected a list or a mapping of fields")
      }
    default:
      throw operand.problem(
        name.hasPrefix("$")
          ? "unknown operator; expected one of $like, $contains, $word, $atLeast, $atMost, $duration, $selects, $exists, $not, $anyOf, $allOf, $every, $count, $only"
          : "a mapping has either fields or operators; combine them with $allOf")
    }
  }
}

extension Value {
  /// The elements of a list; an absent list is empty.
  fileprivate var items: [Value]? { isNull ? [] : array }
  fileprivate var size: Int? { items?.count ?? object?.count }
  fileprivate var scalarText: String? { size == nil ? brief : nil }

  var quantity: Quantity? { scalarText.flatMap { try? Quantity(parsing: $0) } }

  /// A `LabelSelector`, or the plain labels with which a Service selects.
  var labelSelector: Selector? {
    guard let fields = object else { return nil }
    let isPlain = fields.values.allSatisfy { $0.string != nil }
    return try? LabelSelector(tree: isPlain ? ["matchLabels": self] : self).selector()
  }
}

extension String {
  /// True if `word` occurs other than as part of a longer name. A period or a hyphen continues a
  /// name only if a letter or a digit is on its other side.
  fileprivate func contains(word: String) -> Bool {
    func continues(_ rest: some Sequence<Character>) -> Bool {
      let next: [Character] = Array(rest.prefix(2))
      let isLetter = { (character: Character) in
        character.isASCII && (character.isLetter || character.isNumber || character == "_")
      }
      guard let first = next.first else { return false }
      return isLetter(first) || ".-".contains(first) && next.dropFirst().contains(where: isLetter)
    }
    return ranges(of: word).contains { range in
      !continues(self[..<range.lowerBound].reversed()) && !continues(self[range.upperBound...])
    }
  }
}
