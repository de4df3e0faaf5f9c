import Messages
import Tree

/// Node lists, and the actions that contain them or refer to them: `if`, `with`, `range` and
/// `template`.
extension GoTemplateParser {
  mutating func definition() throws(GoTemplateError) {
    let token = takeNonSpace()
    guard token.kind == .string || token.kind == .rawString,
      let title = GoUnquoting.unquoted(token.text)
    else { throw unexpected(token, "define clause") }
    try expectRightDelimiter("define clause")
    let outer = variables
    variables = ["$"]
    let (nodes, ending) = try list()
    guard ending == .end else { throw error("unexpected {{else}} in define clause") }
    variables = outer
    definitions.append(
      GoTemplateDefinition(name: title, nodes: nodes, lastLine: tokens[next - 1].line))
  }

  /// Parses nodes up to `end` or `else`.
  mutating func list() throws(GoTemplateError) -> ([GoTemplateNode], Ending) {
    var nodes: [GoTemplateNode] = []
    let start: Int = max(next - 1, 0)
    while peekNonSpace.kind != .end {
      let (node, ending) = try textOrAction()
      if let ending { return (nodes, ending) }
      if let node { nodes.append(node) }
    }
    // Go reports the line on which the file ends.
    _ = takeNonSpace()
    throw error("unexpected EOF", .unclosedBlock, at: start)
  }

  mutating func textOrAction() throws(GoTemplateError) -> (GoTemplateNode?, Ending?) {
    let token = takeNonSpace()
    switch token.kind {
    case .text: return (.text(token.text, position: token.position), nil)
    case .leftDelimiter:
      actionLine = token.line
      defer { actionLine = 0 }
      return try action()
    default: throw unexpected(token, "input")
    }
  }

  mutating func action() throws(GoTemplateError) -> (GoTemplateNode?, Ending?) {
    let token = takeNonSpace()
    if token.kind == .keyword {
      switch token.text {
      case "if": return (try condition(isWith: false), nil)
      case "with": return (try condition(isWith: true), nil)
      case "range": return (try range(), nil)
      case "template": return (try invocation(), nil)
      case "block": return (try block(), nil)
      case "break", "continue": return (try loopControl(token.text), nil)
      case "end":
        try expectRightDelimiter("end")
        return (nil, .end)
      case "else":
        let following = peekNonSpace
        if following.kind == .keyword, following.text == "if" || following.text == "with" {
          return (nil, .otherwise)
        }
        try expectRightDelimiter("else")
        return (nil, .otherwise)
      default: break
      }
    }
    next -= 1
    return (.action(try pipeline("command", .rightDelimiter)), nil)
  }

  /// Parses the rest of `{{break}}` or `{{continue}}`.
  mutating func loopControl(_ word: String) throws(GoTemplateError) -> GoTemplateNode {
    let token = takeNonSpace()
    guard token.kind == .rightDelimiter else { throw unexpected(token, "{{\(word)}}") }
    guard rangeDepth > 0 else { throw error("{{\(word)}} outside {{range}}") }
    return word == "break" ? .break : .continue
  }

  mutating func condition(isWith: Bool) throws(GoTemplateError) -> GoTemplateNode {
    let word = isWith ? "with" : "if"
    let outer = variables
    defer { variables = outer }
    let pipe = try pipeline(word, .rightDelimiter)
    let (then, ending) = try nestedList()
    var otherwise: [GoTemplateNode] = []
    if ending == .otherwise {
      if peekNonSpace.kind == .keyword, peekNonSpace.text == word {
        takeNonSpace()
        try increaseDepth()
        otherwise = [try condition(isWith: isWith)]
        depth -= 1
      } else {
        otherwise = try elseList()
      }
    }
    return .condition(pipe, isWith: isWith, then: then, otherwise: otherwise)
  }

  mutating func range() throws(GoTemplateError) -> GoTemplateNode {
    let outer = variables
    defer { variables = outer }
    let pipe = try pipeline("range", .rightDelimiter)
    rangeDepth += 1
    let (body, ending) = try nestedList()
    rangeDepth -= 1
    let otherwise = ending == .otherwise ? try elseList() : []
    return .range(pipe, body: body, otherwise: otherwise)
  }

  /// Parses an `else` branch, which must finish with `end`.
  mutating func elseList() throws(GoTemplateError) -> [GoTemplateNode] {
    let token = peekNonSpace
    if token.kind == .keyword, token.text == "if" || token.text == "with" {
      throw unexpected(token, "else")
    }
    let (nodes, ending) = try nestedList()
    guard ending == .end else { throw error("expected end; found {{else}}") }
    return nodes
  }

  mutating func nestedList() throws(GoTemplateError) -> ([GoTemplateNode], Ending) {
    try increaseDepth()
    let result = try list()
    depth -= 1
    return result
  }

  mutating func increaseDepth() throws(GoTemplateError) {
    depth += 1
    guard depth <= Self.maximumDepth else {
      throw error(Limit.nesting(Self.maximumDepth).text.english, .tooDeep)
    }
  }

  mutating func invocation() throws(GoTemplateError) -> GoTemplateNode {
    let position = peekNonSpace.position
    let title = try templateName("template clause")
    guard peekNonSpace.kind != .rightDelimiter else {
      takeNonSpace()
      return .template(name: title, nil, position: position)
    }
    let pipe = try pipeline("template clause", .rightDelimiter)
    return .template(name: title, pipe, position: position)
  }

  mutating func block() throws(GoTemplateError) -> GoTemplateNode {
    let position = peekNonSpace.position
    let title = try templateName("block clause")
    let pipe = try pipeline("block clause", .rightDelimiter)
    let outer = variables
    variables = ["$"]
    let (nodes, ending) = try nestedList()
    guard ending == .end else { throw error("unexpected {{else}} in block clause") }
    variables = outer
    definitions.append(
      GoTemplateDefinition(name: title, nodes: nodes, lastLine: tokens[next - 1].line))
    return .template(name: title, pipe, position: position)
  }

  mutating func templateName(_ context: String) throws(GoTemplateError) -> String {
    let token = takeNonSpace()
    guard token.kind == .string || token.kind == .rawString,
      let title = GoUnquoting.unquoted(token.text)
    else { throw unexpected(token, context) }
    return title
  }
}
