import Tree

/// An error of Go's text/template, with the template's name and the position in it.
package struct GoTemplateError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The kinds of syntax error that callers handle differently.
  package enum Kind: Hashable, Sendable {
    case other, tooDeep, unopenedBlock, hyphenInName, undefinedVariable
    case unclosedBlock
    case undefinedFunction(String)
  }

  package var description: String
  package private(set) var kind: Kind = .other
  /// The actual line of the mistake. Go's line number omits the lines of comments, and for an
  /// unclosed block it is the end of the file.
  package internal(set) var sourceLine: Int?
  /// The line of a syntax error, and its message without the position.
  package private(set) var line: Int = 0
  package private(set) var problem: String = ""

  init(_ description: String) { self.description = description }

  init(_ problem: String, _ kind: Kind = .other, in file: String, line: Int, context: String = "") {
    description = "template: \(file):\(line): \(context)\(problem)"
    self.problem = problem
    self.kind = kind
    self.line = line
  }
}

/// One template that formats JSON documents, as in `kubectl -o go-template` and `docker --format`.
package struct GoTemplate: Sendable {
  private let file: TemplateFile
  private let functions: any TemplateFunctions & Sendable

  package init(
    parsing text: String, functions: any TemplateFunctions & Sendable = NoFunctions()
  ) throws(GoTemplateError) {
    file = try TemplateFile(parsing: text, name: "output", functions: functions.names)
    self.functions = functions
  }

  /// - Parameter allowingMissingKeys: whether a missing key prints `<no value>` instead of failing.
  package func output(
    for document: Value, allowingMissingKeys: Bool = true, printer: TemplateEngine.Printer? = nil
  ) throws(GoTemplateError) -> String {
    let engine = TemplateEngine(
      functions: functions, missingKey: allowingMissingKeys ? .invalid : .error, isRecentGo: false,
      printer: printer)
    do throws(TemplateFailure) {
      return try engine.run(engine.add(file), TemplateValue(document))
    } catch {
      throw GoTemplateError(error.text)
    }
  }
}
