import Cluster
import Manifest
import Sites
import Tree

/// Lets built-in worlds share manifests and image lists.
///
/// A list item `include: SOURCE` expands to the documents or list items of SOURCE, which is a path
/// in `Data`, a URL of the simulated internet or a name in `text(of:)`. An optional mapping `with`
/// gives a value for each `${variable}`.
enum WorldIncludes {
  static func expand(_ value: Value) -> Value {
    switch value {
    case .array(let list): .array(list.flatMap(expand(item:)))
    case .object(let fields): .object(Fields(fields.map { ($0.key, expand($0.value)) }))
    default: value
    }
  }

  static func items(of source: String, variables: Fields = Fields()) -> [Value] {
    guard let template = text(of: source) else { preconditionFailure("\(source) is missing") }
    do {
      return try StrictYAML.documents(substitute(variables, in: template)).flatMap {
        document -> [Value] in
        document.value.array?.flatMap(expand(item:)) ?? [document.value]
      }
    } catch {
      preconditionFailure("\(source): \(error)")
    }
  }

  private static func expand(item: Value) -> [Value] {
    guard let source = item["include"]?.string else { return [expand(item)] }
    return items(of: source, variables: item["with"]?.object ?? Fields())
  }

  private static func text(of source: String) -> String? {
    switch source {
    case "preloaded-images": Value.array(ImageRegistry.preloaded.map(Value.string)).yaml()
    case "canal": Sites.canal()
    case "flannel": Sites.flannel()
    case "local-path-storage": Sites.localPathStorage(isDefault: true)
    case "metrics-server": Sites.metricsServer()
    case "metrics-server-insecure-tls": Sites.metricsServer(arguments: ["--kubelet-insecure-tls"])
    default: EmbeddedFiles.text(source) ?? Sites.resource(source)
    }
  }

  /// Scans bytes, because this runs at startup and `String.replacing` is slow on long texts.
  private static func substitute(_ variables: Fields, in template: String) -> String {
    var result: String = ""
    var rest: Substring.UTF8View = template[...].utf8
    while let dollar = rest.firstIndex(of: UInt8(ascii: "$")) {
      result += Substring(rest[..<dollar])
      rest = rest[dollar...]
      let name: String? = variables.names.first { rest.starts(with: "${\($0)}".utf8) }
      if let name, let value = variables[name]?.string {
        result += value
        rest = rest.dropFirst("${\(name)}".utf8.count)
      } else {
        result += "$"
        rest = rest.dropFirst()
      }
    }
    return result + Substring(rest)
  }
}
