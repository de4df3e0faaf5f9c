import GoTemplates
import Tree

/// Reads and merges the values that users supply.
package enum ChartValues {
  /// Reads a values file. Later documents override earlier ones, and every number is a float64.
  package static func parse(_ yaml: String) throws(ChartFailure) -> Fields {
    var documents: [String] = [""]
    for line in yaml.withoutFinalNewline.components("\n") {
      if line.hasPrefix("---"), !documents[documents.count - 1].isEmpty {
        let rest: String = line.dropFirst(3).trimmed
        guard rest.isEmpty || rest.hasPrefix("#") else {
          throw .helm("error reading yaml document: invalid Yaml document separator: \(rest)")
        }
        documents.append("")
      } else {
        documents[documents.count - 1] += line + "\n"
      }
    }
    var values = Fields()
    for document in documents {
      do throws(ChartFailure) {
        let tree: Value = try Decoding.yaml(document).withFloats
        values = merged(values, with: try Decoding.object(tree, TemplateMap.GoType.plain.name))
      } catch {
        throw error.prefixed("cannot unmarshal yaml document: ")
      }
    }
    return values
  }

  /// Merges a later values file into earlier ones. A null stays, so that it can delete a default.
  package static func merged(_ base: Fields, with override: Fields) -> Fields {
    var result: Fields = base
    for (key, value) in override {
      if let inner: Fields = value.object, let old: Fields = base[key]?.object {
        result[key] = .object(merged(old, with: inner))
      } else {
        result[key] = value
      }
    }
    return result
  }

  /// New values over those of the last release, as for `--reuse-values`. A null deletes an old value.
  package static func coalesced(_ values: Fields, over old: Fields) -> Fields {
    var coalescing = Coalescing()
    return coalescing.tables(values, over: old, path: "", keepsNulls: false)
  }

  /// The YAML that Helm prints, with a final newline.
  package static func yaml(_ values: Fields) -> String { normalized(.object(values)).yaml() }

  /// Converts floats that are whole numbers to integers, as JSON writes them.
  package static func normalized(_ value: Value) -> Value {
    switch value {
    case .decimal(let text): Value(yamlDecimal: DecimalText(text.utf8)?.json ?? text)
    case .array(let items): .array(items.map(normalized))
    case .object(let fields): .object(Fields(fields.map { ($0.key, normalized($0.value)) }))
    default: value
    }
  }

  /// Helm applies values files, then `--set-json`, `--set`, `--set-string` and `--set-literal`.
  package enum Flag: String, Sendable {
    case set = "--set"
    case string = "--set-string"
    case json = "--set-json"
    case literal = "--set-literal"
  }

  /// Applies the argument of one flag.
  package static func apply(_ flag: Flag, _ text: String, to values: inout Fields)
    throws(ChartFailure)
  {
    if flag == .json, text.trimmed.hasPrefix("{") {
      guard let object: Fields = (try? Value(json: text))?.withFloats.object else {
        throw .helm("failed parsing --set-json data JSON: \(text)")
      }
      return values = merged(values, with: object)
    }
    var parser = AssignmentParser(text, flag: flag)
    do throws(ChartFailure) { try parser.apply(to: &values) } catch {
      if flag == .json, case .helm = error { throw .helm("failed parsing --set-json data \(text)") }
      throw error.prefixed("failed parsing \(flag.rawValue) data: ")
    }
  }
}
