import Cluster
import Flags
import Tree

/// The output format that `-o` and `--template` select.
package enum OutputFormat: Sendable {
  /// The default output: a table, or a line such as `pod/web created`. `-o wide` adds columns.
  case standard(wide: Bool)
  case yaml, kyaml, json, name
  case jsonPath(JSONPath, asJSON: Bool)
  case goTemplate(OutputTemplate)
  case customColumns([CustomColumn])

  package var isStandard: Bool { if case .standard = self { true } else { false } }
  package var isName: Bool { if case .name = self { true } else { false } }

  static let objectFormats = [
    "go-template", "go-template-file", "json", "jsonpath", "jsonpath-as-json", "jsonpath-file",
    "name", "template", "templatefile", "yaml",
  ]
  static let tableFormats = ["custom-columns", "custom-columns-file", "wide"]
}

extension KubectlSession {
  /// Parses `-o` and `--template`.
  /// - Parameter takesTables: Whether `wide` and custom columns are also accepted, as in `get`.
  package mutating func outputFormat(
    _ flags: ParsedFlags, takesTables: Bool = false
  ) throws(Halt) -> OutputFormat {
    var formatName = flags.string("output")
    var argument = flags.string("template")
    if formatName.isEmpty, !argument.isEmpty { formatName = "go-template" }
    if let equals = formatName.firstIndex(of: "="), equals != formatName.startIndex {
      argument = String(formatName[formatName.index(after: equals)...])
      formatName = String(formatName[..<equals])
    }
    let allowsMissing =
      !flags.isKnown("allow-missing-template-keys") || flags.bool("allow-missing-template-keys")
    switch formatName {
    case "": return .standard(wide: false)
    case "wide" where takesTables: return .standard(wide: true)
    case "yaml": return .yaml
    case "kyaml" where release.has(.kyaml): return .kyaml
    case "json": return .json
    case "name": return .name
    case "jsonpath", "jsonpath-as-json", "jsonpath-file":
      let text = try template(argument, formatName, isFile: formatName == "jsonpath-file")
      do throws(JSONPathError) {
        return .jsonPath(try JSONPath(parsing: text), asJSON: formatName == "jsonpath-as-json")
      } catch { throw fail("error parsing jsonpath \(text), \(error.description)") }
    case "go-template", "template", "go-template-file", "templatefile":
      let text = try template(argument, formatName, isFile: formatName.hasSuffix("file"))
      do throws(TemplateProblem) {
        return .goTemplate(try OutputTemplate(text, allowsMissingKeys: allowsMissing))
      } catch { throw fail("error parsing template \(text), \(error.message)") }
    case "custom-columns" where takesTables:
      if argument.isEmpty { throw emptyTemplate(formatName) }
      return .customColumns(try CustomColumn.parse(argument))
    case "custom-columns-file" where takesTables:
      return .customColumns(
        try CustomColumn.parseFile(try template(argument, formatName, isFile: true)))
    default:
      let allowed: [String] =
        OutputFormat.objectFormats + (takesTables ? OutputFormat.tableFormats : [])
        + (release.has(.kyaml) ? ["kyaml"] : [])
      throw fail(
        "unable to match a printer suitable for the output format \(goQuoted(flags.string("output"))), allowed formats are: \(allowed.sortedByBytes().joined(separator: ","))"
      )
    }
  }

  private mutating func template(
    _ argument: String, _ formatName: String, isFile: Bool
  ) throws(Halt) -> String {
    guard !argument.isEmpty else { throw emptyTemplate(formatName) }
    guard isFile else { return argument }
    do throws(Halt) { return try system.readFile(argument).replacingInvalidBytes } catch {
      guard case .exit = error else { throw error }
      let flag = formatName.hasPrefix("custom-columns") ? "template" : "--template"
      throw fail("error reading \(flag) \(argument), open \(argument): no such file or directory")
    }
  }

  private func emptyTemplate(_ formatName: String) -> Halt {
    fail(
      formatName.hasPrefix("custom-columns")
        ? "custom-columns format specified but no custom columns given"
        : "template format specified but no template given")
  }
}
