import Tree

extension Sprig {
  static let patterns: [Function] =
    patternFunctions(isMust: false) + patternFunctions(isMust: true) + [
      .text("regexQuoteMeta") { text in
        let special: [Unicode.Scalar] = #"\.+*?()|[]{}^$"#.scalars
        return text.scalars.map { special.contains($0) ? "\\\($0)" : String($0) }.joined()
      }
    ]

  private static func patternFunctions(isMust: Bool) -> [Function] {
    let prefix: String = isMust ? "mustRegex" : "regex"
    @Sendable func compiled(_ call: Arguments) throws(Failure) -> GoRegex {
      do {
        return try GoRegex(call.string(0))
      } catch {
        guard !isMust, case .failed(let message) = error else { throw error }
        throw .failed("regexp: Compile(`\(call.string(0))`): \(message)")
      }
    }
    return [
      Function(prefix + "Match", [.string, .string]) { (call, context) throws(Failure) in
        do throws(Failure) {
          return .bool(try !found(compiled(call), call, limit: 1, &context).isEmpty)
        } catch {
          guard !isMust, case .failed = error else { throw error }
          return false
        }
      },
      Function(prefix + "Find", [.string, .string]) { (call, context) throws(Failure) in
        .string(try found(compiled(call), call, limit: 1, &context).first ?? "")
      },
      Function(prefix + "FindAll", [.string, .string, .int]) { (call, context) throws(Failure) in
        Value(strings: try found(compiled(call), call, limit: call.int(2), &context))
      },
      Function(prefix + "ReplaceAll", [.string, .string, .string]) {
        (call, context) throws(Failure) in
        try replaced(compiled(call), call, expands: true, &context)
      },
      Function(prefix + "ReplaceAllLiteral", [.string, .string, .string]) {
        (call, context) throws(Failure) in
        try replaced(compiled(call), call, expands: false, &context)
      },
      Function(prefix + "Split", [.string, .string, .int]) { (call, context) throws(Failure) in
        Value(strings: try split(compiled(call), call, &context))
      },
    ]
  }

  private static func found(
    _ regex: GoRegex, _ call: Arguments, limit: Int, _ context: inout Context
  ) throws(Failure) -> [String] {
    let text: [Unicode.Scalar] = call.string(1).scalars
    return try regex.matches(in: text, limit: limit, &context).map {
      String(scalars: text[$0[0]..<$0[1]])
    }
  }

  private static func replaced(
    _ regex: GoRegex, _ call: Arguments, expands: Bool, _ context: inout Context
  ) throws(Failure) -> Value {
    let text: [Unicode.Scalar] = call.string(1).scalars
    let template: String = call.string(2)
    var result: String = ""
    var start: Int = 0
    for match in try regex.matches(in: text, limit: -1, &context) {
      try context.spend(template.utf8.count)
      result += String(scalars: text[start..<match[0]])
      result += expands ? try regex.expanded(template, match, in: text, &context) : template
      start = match[1]
    }
    return .string(result + String(scalars: text[start...]))
  }

  private static func split(
    _ regex: GoRegex, _ call: Arguments, _ context: inout Context
  ) throws(Failure) -> [String] {
    let text: [Unicode.Scalar] = call.string(1).scalars
    let limit: Int = call.int(2)
    if limit == 0 { return [] }
    if text.isEmpty, !call.string(0).isEmpty { return [""] }
    var pieces: [String] = []
    var start: Int = 0
    var end: Int = 0
    for match in try regex.matches(in: text, limit: limit, &context) {
      if pieces.count + 1 == limit { break }
      end = match[0]
      if match[1] != 0 { pieces.append(String(scalars: text[start..<end])) }
      start = match[1]
    }
    return end == text.count ? pieces : pieces + [String(scalars: text[start...])]
  }
}
