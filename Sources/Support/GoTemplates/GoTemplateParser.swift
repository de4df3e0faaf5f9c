import Tree

/// Parses templates with the grammar and error messages of text/template/parse.
struct GoTemplateParser {
  let tokens: [GoTemplateToken]
  let name: String
  let text: String
  /// The index of the next token.
  var next = 0
  var variables = ["$"]
  var rangeDepth = 0
  /// The line on which the current action starts; 0 outside an action.
  var actionLine = 0
  var depth = 0
  var definitions: [GoTemplateDefinition] = []
  /// The functions besides the builtins.
  let functions: Set<String>

  static let maximumDepth = 100

  /// How a list of nodes ended.
  enum Ending { case end, otherwise }

  init(_ text: String, name: String, functions: Set<String>) {
    tokens = GoTemplateLexer.tokens(of: text)
    self.name = name
    self.text = text
    self.functions = functions
  }

  mutating func template() throws(GoTemplateError) -> [GoTemplateNode] {
    var nodes: [GoTemplateNode] = []
    while peek.kind != .end {
      if peek.kind == .leftDelimiter, isKeyword("define", after: 1) {
        take()
        takeNonSpace()
        try definition()
        continue
      }
      let (node, ending) = try textOrAction()
      if let ending {
        throw error("unexpected {{\(ending == .end ? "end" : "else")}}", .unopenedBlock)
      }
      if let node { nodes.append(node) }
    }
    return nodes
  }

  func isKeyword(_ word: String, after count: Int) -> Bool {
    let token = tokens[(next + count)...].first { $0.kind != .space }
    return token?.kind == .keyword && token?.text == word
  }

  mutating func expectRightDelimiter(_ context: String) throws(GoTemplateError) {
    let token = takeNonSpace()
    guard token.kind == .rightDelimiter else { throw unexpected(token, context) }
  }

  var peek: GoTemplateToken { tokens[min(next, tokens.count - 1)] }

  var peekNonSpace: GoTemplateToken {
    mutating get {
      skipSpace()
      return peek
    }
  }

  mutating func skipSpace() { while peek.kind == .space { next += 1 } }

  /// Consumes a token. The last token, which is the end or an error, is returned repeatedly.
  @discardableResult
  mutating func take() -> GoTemplateToken {
    let token = peek
    next += 1
    if next > tokens.count { next = tokens.count }
    return token
  }

  @discardableResult
  mutating func takeNonSpace() -> GoTemplateToken {
    skipSpace()
    return take()
  }

  func unexpected(_ token: GoTemplateToken, _ context: String) -> GoTemplateError {
    guard token.kind == .error else {
      return error("unexpected \(token.description) in \(context)")
    }
    guard actionLine != 0, actionLine != token.line else { return error(token.text, token.mistake) }
    let place = " started at \(name):\(actionLine)"
    return error(
      token.text + (token.text.hasSuffix(" action") ? place : " in action" + place))
  }

  func error(_ message: String, _ kind: GoTemplateError.Kind = .other, at index: Int? = nil)
    -> GoTemplateError
  {
    let last: GoTemplateToken = tokens[min(max(next - 1, 0), tokens.count - 1)]
    var error = GoTemplateError(message, kind, in: name, line: last.line)
    let position: Int = index.map { tokens[$0].position } ?? last.position
    error.sourceLine = 1 + text.utf8.prefix(position).count { $0 == 0x0A }
    return error
  }
}
