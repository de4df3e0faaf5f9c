import Patterns
import Tree

// The functions and operators of yq, where they differ from jq's.
extension JQInterpreter {
  /// Functions with the same name and meaning in jq.
  private static let shared: [Substring] =
    "all any contains del flatten from_entries has join length map map_values max min not reverse select sort sort_by split test to_entries tonumber tostring with_entries"
    .split(separator: " ")
  /// The jq name of each function that yq calls differently.
  private static let renamed: [String: String] = [
    "all_c": "all", "any_c": "any", "downcase": "ascii_downcase", "keys": "keys_unsorted",
    "sub": "gsub", "to_number": "tonumber", "to_string": "tostring", "upcase": "ascii_upcase",
  ]

  /// Evaluates a yq function. The name `.` is member access, as in `.key`.
  func callYQ(_ name: String, _ arguments: [JQNode], _ input: LocatedValue, _ emit: Receiver)
    throws(JQFailure)
  {
    switch (name, arguments.first, input.value) {
    case (".", .literal(let key)?, .array):
      guard let index = Int64(key.text) else {
        throw .message("cannot index array with '\(key.text)'")
      }
      try emit(Self.member(input, .number(Decimal(index))))
    case (".", .literal(let key)?, .object), (".", .literal(let key)?, .null):
      try emit(Self.member(input, key))
    case (".", _, _): break
    case ("has", .literal(.string)?, let value) where value.kind != "object":
      try emit(LocatedValue(value: .bool(false)))
    case ("map", _, .null): try emit(LocatedValue(value: .array([])))
    case ("env", .call(let variable, _)?, _), ("strenv", .call(let variable, _)?, _):
      // The parser prefixes function names with `yq`, including this variable's name.
      let text: String = variables[variable]?.text ?? ""
      if name == "env", text.isEmpty {
        throw .message("value for env variable '\(variable.dropFirst(2))' not provided in env()")
      }
      try emit(
        LocatedValue(
          value: (name == "env" ? try? Datum.documents(yaml: text).first : nil) ?? .string(text))
      )
    case ("sub", .comma(let pattern, let new)?, _): try call("gsub", [pattern, new], input, emit)
    case ("unique", nil, .array(let items)):
      try effort.spend(reading: input.value)
      var seen: Set<String> = []
      try emit(LocatedValue(value: .array(items.filter { seen.insert($0.text).inserted })))
    case _ where Self.shared.contains(name[...]) || Self.renamed[name] != nil:
      try call(Self.renamed[name] ?? name, arguments, input, emit)
    default: throw .syntax(name)
    }
  }

  static func resultYQ(of symbol: String, _ left: Datum, _ right: Datum) throws(JQFailure) -> Datum
  {
    switch (symbol, left, right) {
    case ("==", _, .string(let pattern)), ("!=", _, .string(let pattern)):
      // yq compares with a string as a glob, in which only `*` and `?` are special.
      let scalars = Array(pattern.unicodeScalars)
      return .bool(
        Glob(scalars, quoted: scalars.map { $0 != "*" && $0 != "?" }).matches(left.text)
          == (symbol == "=="))
    case ("==", .string(let text), .number), ("!=", .string(let text), .number),
      ("==", .string(let text), .bool), ("!=", .string(let text), .bool):
      return .bool((text == right.text) == (symbol == "=="))
    case ("+", .array(let items), _) where !["array", "null"].contains(right.kind):
      return .array(items + [right])
    case ("+", .string(let text), .number): return .string(text + right.text)
    default: return try result(of: symbol, left, right)
    }
  }
}
