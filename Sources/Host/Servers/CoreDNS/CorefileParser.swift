import Tree

/// An error that keeps CoreDNS from loading a Corefile.
struct CorefileError: Error {
  let text: String
}

/// A line of a Corefile, with the lines of its block.
struct CorefileDirective: Sendable {
  let name: String
  var arguments: [String] = []
  /// `FILE:LINE`.
  let position: String
  var block: [CorefileDirective] = []

  /// An error in the plugin's setup, at this line.
  func error(_ plugin: String, _ text: String) -> CorefileError {
    CorefileError(text: "plugin/\(plugin): \(position) - Error during parsing: \(text)")
  }

  func argumentError(_ plugin: String) -> CorefileError {
    error(
      plugin, "Wrong argument count or unexpected line ending after '\(arguments.last ?? name)'")
  }
}

/// Splits a Corefile into server blocks (coredns/caddy, caddyfile/parse.go).
struct CorefileParser {
  private struct Token {
    let text: String
    let line: Int
  }

  private let path: String
  private var tokens: ArraySlice<Token> = []
  private var last = Token(text: "", line: 1)

  init(_ text: String, path: String) {
    self.path = path
    var word = ""
    var line = 1
    var isQuoted = false
    var isComment = false
    var isEscaped = false
    for scalar in (text.withoutByteOrderMark + "\n").unicodeScalars {
      if isQuoted {
        if scalar == "\"", !isEscaped {
          isQuoted = false
        } else {
          word.unicodeScalars.append(scalar)
        }
        isEscaped = scalar == "\\" && !isEscaped
      } else if scalar.properties.isWhitespace {
        if !word.isEmpty { tokens.append(Token(text: word, line: line)) }
        word = ""
        if scalar == "\n" {
          line += 1
          isComment = false
        }
      } else if scalar == "#" || isComment {
        isComment = true
      } else if scalar == "\"", word.isEmpty {
        isQuoted = true
      } else {
        word.unicodeScalars.append(scalar)
      }
    }
  }

  /// Each server block, as a directive whose name and arguments are the block's addresses.
  mutating func serverBlocks() throws(CorefileError) -> [CorefileDirective] {
    var blocks: [CorefileDirective] = []
    while let first = next() {
      var server = CorefileDirective(name: first.text, position: position)
      while let token = tokens.first, token.text != "{",
        token.line == last.line || last.text.hasSuffix(",")
      {
        server.arguments.append(next()?.text ?? "")
      }
      if server.name == "import" {
        blocks.append(server)
        continue
      }
      let hasBraces = tokens.first?.text == "{"
      if hasBraces { _ = next() }
      while let token = next(), token.text != "}" {
        guard CorefileLimitations.isPlugin(token.text) else {
          throw error("Unknown directive '\(token.text)'")
        }
        server.block.append(try directive(token))
      }
      if hasBraces, !isClosed {
        throw CorefileError(
          text: "\(position) - Syntax error: Unexpected token '\(last.text)', expecting '}'")
      }
      blocks.append(server)
    }
    return blocks
  }

  /// False once the parser has read past the last token.
  private var isClosed: Bool = true
  private var position: String { "\(path):\(last.line)" }

  private mutating func next() -> Token? {
    guard let token = tokens.popFirst() else {
      isClosed = false
      return nil
    }
    last = token
    return token
  }

  private func error(_ text: String) -> CorefileError {
    CorefileError(text: "\(position) - Error during parsing: \(text)")
  }

  /// Reads a plugin's line and its block. Nested blocks are flattened, since no plugin here has any.
  private mutating func directive(_ first: Token) throws(CorefileError) -> CorefileDirective {
    var directive = CorefileDirective(name: first.text, position: position)
    var depth = 0
    while depth > 0 || tokens.first?.line == last.line {
      let previous = last
      guard let token = next() else { throw error("Unexpected EOF") }
      if token.text == "{" {
        depth += 1
      } else if token.text == "}" {
        guard depth > 0 else { throw error("Unexpected '}' because no matching opening brace") }
        depth -= 1
      } else if depth == 0 {
        directive.arguments.append(token.text)
      } else if token.line != previous.line || directive.block.isEmpty {
        directive.block.append(CorefileDirective(name: token.text, position: position))
      } else {
        directive.block[directive.block.count - 1].arguments.append(token.text)
      }
    }
    return directive
  }
}
