import GoTemplates
import Simulation
import Sprig
import Tree

/// The template functions for one rendering. Dispatches each call by name, and converts values for
/// Sprig.
final class ChartFunctions: TemplateFunctions {
  private enum Group { case map, helm, inspecting, container, sprig, unsupported }

  /// These look only at a value's type or emptiness, and may return it.
  private static let inspectingNames: [String] = [
    "default", "empty", "coalesce", "all", "any", "ternary", "kindOf", "kindIs", "typeOf", "typeIs",
    "typeIsLike", "list", "tuple",
  ]
  /// These move the elements of lists and maps without looking into them.
  private static let containerNames: [String] = [
    "first", "mustFirst", "last", "mustLast", "rest", "mustRest", "initial", "mustInitial",
    "append",
    "mustAppend", "push", "mustPush", "prepend", "mustPrepend", "concat", "reverse", "mustReverse",
    "slice", "mustSlice", "chunk", "mustChunk", "keys", "values", "pick", "omit", "pluck",
  ]
  /// These return some elements of a list, in order.
  private static let filterNames: [String] = [
    "uniq", "mustUniq", "without", "mustWithout", "compact", "mustCompact",
  ]
  /// These return a `[]string`.
  private static let stringListNames: [String] = [
    "splitList", "toStrings", "sortAlpha", "regexSplit", "mustRegexSplit", "regexFindAll",
    "mustRegexFindAll",
  ]
  private static let unsupportedNames: [String] = [
    "call", "toToml", "mustToToml", "fromToml", "toYamlPretty",
  ]

  private static let groups: [String: Group] = {
    let lists: [([String], Group)] = [
      (Sprig.otherNames + unsupportedNames, .unsupported), (Sprig.names, .sprig),
      (containerNames, .container), (inspectingNames, .inspecting), (helmFunctionNames, .helm),
      (mapFunctionNames, .map),
    ]
    return Dictionary(lists.flatMap { names, group in names.map { ($0, group) } }) { $1 }
  }()

  static let allNames: Set<String> = Set(groups.keys)

  let names: Set<String> = allNames
  let options: RenderOptions
  var warnings: [String] = []
  private var context: Sprig.Context
  private var changedMaps: [TemplateMap] = []

  init(options: RenderOptions) {
    self.options = options
    context = Sprig.Context(now: options.now, random: Random(seed: options.seed), budget: 0)
  }

  /// Empties the mutated maps, because they may form reference cycles or be nested too deeply to
  /// free recursively.
  deinit { for map in changedMaps { map.removeAll() } }

  /// Registers a mutated map for `deinit` to empty.
  func track(_ map: TemplateMap) { changedMaps.append(map) }

  func call(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    switch Self.groups[call.name] ?? .unsupported {
    case .map: try callMapFunction(call)
    case .helm: try callHelmFunction(call)
    case .inspecting: try inspect(call)
    case .container: try rearrange(call)
    case .sprig: try callSprig(call)
    case .unsupported: throw .notSimulated("the template function \(call.name)")
    }
  }

  private func inspect(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    switch call.name {
    case "default":
      try call.expect(atLeast: 1)
      return call.values.count > 1 && call[1].isTrue ? call[1] : call[0]
    case "empty": return .bool(try !call.only().isTrue)
    case "coalesce": return call.values.first(where: \.isTrue) ?? .null
    case "all": return .bool(call.values.allSatisfy(\.isTrue))
    case "any": return .bool(call.values.contains(where: \.isTrue))
    case "ternary":
      try call.expect(3)
      guard case .bool(let flag) = call[2] else { throw call.mismatch(2, "bool") }
      return call[flag ? 0 : 1]
    case "kindOf": return .string(try call.only().kind)
    case "typeOf": return .string(try call.only().goType)
    case "kindIs", "typeIs", "typeIsLike":
      try call.expect(2)
      let expected: String = try call.string(0)
      if call.name == "typeIsLike", "*" + expected == call[1].goType { return .bool(true) }
      return .bool(expected == (call.name == "kindIs" ? call[1].kind : call[1].goType))
    default: return TemplateValue(items: call.values.map(\.stored))
    }
  }

  /// Calls a Sprig list or map function with an index in place of each element, so that maps in the
  /// result are the originals and not copies.
  private func rearrange(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    var elements: [TemplateValue] = []
    func handle(_ value: TemplateValue) -> Value {
      elements.append(value.stored)
      return .int(Int64(elements.count - 1))
    }
    func restored(_ value: Value) -> TemplateValue {
      switch value {
      case .int(let index): elements[Int(index)]
      case .array(let items): TemplateValue(items: items.map(restored))
      case .object(let fields): TemplateValue(members: fields.map { ($0.key, restored($0.value)) })
      default: TemplateValue(value)
      }
    }
    // The suffixes cover `append`, `push`, `prepend` and their `must` variants.
    let addsElement: Bool = ["ppend", "ush", "repend"].contains { call.name.hasSuffix($0) }
    let takesMaps: Bool = ["keys", "values", "pick", "omit", "pluck"].contains(call.name)
    var arguments: [Value] = []
    for (index, value) in call.values.enumerated() {
      if takesMaps, value.string == nil { _ = try call.map(index) }
      switch value {
      case _ where addsElement && index == 1: arguments.append(handle(value))
      case .list(let list): arguments.append(.array(list.items.map(handle)))
      case .map(let map):
        arguments.append(.object(Fields(map.entries.map { ($0.0, handle($0.1)) })))
      default: arguments.append(try call.engine.tree(value))
      }
    }
    try call.engine.spend(elements: elements.count)
    let result: TemplateValue = restored(try sprig(call, arguments))
    return call.name == "keys"
      ? TemplateValue(items: result.items ?? [], type: TemplateList.strings) : result
  }

  func callSprig(_ call: TemplateArguments) throws(TemplateFailure) -> TemplateValue {
    var arguments: [Value] = []
    for value in call.values {
      switch value {
      case .time(let time) where Sprig.timeNames.contains(call.name):
        arguments.append(.int(time.seconds))
      case .map(let map) where map.type.isStruct: arguments.append(.string(map.text))
      default: arguments.append(try call.engine.tree(value))
      }
    }
    let result: Value = try sprig(call, arguments)
    if Sprig.strictTimeNames.contains(call.name), call.values.last?.integer != nil {
      throw call.mismatch(call.values.count - 1, "time.Time")
    }
    try call.engine.spend(elements: result.array?.count ?? 0)
    switch (call.name, result) {
    case ("int", .int(let number)), ("atoi", .int(let number)), ("randInt", .int(let number)):
      return .int(number)
    case (let name, .int(let seconds)) where Sprig.timeNames.contains(name):
      return .time(Timestamp(seconds: seconds))
    case ("until", .array(let items)), ("untilStep", .array(let items)):
      return TemplateValue(items: items.map { .int($0.int ?? 0) }, type: "[]int")
    case (let name, .array(let items)) where Self.stringListNames.contains(name):
      return TemplateValue(items: items.map(TemplateValue.init), type: TemplateList.strings)
    case (let name, .array(let kept)) where Self.filterNames.contains(name):
      var rest: ArraySlice<Value> = kept[...]
      let items: [TemplateValue] = zip(arguments[0].array ?? [], call[0].items ?? []).compactMap {
        copy, original in
        guard rest.first == copy else { return nil }
        rest.removeFirst()
        return original
      }
      return TemplateValue(items: items)
    case (_, .object(let fields)):
      let type: TemplateMap.GoType =
        switch call.name {
        case "split", "splitn": .strings
        case "semver": .semanticVersion
        default: .plain
        }
      return TemplateValue(
        members: fields.map { ($0.key, TemplateValue($0.value)) }, type: type,
        text: type.isStruct ? fields["String"]?.string ?? "" : "")
    default: return TemplateValue(result)
    }
  }

  private func sprig(_ call: TemplateArguments, _ arguments: [Value]) throws(TemplateFailure)
    -> Value
  {
    let result: Value
    context.budget = call.engine.budget
    do throws(Sprig.Failure) {
      result = try Sprig.call(call.name, arguments: arguments, &context)
    } catch {
      switch error {
      case .argumentCount(let text): throw .count(text)
      case .argumentType(let index, let text, let type):
        throw arguments[index].isNull
          ? call.mismatch(index, type) : .argument(index, text, expected: type)
      case .failed(let text): throw .function(text)
      case .notSimulated(let feature): throw .notSimulated(feature)
      case .budgetExceeded: throw TemplateEngine.overBudget
      }
    }
    try call.engine.spend(call.engine.budget - context.budget)
    return result
  }
}
