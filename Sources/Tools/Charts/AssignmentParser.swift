import GoTemplates
import Tree

/// Parses the argument of `--set` and its variants, such as `a.b[0]=1,c={x,y}`.
struct AssignmentParser {
  private static let maximumIndex: Int = 65_536
  private static let maximumLevel: Int = 30

  private let flag: ChartValues.Flag
  private var rest: ArraySlice<UInt8>
  private var addedElements: Int = 0

  init(_ text: String, flag: ChartValues.Flag) {
    self.flag = flag
    rest = Array(text.utf8)[...]
  }

  mutating func apply(to values: inout Fields) throws(ChartFailure) {
    while !rest.isEmpty { try member(of: &values, level: 0) }
  }

  /// Reads up to a stop character and consumes it. `stop` is nil if the input ended first.
  private mutating func read(until stops: String) -> (text: String, stop: Unicode.Scalar?) {
    var bytes: [UInt8] = []
    while let byte: UInt8 = rest.popFirst() {
      if stops.utf8.contains(byte) {
        return (String(decoding: bytes, as: UTF8.self), Unicode.Scalar(byte))
      }
      if byte != UInt8(ascii: "\\") || flag == .literal {
        bytes.append(byte)
      } else if let escaped: UInt8 = rest.popFirst() {
        bytes.append(escaped)
      }
    }
    return (String(decoding: bytes, as: UTF8.self), nil)
  }

  /// Parses one `KEY…=VALUE` assignment and stores it in `fields`.
  private mutating func member(of fields: inout Fields, level: Int) throws(ChartFailure) {
    let (key, stop): (String, Unicode.Scalar?) = read(until: flag == .literal ? "=[." : "=[,.")
    guard let stop else {
      if key.isEmpty { return }
      throw .helm("key \(goQuoted(key)) has no value")
    }
    if stop == "," { throw .helm("key \(goQuoted(key)) has no value (cannot end with ,)") }
    let value: Value = try updatedValue(fields[key], after: stop, level: level)
    if stop == ".", value == .emptyObject {
      if rest.isEmpty { return }
      throw .helm("key map \(goQuoted(key)) has no value")
    }
    if !key.isEmpty { fields[key] = value }
  }

  /// Parses what follows a key or an index, and returns the updated value. `stop` is the character
  /// after that key: `=`, `.` or `[`.
  private mutating func updatedValue(
    _ old: Value?, after stop: Unicode.Scalar, level: Int
  ) throws(ChartFailure) -> Value {
    if stop == "=" { return try value() }
    guard level < Self.maximumLevel else {
      throw .helm(
        "value name nested level is greater than maximum supported nested level of \(Self.maximumLevel)"
      )
    }
    func mismatch(_ type: String) -> ChartFailure {
      let found: String = old?.isNull == true ? "nil" : old?.goType ?? ""
      return .helm(
        "unable to parse key: interface conversion: interface {} is \(found), not \(type)")
    }
    if stop == "." {
      guard var inner: Fields = (old ?? .emptyObject).object else {
        throw mismatch(TemplateMap.GoType.plain.name)
      }
      try member(of: &inner, level: level + 1)
      return .object(inner)
    }
    let index: Int = try self.index()
    guard var items: [Value] = (old ?? .array([])).array else { throw mismatch(TemplateList.plain) }
    let (extra, next): (String, Unicode.Scalar?) = read(until: "[.=")
    guard extra.isEmpty else {
      throw .helm("unexpected data at end of array index: \(goQuoted(extra))")
    }
    guard let next else { return .array(items) }
    let added: Int = max(0, index + 1 - items.count)
    addedElements += added
    guard addedElements <= 2 * Self.maximumIndex else {
      throw .notSimulated("more than \(2 * Self.maximumIndex) list elements in \(flag.rawValue)")
    }
    items += Array(repeating: .null, count: added)
    let isReplaced: Bool = items[index].isNull || next == "." && items[index].object == nil
    items[index] = try updatedValue(isReplaced ? nil : items[index], after: next, level: level + 1)
    return .array(items)
  }

  private mutating func index() throws(ChartFailure) -> Int {
    let (text, stop): (String, Unicode.Scalar?) = read(until: "]")
    guard stop != nil else { throw .helm("error parsing index: EOF") }
    guard let index = Int(text) else {
      throw .helm("error parsing index: strconv.Atoi: parsing \(goQuoted(text)): invalid syntax")
    }
    guard index >= 0 else { throw .helm("negative \(index) index not allowed") }
    guard index <= Self.maximumIndex else {
      throw .helm(
        "index of \(index) is greater than maximum supported index of \(Self.maximumIndex)")
    }
    return index
  }

  private mutating func value() throws(ChartFailure) -> Value {
    if flag == .literal { return .string(read(until: "").text) }
    if flag == .json { return try json() }
    guard rest.first == UInt8(ascii: "{") else { return typed(read(until: ",").text) }
    rest.removeFirst()
    var items: [Value] = []
    while true {
      let (text, stop): (String, Unicode.Scalar?) = read(until: ",}")
      guard stop != nil else { throw .helm("list must terminate with '}'") }
      items.append(typed(text))
      if stop == "}" { break }
    }
    if rest.first == UInt8(ascii: ",") { rest.removeFirst() }
    return .array(items)
  }

  private mutating func json() throws(ChartFailure) -> Value {
    if skipSeparator() { return .null }
    var reader = JSONReader(Array(rest))
    guard let value: Value = try? reader.next() else { throw .helm("invalid JSON") }
    rest = rest.dropFirst(reader.offset)
    _ = skipSeparator()
    return value.withFloats
  }

  /// Skips spaces and one comma. Returns whether the value has ended.
  private mutating func skipSeparator() -> Bool {
    rest = rest.drop { " \t\r\n".utf8.contains($0) }
    guard rest.first == UInt8(ascii: ",") else { return rest.isEmpty }
    rest.removeFirst()
    return true
  }

  /// Infers the type of a scalar. Only `--set` does so; its variants keep the string.
  private func typed(_ text: String) -> Value {
    guard flag == .set else { return .string(text) }
    switch text.lowercased() {
    case "true": return true
    case "false": return false
    case "null": return .null
    case "0": return 0
    default: return (text.hasPrefix("0") ? nil : Int64(text)).map(Value.int) ?? .string(text)
    }
  }
}
