import Tree

/// An error of Go's text/template, with the template's name and the position in it.
public struct GoTemplateError: Error, Hashable, Sendable, CustomStringConvertible {
  public var description: String

  init(_ description: String) { self.description = description }
}

/// A template of `kubectl -o go-template=`, after Go's text/template with kubectl's function
/// `base64decode`.
public struct GoTemplate: Hashable, Sendable {
  package let name: String
  package let text: String
  package let nodes: [GoTemplateNode]
  /// The templates named by `define` and `block`.
  package let definitions: [GoTemplateDefinition]

  /// - Parameter name: what messages call the template; kubectl's is `output`.
  /// - Parameter isDocker: whether it has the functions of docker's templates too, such as `json`.
  public init(
    parsing text: String, name: String = "output", isDocker: Bool = false
  ) throws(GoTemplateError) {
    var parser = GoTemplateParser(text, name: name)
    if isDocker { parser.functions.formUnion(GoTemplateFunctions.docker) }
    try self.init(text, &parser)
  }

  /// Parses a template for a caller that runs the nodes itself, with its own functions.
  package init(parsing text: String, name: String, functions: Set<String>) throws(GoTemplateError) {
    var parser = GoTemplateParser(text, name: name)
    parser.functions = functions
    parser.checksAssignments = false
    try self.init(text, &parser)
  }

  private init(_ text: String, _ parser: inout GoTemplateParser) throws(GoTemplateError) {
    name = parser.name
    self.text = text
    nodes = try parser.template()
    definitions = parser.definitions
  }

  /// The template's output for a document.
  /// - Parameter allowingMissingKeys: whether a member that is not there is `<no value>`; else it is
  ///   an error.
  /// - Parameter printer: the text of a value that Go does not hold as JSON maps and lists, by its path
  ///   in the document; nil for the default. An element of a list or map has the path component `*`.
  public func output(
    for document: Value, allowingMissingKeys: Bool = true,
    printer: @escaping (_ value: Value, _ path: [String]) -> String? = { _, _ in nil }
  ) throws(GoTemplateError) -> String {
    var execution = GoTemplateExecution(
      self, allowsMissingKeys: allowingMissingKeys, printer: printer)
    try execution.run(document)
    return execution.output
  }
}

package struct GoTemplateDefinition: Hashable, Sendable {
  package var name: String
  package var nodes: [GoTemplateNode]
  package var lastLine: Int
}

/// A part of a template, and where it begins: in bytes from the template's beginning.
package indirect enum GoTemplateNode: Hashable, Sendable {
  case text(String)
  case action(GoTemplatePipe)
  case condition(GoTemplatePipe, isWith: Bool, then: [GoTemplateNode], otherwise: [GoTemplateNode])
  case range(GoTemplatePipe, body: [GoTemplateNode], otherwise: [GoTemplateNode])
  case template(name: String, GoTemplatePipe?, position: Int)
  case `break`
  case `continue`
}

package struct GoTemplatePipe: Hashable, Sendable {
  package var position: Int
  package var variables: [String] = []
  /// True when the pipeline assigns to existing variables (`=`, not `:=`).
  package var isAssignment = false
  package var commands: [GoTemplateCommand] = []

  package var source: String {
    let sign = isAssignment ? " = " : " := "
    return (variables.isEmpty ? "" : variables.joined(separator: ", ") + sign)
      + commands.map(\.source).joined(separator: " | ")
  }
}

package struct GoTemplateCommand: Hashable, Sendable {
  package var position: Int
  package var arguments: [GoTemplateOperand] = []

  package var source: String { arguments.map(\.source).joined(separator: " ") }
}

package struct GoTemplateOperand: Hashable, Sendable {
  package indirect enum Kind: Hashable, Sendable {
    case dot
    case null
    case bool(Bool)
    case number(Value)
    case string(String, literal: String)
    case field([String])
    /// `$x.a.b`: the name first.
    case variable([String])
    case function(String)
    case pipe(GoTemplatePipe)
    case chain(GoTemplateOperand, [String])
  }

  package var position: Int
  package var kind: Kind
  /// A number as it was written.
  package var numberText = ""

  /// As the node's `String()`.
  package var source: String {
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
