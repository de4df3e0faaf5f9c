import GoTemplates
import Tree

/// The functions that Helm adds, and Sprig's JSON functions.
extension ChartFunctions {
  static let helmFunctionNames: [String] = [
    "include", "tpl", "required", "fail", "lookup", "getHostByName", "toYaml", "mustToYaml",
    "fromYaml", "fromYamlArray", "toJson", "mustToJson", "toRawJson", "mustToRawJson",
    "toPrettyJson", "mustToPrettyJson", "fromJson", "mustFromJson", "fromJsonArray",
  ]

  func callHelmFunction(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    switch call.name {
    case "include":
      try call.expect(2)
      return .string(try call.engine.include(call.string(0), call[1]))
    case "tpl":
      try call.expect(2)
      return .string(try call.engine.runInline(call.string(0), call[1]))
    case "required":
      try call.expect(2)
      let message: String = try call.string(0)
      guard call[1].isNil || call[1].string == "" else { return call[1] }
      guard options.isLinting else { throw .stopped(message, location: "") }
      let problem: String = call[1].isNil ? "value" : "values"
      warnings.append("level=WARN msg=\"missing required \(problem)\" message=\(message.logValue)")
      return .string("")
    case "fail":
      let message: String = try call.onlyString()
      guard options.isLinting else { throw .stopped(message, location: "") }
      warnings.append("level=INFO msg=\"funcMap fail\" message=\(message.logValue)")
      return .string("")
    case "lookup": return try lookup(call)
    case "getHostByName":
      _ = try call.onlyString()
      return .string("")
    default:
      return call.name.hasPrefix("from") || call.name == "mustFromJson"
        ? try decoded(call) : .string(try encoded(call))
    }
  }

  private func lookup(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    try call.expect(4)
    let version: String = try call.string(0)
    let kind: String = try call.string(1)
    let namespace: String = try call.string(2)
    let name: String = try call.string(3)
    try call.engine.spend(elements: 2_000)
    do throws(ChartFailure) {
      return TemplateValue(try options.lookup(version, kind, namespace, name) ?? .emptyObject)
    } catch {
      switch error {
      case .helm(let text): throw .function(text)
      case .notSimulated(let feature): throw .notSimulated(feature)
      }
    }
  }

  private func encoded(_ call: TemplateArguments) throws(TemplateFailure) -> String {
    let value: Value = try call.engine.tree(call.only(), isForJSON: true)
    switch call.name {
    case "toYaml", "mustToYaml": return value.yaml().withoutFinalNewline
    case "toRawJson", "mustToRawJson": return value.json(escapingHTML: false)
    case "toPrettyJson", "mustToPrettyJson": return value.indentedJSON(by: 2)
    default: return value.json()
    }
  }

  /// Runs `fromYaml`, `fromJson` and their variants. Like Helm's, most do not fail on bad input:
  /// they return the error in the member `Error`, or as the only element of a list.
  private func decoded(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    let text: String = try call.onlyString()
    try call.engine.spend(text.utf8.count * 10)
    let isYAML: Bool = call.name.hasPrefix("fromYaml")
    let isList: Bool = call.name.hasSuffix("Array")
    let problem: String
    do throws(ChartFailure) {
      let value: Value = try (isYAML ? Decoding.yaml(text) : Decoding.json(text)).withFloats
      if call.name == "mustFromJson" || (isList ? value.array != nil : value.object != nil) {
        return TemplateValue(value)
      }
      if value.isNull { return TemplateValue(isList ? .array([]) : .emptyObject) }
      let type: String = isList ? TemplateList.plain : TemplateMap.GoType.plain.name
      problem = (isYAML ? Decoding.yamlPrefix : "") + Decoding.mismatch(value, type)
    } catch {
      guard case .helm(let text) = error else { throw .notSimulated("this input to \(call.name)") }
      if call.name == "mustFromJson" { throw .function(text) }
      problem = text
    }
    return TemplateValue(isList ? .array([.string(problem)]) : .object(["Error": .string(problem)]))
  }
}
