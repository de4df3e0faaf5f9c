import Messages
import Tree

/// A set-based selector as workloads hold it (`metav1.LabelSelector`): every pair and every expression must hold.
public struct LabelSelector: Modeled {
  public typealias Requirement = LabelSelectorRequirement

  public var matchLabels = StringMap()
  public var matchExpressions: [Requirement] = []
  public var rest = Fields()

  public init() {}

  public init(matchLabels: StringMap = [:], matchExpressions: [Requirement] = []) {
    self.matchLabels = matchLabels
    self.matchExpressions = matchExpressions
  }

  public static let schema = Schema<LabelSelector>(
    "LabelSelector",
    Text(
      "Selects objects by label. All of matchLabels and matchExpressions must match, and an empty selector matches everything.",
      "标签选择器。matchLabels 和 matchExpressions 必须全部满足，空选择器匹配所有对象。")
  ) {
    $0.field("matchLabels", \.matchLabels)
    $0.field("matchExpressions", \.matchExpressions)
  }

  /// True when the selector is empty and so selects everything.
  public var selectsEverything: Bool { matchLabels.isEmpty && matchExpressions.isEmpty }

  /// Validates and converts the selector (`metav1.LabelSelectorAsSelector`).
  public func selector() throws(SelectorError) -> Selector {
    var requirements: [LabelRequirement] = []
    for entry in matchLabels {
      requirements.append(try LabelRequirement(entry.key, .equals, [entry.value]))
    }
    for expression in matchExpressions {
      guard let operation = LabelOperator(apiName: expression.operator), !operation.isNumeric else {
        throw SelectorError(
          "\(goQuoted(expression.operator)) is not a valid label selector operator")
      }
      requirements.append(try LabelRequirement(expression.key, operation, expression.values))
    }
    return Selector(requirements)
  }

  /// The selector in a form that can match labels, or nil if it is invalid.
  public var requirements: Selector? { try? selector() }

  /// The selector as tables and descriptions show it (`metav1.FormatLabelSelector`).
  public var formatted: String {
    guard let selector = try? selector() else { return "<error>" }
    return selector.isEmpty ? "<none>" : selector.text
  }

  public var text: String { formatted }

  /// Parses the syntax of `kubectl -l` (`metav1.ParseToLabelSelector`).
  public init(parsing text: String) throws(SelectorError) {
    let selector: Selector
    do throws(SelectorError) {
      selector = try Selector(parsing: text)
    } catch {
      throw SelectorError(
        "couldn't parse the selector string \"\(text)\": \(error.description)")
    }
    self.init()
    for requirement in selector.requirements {
      let symbol: String = goQuoted(requirement.operation.rawValue)
      switch requirement.operation {
      case .equals, .doubleEquals: matchLabels[requirement.key] = requirement.values[0]
      case .greaterThan, .lessThan:
        throw SelectorError("\(symbol) isn't supported in label selectors")
      default:
        guard let name = requirement.operation.apiName else {
          throw SelectorError("\(symbol) is not a valid label selector operator")
        }
        matchExpressions.append(
          Requirement(key: requirement.key, operation: name, values: requirement.values))
      }
    }
  }
}

/// One condition of a set-based selector.
public struct LabelSelectorRequirement: Modeled {
  public var key = ""
  /// `In`, `NotIn`, `Exists` or `DoesNotExist`; others are refused when the selector is used.
  public var `operator` = ""
  public var values: [String] = []
  public var rest = Fields()

  public init() {}

  public init(key: String, operation: String, values: [String] = []) {
    self.key = key
    self.operator = operation
    self.values = values
  }

  public static let schema = Schema<LabelSelectorRequirement>("LabelSelectorRequirement") {
    $0.field("key", \.key, always: true, required: true)
    $0.field("operator", \.operator, always: true, required: true)
    $0.field("values", \.values)
  }
}
