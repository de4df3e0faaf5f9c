import GoTemplates
import Tree

/// How Helm parses files and runs one template from another.
extension TemplateEngine {
  private static let inlineName: String = "gotpl"

  func parse(_ text: String, name: String) throws(TemplateFailure) -> Definition {
    try spend(text.utf8.count * 4)
    do throws(GoTemplateError) {
      return add(try TemplateFile(parsing: text, name: name, functions: ChartFunctions.allNames))
    } catch {
      if error.kind == .tooDeep {
        throw .notSimulated("blocks nested more than 100 levels deep")
      }
      if name == Self.inlineName { throw .function(error.description) }
      trace?.fail(.syntax(error, file: name))
      // Helm keeps only what follows the last colon.
      let ending: Substring = error.problem.split(separator: ": ").last ?? ""
      throw .function("parse error at (\(name):\(error.line)): \(ending)")
    }
  }

  func include(_ name: String, _ dot: TemplateValue) throws(TemplateFailure) -> String {
    guard let definition: Definition = definitions[name] else {
      let text: String =
        "template: no template \(goQuoted(name)) associated with template \"\(Self.inlineName)\""
      throw .execution(text, trace: text)
    }
    defer { endCall() }
    guard beginCall(name, dot) < Self.endlessRepeats else {
      throw .function(
        "rendering template has a nested reference name: \(name): unable to execute template")
    }
    return try run(definition, dot)
  }

  /// Runs `tpl`. Templates that the text defines last only for this call.
  func runInline(_ text: String, _ dot: TemplateValue) throws(TemplateFailure) -> String {
    let outer: [String: Definition] = definitions
    defer { definitions = outer }
    do throws(TemplateFailure) {
      return try run(parse(text, name: Self.inlineName), dot).withoutNoValue
    } catch {
      switch error {
      case .function(let cause):
        throw .function("cannot parse template \(goQuoted(text)): \(cause)")
      case .execution(let cause, _):
        throw .function("error during tpl function execution for \(goQuoted(text)): \(cause)")
      default: throw error
      }
    }
  }
}

extension TemplateFailure {
  var chartFailure: ChartFailure {
    switch self {
    case .execution(_, let trace?): .helm(trace.trimmed)
    case .notSimulated(let feature): .notSimulated(feature)
    default: .helm(text)
    }
  }
}

extension String {
  /// The text without `<no value>`, which Go prints for a missing value and Helm removes.
  var withoutNoValue: String {
    let parts: [String] = components("<")
    return parts[0]
      + parts.dropFirst().map { part in
        part.utf8.starts(with: "no value>".utf8)
          ? String(Substring(part.utf8.dropFirst(9))) : "<" + part
      }.joined()
  }
}
