import Tree

/// An error of Go's text/template, with the template's name and the position in it.
package struct GoTemplateError: Error, Hashable, Sendable, CustomStringConvertible {
  package var description: String

  init(_ description: String) { self.description = description }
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
