import Simulation
import Tree

extension Sprig {
  static let strings: [Function] = [
    Function("hello", []) { _, _ in "Hello!" },
    .text("trim") { $0.trimming(where: \.isSpace) },
    trimAll, trimAll.named("trimall"),
    Function("trimPrefix", [.string, .string]) { call, _ in
      let prefix: [UInt8] = call.bytes(0)
      let text: [UInt8] = call.bytes(1)
      return text.starts(with: prefix) ? string(text.dropFirst(prefix.count)) : call[1]
    },
    Function("trimSuffix", [.string, .string]) { call, _ in
      let suffix: [UInt8] = call.bytes(0)
      let text: [UInt8] = call.bytes(1)
      return text.reversed().starts(with: suffix.reversed())
        ? string(text.dropLast(suffix.count)) : call[1]
    },
    Function("hasPrefix", [.string, .string]) { call, _ in
      .bool(call.bytes(1).starts(with: call.bytes(0)))
    },
    Function("hasSuffix", [.string, .string]) { call, _ in
      .bool(call.bytes(1).reversed().starts(with: call.bytes(0).reversed()))
    },
    Function("contains", [.string, .string]) { call, _ in
      let part: String = call.string(0)
      return .bool(part.isEmpty || call.string(1).pieces(separatedBy: part, limit: 2).count == 2)
    },
    Function("trunc", [.int, .string]) { call, _ in
      let count: Int = call.int(0)
      let text: [UInt8] = call.bytes(1)
      return string(count < 0 ? text.suffix(0 -| count) : text.prefix(count))
    },
    Function("abbrev", [.int, .string]) { call, _ in
      let width: Int = call.int(0)
      let text: [UInt8] = call.bytes(1)
      return width < 4 || text.count <= width ? call[1] : abbreviated(text[...], width)
    },
    Function("abbrevboth", [.int, .int, .string], body: abbreviateBoth),
    Function("substr", [.int, .int, .string], body: substring),
    Function("repeat", [.int, .string]) { (call, context) throws(Failure) in
      .string(try repeated(call.string(1), call.int(0), &context))
    },
    Function("replace", [.string, .string, .string]) { (call, context) throws(Failure) in
      let pieces: [String] = call.string(2).pieces(separatedBy: call.string(0))
      let all: [String] = call.string(0).isEmpty ? [""] + pieces + [""] : pieces
      return .string(try joined(all, call.string(1), &context))
    },
    Function("quote", [], rest: .any) { call, _ in
      .string(Value.array(call.values).texts.map(goQuoted).joined(separator: " "))
    },
    Function("squote", [], rest: .any) { call, _ in
      .string(Value.array(call.values).texts.map { "'\($0)'" }.joined(separator: " "))
    },
    Function("cat", [], rest: .any) { call, _ in
      .string(Value.array(call.values).texts.joined(separator: " "))
    },
    Function("indent", [.int, .string]) { (call, context) throws(Failure) in
      .string(try indented(call, &context))
    },
    Function("nindent", [.int, .string]) { (call, context) throws(Failure) in
      .string("\n" + (try indented(call, &context)))
    },
    Function("plural", [.string, .string, .int]) { call, _ in call[call.int(2) == 1 ? 0 : 1] },
    Function("splitList", [.string, .string]) { call, _ in
      Value(strings: call.string(1).pieces(separatedBy: call.string(0)))
    },
    Function("split", [.string, .string]) { call, _ in
      numbered(call.string(1).pieces(separatedBy: call.string(0)))
    },
    Function("splitn", [.string, .int, .string]) { call, _ in
      numbered(call.string(2).pieces(separatedBy: call.string(0), limit: call.int(1)))
    },
    Function("join", [.string, .any]) { (call, context) throws(Failure) in
      .string(try joined(call[1].texts, call.string(0), &context))
    },
    Function("sortAlpha", [.any]) { call, _ in
      Value(strings: call[0].array == nil ? [call[0].text] : call[0].texts.sortedByBytes())
    },
    Function("toString", [.any]) { call, _ in .string(call[0].text) },
    Function("toStrings", [.any]) { call, _ in Value(strings: call[0].texts) },
  ]

  private static let trimAll = Function("trimAll", [.string, .string]) { call, _ in
    let cutset: Set<Unicode.Scalar> = Set(call.string(0).unicodeScalars)
    return .string(call.string(1).trimming { cutset.contains($0) })
  }

  static func string(_ bytes: ArraySlice<UInt8>) -> Value {
    .string(Array(bytes).text)
  }

  static func joined(
    _ pieces: [String], _ separator: String, _ context: inout Context
  ) throws(Failure) -> String {
    try context.spend(max(0, pieces.count - 1) *| separator.utf8.count)
    return pieces.joined(separator: separator)
  }

  private static func repeated(
    _ text: String, _ count: Int, _ context: inout Context
  ) throws(Failure) -> String {
    guard count >= 0 else { throw .failed("strings: negative Repeat count") }
    try context.spend(count *| text.utf8.count)
    return text.isEmpty ? "" : String(repeating: text, count: count)
  }

  private static func indented(
    _ call: Arguments, _ context: inout Context
  ) throws(Failure) -> String {
    let padding: String = try repeated(" ", call.int(0), &context)
    return padding
      + (try joined(call.string(1).pieces(separatedBy: "\n"), "\n" + padding, &context))
  }

  private static func numbered(_ pieces: [String]) -> Value {
    let members: [(String, Value)] = pieces.enumerated().map { ("_\($0)", .string($1)) }
    return .object(Fields(members.sorted { $0.0.precedes($1.0) }))
  }

  private static func substring(_ call: Arguments, _: inout Context) throws(Failure) -> Value {
    let start: Int = call.int(0)
    let end: Int = call.int(1)
    let text: [UInt8] = call.bytes(2)
    let prefix: String = "runtime error: slice bounds out of range "
    if start < 0 {
      guard end >= 0 else { throw .failed(prefix + "[:\(end)]") }
      guard end <= text.count else { throw .failed(prefix + "[:\(end)] with length \(text.count)") }
      return string(text[..<end])
    }
    let limit: Int = end < 0 ? text.count : min(end, text.count)
    guard start <= limit else { throw .failed(prefix + "[\(start):\(limit)]") }
    return string(text[start..<limit])
  }

  private static func abbreviated(_ text: ArraySlice<UInt8>, _ width: Int) -> Value {
    string(text.prefix(width - 3) + "...".utf8)
  }

  private static func abbreviateBoth(_ call: Arguments, _: inout Context) -> Value {
    let width: Int = call.int(1)
    let text: [UInt8] = call.bytes(2)
    if width < 4 || (call.int(0) > 0 && width < 7) || text.count <= width { return call[2] }
    let offset: Int = min(call.int(0), text.count - (width - 3))
    if offset <= 4 { return abbreviated(text[...], width) }
    let isCut: Bool = offset + width - 3 < text.count
    let rest: Value = isCut ? abbreviated(text[offset...], width - 3) : string(text[offset...])
    return .string("..." + rest.text)
  }
}
