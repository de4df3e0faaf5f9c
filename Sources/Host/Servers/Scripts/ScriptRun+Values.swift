import Tree

// Truth, equality, formatting, JSON, indexing and member access.
extension ScriptRun {
  func isTrue(_ value: ScriptValue) -> Bool {
    switch value {
    case .nothing: return false
    case .flag(let flag): return flag
    case .number(let number): return number != 0
    case .decimal(let text): return text.contains { ("1"..."9").contains($0) }
    case .text(let text), .bytes(let text): return !text.isEmpty
    case .object(let id):
      // An empty list is false in Python, and true in JavaScript.
      guard language == .python else { return true }
      let object = memory[id]
      return object.kind != "list" && object.kind != "record"
        || !object.items.isEmpty || !object.fields.names.isEmpty
    default: return true
    }
  }

  func equals(_ left: ScriptValue, _ right: ScriptValue) -> Bool {
    if left == right { return true }
    if language == .python, let lhs = object(left), let rhs = object(right),
      lhs.kind == rhs.kind, lhs.kind == "list" || lhs.kind == "record"
    {
      return inspect(left) == inspect(right)
    }
    return false
  }

  /// The name of a value's type, as in `typeof` and Python's error messages.
  func kind(of value: ScriptValue) -> String {
    let isPython = language == .python
    return switch value {
    case .nothing: isPython ? "NoneType" : "undefined"
    case .flag: isPython ? "bool" : "boolean"
    case .number: isPython ? "int" : "number"
    case .decimal: isPython ? "float" : "number"
    case .text: isPython ? "str" : "string"
    case .bytes: "bytes"
    case .object(let id) where isPython: memory[id].kind == "record" ? "dict" : memory[id].kind
    case .object(let id): memory[id].kind == "function" ? "function" : "object"
    default: "function"
    }
  }

  /// Converts a value to a string, as `str()` and templates do.
  func text(_ value: ScriptValue) -> String {
    switch value {
    case .text(let text): return text
    case .object(let id) where memory[id].kind == "error":
      let error = memory[id]
      let message = error.fields["message"].map { text($0) } ?? ""
      return language == .python
        ? message : "\(error.fields["name"].map { text($0) } ?? "Error"): \(message)"
    case .object(let id) where language == .javaScript:
      guard effort.takeStep() else { return "" }
      return memory[id].kind == "list"
        ? memory[id].items.map { text($0) }.joined(separator: ",") : "[object Object]"
    default: return inspect(value)
    }
  }

  /// Like `text(_:)`, but returns the content of a `bytes` value.
  func decoded(_ value: ScriptValue) -> String {
    if case .bytes(let content) = value { content } else { text(value) }
  }

  /// Formats a value as `console.log` and `repr()` do. `parents` are the objects that it is in.
  func inspect(_ value: ScriptValue, parents: [Int] = []) -> String {
    let isPython = language == .python
    guard effort.takeStep() else { return "" }
    switch value {
    case .nothing: return isPython ? "None" : "undefined"
    case .flag(let flag) where isPython: return flag ? "True" : "False"
    case .flag(let flag): return "\(flag)"
    case .number(let number): return "\(number)"
    case .decimal(let text): return text
    case .text(let text):
      effort.spend(parts: text.utf8.count)
      return "'\(text.replacing("'", with: "\\'"))'"
    case .bytes(let text): return "b" + inspect(.text(text))
    case .library(let name), .method(_, let name):
      return isPython ? "<\(name)>" : "[Function: \(name)]"
    case .object(let id):
      let object = memory[id]
      let isList: Bool = object.kind == "list"
      if isPython, parents.contains(id) { return isList ? "[...]" : "{...}" }
      // Node's default depth is 2.
      if !isPython, parents.count > 2, !object.items.isEmpty || !object.fields.names.isEmpty {
        return isList ? "[Array]" : "[Object]"
      }
      guard effort.enter(depth: parents.count) else { return "" }
      if isList {
        let items = object.items.map { inspect($0, parents: parents + [id]) }.joined(
          separator: ", ")
        if object.isTuple { return "(\(items)\(object.items.count == 1 ? "," : ""))" }
        return isPython || items.isEmpty ? "[\(items)]" : "[ \(items) ]"
      }
      if object.kind == "function" {
        let name = object.code?.name ?? ""
        if isPython { return "<function \(name)>" }
        return "[Function: \(name.isEmpty ? "anonymous" : name)]"
      }
      if object.kind == "error" { return text(value) }
      let members = zip(object.fields.names, object.fields.values).map { name, value in
        (isPython ? "'\(name)'" : name) + ": " + inspect(value, parents: parents + [id])
      }.joined(separator: ", ")
      return isPython || members.isEmpty ? "{\(members)}" : "{ \(members) }"
    }
  }

  // MARK: JSON

  /// Raises Python's error for a value that holds `bytes`.
  mutating func serializable(_ value: ScriptValue, depth: Int = 0) throws(ScriptStop) -> ScriptValue
  {
    if case .bytes = value {
      throw error("TypeError", "Object of type bytes is not JSON serializable")
    }
    guard language == .python, effort.takeStep(), let object = object(value),
      effort.enter(depth: depth)
    else {
      return value
    }
    for part in object.items + object.fields.values { _ = try serializable(part, depth: depth + 1) }
    return value
  }

  /// Encodes a value as JSON. `spaced` adds a space after commas and colons, as Python's
  /// `json.dumps` does.
  func json(_ value: ScriptValue, spaced: Bool = false, depth: Int = 0) -> String {
    let comma = spaced ? ", " : ","
    let colon = spaced ? ": " : ":"
    guard effort.takeStep() else { return "" }
    switch value {
    case .nothing, .library, .method: return "null"
    case .flag(let flag): return "\(flag)"
    case .number(let number): return "\(number)"
    case .decimal(let text): return text
    case .text(let text), .bytes(let text):
      effort.spend(parts: text.utf8.count)
      return Value.string(text).json()
    case .object(let id):
      let object = memory[id]
      guard effort.enter(depth: depth) else { return "" }
      if object.kind == "list" {
        return "["
          + object.items.map { json($0, spaced: spaced, depth: depth + 1) }.joined(separator: comma)
          + "]"
      }
      return "{"
        + zip(object.fields.names, object.fields.values).map { name, value in
          Value.string(name).json() + colon + json(value, spaced: spaced, depth: depth + 1)
        }.joined(separator: comma) + "}"
    }
  }

  private mutating func value(of tree: OrderedJSON) -> ScriptValue {
    switch tree {
    case .scalar(.bool(let flag)): return .flag(flag)
    case .scalar(.int(let number)): return .number(number)
    case .scalar(.decimal(let text)): return .decimal(text)
    case .scalar(.string(let text)): return .text(text)
    case .scalar:
      memory.hasNull = true
      return .nothing
    case .array(let items):
      var values: [ScriptValue] = []
      for item in items { values.append(value(of: item)) }
      return list(values)
    case .object(let fields):
      var members = ScriptFields()
      for (name, item) in fields { members[name] = value(of: item) }
      return record(members)
    }
  }

  mutating func parseJSON(_ text: String) throws(ScriptStop) -> ScriptValue {
    guard (try? Value(json: text)) != nil else {
      throw error(
        language == .python ? "JSONDecodeError" : "SyntaxError",
        language == .python
          ? "Expecting value: line 1 column 1 (char 0)" : "Unexpected end of JSON input")
    }
    var rest = ArraySlice(text.utf8)
    return value(of: OrderedJSON(valid: &rest))
  }

  // MARK: Elements and members

  mutating func items(of value: ScriptValue) throws(ScriptStop) -> [ScriptValue] {
    switch value {
    case .text(let text):
      try spend(parts: text.utf8.count)
      return text.map { .text(String($0)) }
    case .bytes(let text):
      try spend(parts: text.utf8.count)
      return text.utf8.map { .number(Int64($0)) }
    case .object(let id):
      let object = memory[id]
      if object.kind == "file" {
        return try items(of: try callMethod(value, "readlines", ScriptArguments()))
      }
      return object.kind == "list" ? object.items : object.fields.names.map { .text($0) }
    default:
      throw error(
        "TypeError",
        language == .python
          ? "'\(kind(of: value))' object is not iterable" : "\(text(value)) is not iterable")
    }
  }

  func keys(of value: ScriptValue) -> [ScriptValue] {
    guard let object = object(value) else { return [] }
    return object.kind == "list"
      ? object.items.indices.map { .text("\($0)") } : object.fields.names.map { .text($0) }
  }

  mutating func element(_ value: ScriptValue, _ key: ScriptValue) throws(ScriptStop) -> ScriptValue
  {
    if case .number(let number) = key {
      var items: [ScriptValue]?
      if case .text = value { items = try self.items(of: value) }
      if let object = object(value), object.kind == "list" { items = object.items }
      if let items {
        let index = number < 0 ? items.count + Int(clamping: number) : Int(clamping: number)
        if items.indices.contains(index) { return items[index] }
        if language == .python { throw error("IndexError", "list index out of range") }
        return .nothing
      }
    }
    if let object = object(value), let found = field(text(key), of: object) { return found }
    if case .library = value { return try member(value, text(key)) }
    guard language == .python else { return .nothing }
    throw error(
      "KeyError", inspect(key), object(value)?.isEnvironment == true ? .variable(text(key)) : nil)
  }

  /// Looks up a field. Header names are case-insensitive.
  func field(_ name: String, of object: ScriptObject) -> ScriptValue? {
    object.fields[object.kind == "headers" ? name.lowercased() : name]
  }

  mutating func slice(
    _ value: ScriptValue, _ start: ScriptValue, _ end: ScriptValue
  ) -> ScriptValue {
    let items: [ScriptValue]
    if case .text(let text) = value {
      items = text.map { .text(String($0)) }
    } else {
      items = object(value)?.items ?? []
    }
    func clampedIndex(_ value: ScriptValue, _ fallback: Int) -> Int {
      guard case .number(let number) = value else { return fallback }
      let index = Int(clamping: number)
      return min(items.count, max(0, index < 0 ? items.count + index : index))
    }
    let first = clampedIndex(start, 0)
    let last = clampedIndex(end, items.count)
    let part = first < last ? Array(items[first..<last]) : []
    if case .text = value { return .text(part.map { text($0) }.joined()) }
    return list(part)
  }

  mutating func member(_ value: ScriptValue, _ name: String) throws(ScriptStop) -> ScriptValue {
    switch value {
    case .library(let module): return try libraryMember(module, name)
    case .nothing:
      throw error(
        language == .python ? "AttributeError" : "TypeError",
        language == .python
          ? "'NoneType' object has no attribute '\(name)'"
          : "Cannot read properties of undefined (reading '\(name)')")
    case .text(let text) where name == "length": return .number(Int64(text.utf16.count))
    case .object(let id):
      let object = memory[id]
      if object.kind == "list", name == "length" { return .number(Int64(object.items.count)) }
      if let found = object.fields[name] { return found }
      if ["record", "scope", "headers"].contains(object.kind), language == .javaScript,
        !["hasOwnProperty", "toString"].contains(name)
      {
        return .nothing
      }
      return .method(value, name)
    default: return .method(value, name)
    }
  }
}
