// Primary expressions: names, literals, templates and bracketed expressions.
extension ScriptParser {
  mutating func primary() throws(ScriptProblem) -> ScriptExpression {
    let token = next
    skip()
    switch token.kind {
    case .number:
      return .value(Int64(token.text).map { .number($0) } ?? .decimal(token.text))
    case .text:
      var text = token.text
      while language == .python, next.kind == .text {
        text += next.text
        skip()
      }
      return .value(.text(text))
    case .template: return try template(token)
    case .name: return try named(token)
    case .sign:
      switch token.text {
      case "(":
        if language == .python, consume(")") { return .list([], isTuple: true) }
        let inner = try expression()
        if language == .python, isSign(",") {
          skip()
          return .list([ScriptArgument(value: inner)] + (try arguments(until: ")")), isTuple: true)
        }
        try expect(")")
        return inner
      case "[": return .list(try arguments(until: "]"))
      case "{": return try record()
      default: break
      }
    default: break
    }
    goBack()
    throw unexpectedToken()
  }

  private mutating func named(_ token: ScriptToken) throws(ScriptProblem) -> ScriptExpression {
    switch token.text {
    case "true", "True": return .value(.flag(true))
    case "false", "False": return .value(.flag(false))
    case "null", "undefined", "None": return .value(.nothing)
    case "function" where language == .javaScript: return .function(try function())
    case "async" where language == .javaScript && isWord("function"):
      skip()
      return .function(try function())
    case "class": throw unsupported("classes")
    default: return .name(token.text)
    }
  }

  private mutating func template(_ token: ScriptToken) throws(ScriptProblem) -> ScriptExpression {
    var parts: [ScriptExpression] = []
    for (index, part) in token.parts.enumerated() {
      if index % 2 == 0 {
        if !part.isEmpty { parts.append(.value(.text(part))) }
        continue
      }
      parts.append(try expression(in: part, line: token.line))
    }
    return .template(parts)
  }

  private mutating func record() throws(ScriptProblem) -> ScriptExpression {
    var members: [(key: ScriptExpression?, value: ScriptExpression)] = []
    while !consume("}") {
      if consume("...") || language == .python && consume("**") {
        members.append((nil, try expression()))
      } else if language == .python {
        let key = try expression()
        try expect(":")
        members.append((key, try expression()))
      } else {
        let token = next
        if consume("[") {
          let key = try expression()
          try expect("]")
          try expect(":")
          members.append((key, try expression()))
        } else {
          guard [.name, .text, .number].contains(token.kind) else { throw unexpectedToken() }
          skip()
          let key = ScriptExpression.value(.text(token.text))
          if consume(":") {
            members.append((key, try expression()))
          } else if isSign("(") {
            members.append((key, .function(try function(named: token.text))))
          } else {
            members.append((key, .name(token.text)))
          }
        }
      }
      if !isSign("}") { try expect(",") }
    }
    return .record(members)
  }
}
