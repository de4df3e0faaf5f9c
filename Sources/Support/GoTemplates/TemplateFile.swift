import Tree

/// The syntax tree of a template's text.
package struct TemplateFile: Sendable {
  let name: String
  let text: String
  let nodes: [GoTemplateNode]
  /// The templates named by `define` and `block`.
  let definitions: [GoTemplateDefinition]

  /// - Parameter functions: the names of the functions besides the builtins.
  package init(parsing text: String, name: String, functions: Set<String>) throws(GoTemplateError) {
    var parser = GoTemplateParser(text, name: name, functions: functions)
    self.name = name
    self.text = text
    nodes = try parser.template()
    definitions = parser.definitions
    var defined: Set<String> = []
    for definition in definitions where !definition.isEmpty {
      guard defined.insert(definition.name).inserted else {
        throw GoTemplateError(
          "multiple definition of template \(goQuoted(definition.name))", in: name,
          line: definition.lastLine, context: "template: "
        )
      }
    }
  }
}

struct GoTemplateDefinition: Sendable {
  var name: String
  var nodes: [GoTemplateNode]
  var lastLine: Int

  var isEmpty: Bool {
    nodes.allSatisfy {
      if case .text(let text, _) = $0 { text.allSatisfy(\.isWhitespace) } else { false }
    }
  }
}

/// A node of a template's syntax tree. Positions are byte offsets into the template.
indirect enum GoTemplateNode: Sendable {
  case text(String, position: Int)
  case action(GoTemplatePipe)
  case condition(GoTemplatePipe, isWith: Bool, then: [GoTemplateNode], otherwise: [GoTemplateNode])
  case range(GoTemplatePipe, body: [GoTemplateNode], otherwise: [GoTemplateNode])
  case template(name: String, GoTemplatePipe?, position: Int)
  case `break`
  case `continue`
}

struct GoTemplatePipe: Sendable {
  var position: Int
  var variables: [String] = []
  /// True when the pipeline assigns to existing variables (`=`, not `:=`).
  var isAssignment = false
  var commands: [GoTemplateCommand] = []

  var source: String {
    let sign = isAssignment ? " = " : " := "
    return (variables.isEmpty ? "" : variables.joined(separator: ", ") + sign)
      + commands.map(\.source).joined(separator: " | ")
  }
}

struct GoTemplateCommand: Sendable {
  var position: Int
  var arguments: [GoTemplateOperand] = []

  var source: String { arguments.map(\.source).joined(separator: " ") }
}

struct GoTemplateOperand: Sendable {
  indirect enum Kind: Sendable {
    case dot
    case null
    case bool(Bool)
    case number(Value)
    case string(String, literal: String)
    case field([String])
    /// A variable with its field chain, such as `$x.a.b`. The variable's name comes first.
    case variable([String])
    case function(String)
    case pipe(GoTemplatePipe)
    case chain(GoTemplateOperand, [String])
  }

  var position: Int
  var kind: Kind
  /// A number as it was written.
  var numberText = ""

  /// The source text, as Go's `Node.String()` returns it.
  var source: String {
    switch kind {
    case .dot: "."
    case .null: "nil"
    case .bool(let flag): flag ? "true" : "false"
    case .number: numberText
    case .string(_, let literal): literal
    case .field(let names): names.map { "." + $0 }.joined()
    case .variable(let names): names.joined(separator: ".")
    case .function(let name): name
    case .pipe(let pipe): "(\(pipe.source))"
    case .chain(let inner, let names): inner.source + names.map { "." + $0 }.joined()
    }
  }
}
