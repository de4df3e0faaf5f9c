import Tree

/// The error for an invalid selector, with the message of k8s.io/apimachinery.
public struct SelectorError: Error, Hashable, Sendable, CustomStringConvertible {
  public var description: String

  public init(_ description: String) { self.description = description }
}

/// How a requirement relates a label to its values.
public enum LabelOperator: String, Hashable, Sendable {
  case exists
  case doesNotExist = "!"
  case equals = "="
  case doubleEquals = "=="
  case `in`
  case notEquals = "!="
  case notIn = "notin"
  case greaterThan = "gt"
  case lessThan = "lt"

  /// The names in the `operator` field of `matchExpressions`.
  private static let apiNames: [(name: String, operation: LabelOperator)] = [
    ("In", .in), ("NotIn", .notIn), ("Exists", .exists), ("DoesNotExist", .doesNotExist),
    ("Gt", .greaterThan), ("Lt", .lessThan),
  ]

  init?(apiName: String) {
    guard let entry = Self.apiNames.first(where: { $0.name == apiName }) else { return nil }
    self = entry.operation
  }

  var apiName: String? { Self.apiNames.first { $0.operation == self }?.name }
  var isNumeric: Bool { self == .greaterThan || self == .lessThan }
}

/// One condition on a set of labels, after `labels.Requirement`.
public struct LabelRequirement: Hashable, Sendable {
  public let key: String
  public let operation: LabelOperator
  public let values: [String]

  /// Skips validation, as `SelectorFromSet` does.
  init(unchecked key: String, _ operation: LabelOperator, _ values: [String]) {
    self.key = key
    self.operation = operation
    self.values = values
  }

  /// - Throws: all validation errors, with the messages of `labels.NewRequirement`.
  public init(
    _ key: String, _ operation: LabelOperator, _ values: [String]
  ) throws(SelectorError) {
    self.init(unchecked: key, operation, values)
    var problems: [String] = []
    if let problem = Self.keyProblem(key, path: "key") { problems.append(problem) }
    if let problem = countProblem { problems.append(problem) }
    for (index, value) in values.enumerated() {
      if operation.isNumeric, Int64(value) == nil {
        problems.append(
          "values[\(index)]: Invalid value: \(goQuoted(value)): "
            + "for 'Gt', 'Lt' operators, the value must be an integer")
      }
    }
    for (index, value) in values.enumerated() {
      let errors = NameRules.labelValue(value)
      guard !errors.isEmpty else { continue }
      problems.append(
        "values[\(index)][\(key)]: Invalid value: \(goQuoted(value)): "
          + errors.joined(separator: "; "))
    }
    guard problems.isEmpty else { throw SelectorError(Self.aggregated(problems)) }
  }

  static func keyProblem(_ key: String, path: String) -> String? {
    let errors = NameRules.qualifiedName(key)
    return errors.isEmpty
      ? nil : "\(path): Invalid value: \(goQuoted(key)): \(errors.joined(separator: "; "))"
  }

  private var countProblem: String? {
    let (fits, message) =
      switch operation {
      case .in, .notIn: (!values.isEmpty, "for 'in', 'notin' operators, values set can't be empty")
      case .equals, .doubleEquals, .notEquals:
        (values.count == 1, "exact-match compatibility requires one single value")
      case .exists, .doesNotExist:
        (values.isEmpty, "values set must be empty for exists and does not exist")
      case .greaterThan, .lessThan:
        (values.count == 1, "for 'Gt', 'Lt' operators, exactly one value is required")
      }
    if fits { return nil }
    let list = values.isEmpty ? "(nil)" : "{\(values.map(goQuoted).joined(separator: ", "))}"
    return "values: Invalid value: []string\(list): \(message)"
  }

  /// Joins distinct errors as `errors.Aggregate` does, in brackets if there are several.
  private static func aggregated(_ problems: [String]) -> String {
    var distinct: [String] = []
    for problem in problems where !distinct.contains(problem) { distinct.append(problem) }
    return distinct.count == 1 ? distinct[0] : "[\(distinct.joined(separator: ", "))]"
  }

  public func matches(_ labels: StringMap) -> Bool {
    let value = labels[key]
    switch operation {
    case .in, .equals, .doubleEquals: return value.map(values.contains) ?? false
    case .notIn, .notEquals: return !(value.map(values.contains) ?? false)
    case .exists: return value != nil
    case .doesNotExist: return value == nil
    case .greaterThan, .lessThan:
      guard let value, let left = Int64(value), values.count == 1, let right = Int64(values[0])
      else { return false }
      return operation == .greaterThan ? left > right : left < right
    }
  }

  public var text: String {
    switch operation {
    case .exists: key
    case .doesNotExist: "!" + key
    case .in, .notIn: "\(key) \(operation.rawValue) (\(valueList))"
    case .greaterThan: "\(key)>\(valueList)"
    case .lessThan: "\(key)<\(valueList)"
    case .equals, .doubleEquals, .notEquals: key + operation.rawValue + valueList
    }
  }

  private var valueList: String { values.sortedByBytes().joined(separator: ",") }
}
