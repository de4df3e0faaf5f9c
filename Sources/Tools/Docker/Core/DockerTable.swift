import Cluster
import Flags
import GoTemplates
import Tree

/// One row of a listing. The names are the fields of `--format` templates, as in `{{.Names}}`.
typealias DockerRow = [(name: String, value: String)]

/// Prints a listing according to `--format`: the default table, a `table` template, JSON, or a
/// template for each row.
struct DockerTable {
  /// The field names of the default table's columns.
  let columns: [String]
  /// The headings by field name. In the default table, a missing one is the name in uppercase.
  let headings: KeyValuePairs<String, String>

  /// - Parameter minimum: The minimum column width.
  func print(
    _ rows: [DockerRow], format: String, _ docker: inout DockerClient, minimum: Int = 10
  ) throws(Halt) {
    func laidOut(_ text: String) -> String {
      TabWriter.text(text, minimum: minimum, padding: 3)
    }
    switch format {
    case "", "table":
      var text = columns.map(heading).joined(separator: "\t") + "\n"
      for row in rows {
        text +=
          columns.map { name in row.first { $0.name == name }?.value ?? "" }
          .joined(separator: "\t") + "\n"
      }
      docker.system.print(laidOut(text), terminator: "")
    case "json":
      for row in rows {
        let sorted = row.sorted { $0.name.precedes($1.name) }
        docker.system.print(
          Value.object(Fields(sorted.map { ($0.name, .string($0.value)) })).json(escapingHTML: true)
        )
      }
    default:
      let isTable = format.hasPrefix("table ")
      var source = isTable ? String(format.dropFirst(6)) : format
      // `.Label "KEY"` is a method call in Go. Rewrite each use as a field, `.Label0`, `.Label1`
      // and so on, and add those fields to the rows.
      let keys = source.split(separator: ".Label \"", omittingEmptySubsequences: false).dropFirst()
        .map { String($0.prefix { $0 != "\"" }) }
      for (index, key) in keys.enumerated() {
        source.replace(".Label \"\(key)\"", with: ".Label\(index)")
      }
      let rows = rows.map { row in
        let labels = (row.first { $0.name == "Labels" }?.value ?? "").split(separator: ",")
          .map { RunFlags.splitAssignment(String($0)) }
        return row
          + keys.enumerated().map { index, key in
            (name: "Label\(index)", value: labels.first { $0.0 == key }?.1 ?? "")
          }
      }
      let template = try Self.template(
        source.replacing("\\t", with: "\t").replacing("\\n", with: "\n"))
      var text = ""
      if isTable {
        var names = Value.object(Fields(headings.map { ($0.key, .string($0.value)) }))
        for (index, key) in keys.enumerated() {
          names["Label\(index)"] = .string(String(key.split(separator: ".").last ?? ""))
        }
        text = try Self.output(template, names) + "\n"
      }
      for row in rows {
        text +=
          try Self.output(template, .object(Fields(row.map { ($0.name, .string($0.value)) })))
          + "\n"
      }
      docker.system.print(isTable ? laidOut(text) : text, terminator: "")
    }
  }

  /// Prints only the IDs, for `--quiet`.
  static func printIDs(_ rows: [DockerRow], _ docker: inout DockerClient) {
    for row in rows { docker.system.print(row.first { $0.name == "ID" }?.value ?? "") }
  }

  private func heading(_ name: String) -> String {
    headings.first { $0.key == name }?.value ?? name.uppercased()
  }

  static func template(_ text: String) throws(Halt) -> GoTemplate {
    do throws(GoTemplateError) {
      return try GoTemplate(parsing: text, functions: DockerFunctions())
    } catch {
      throw .exit(64, "template parsing error: \(error.description)")
    }
  }

  static func output(_ template: GoTemplate, _ value: Value) throws(Halt) -> String {
    do throws(GoTemplateError) {
      return try template.output(for: value, allowingMissingKeys: false)
    } catch { throw .failure("template parsing error: \(error.description)") }
  }
}

extension FlagSpec {
  static let format = FlagSpec("format")
  static let quiet = FlagSpec("quiet", "q", .bool)
  static let noTrunc = FlagSpec("no-trunc", nil, .bool)
  static let filter = FlagSpec("filter", "f", .stringArray)
}
