import Charts
import Cluster
import Flags
import Messages
import Tree

/// The values that a command line supplies.
enum UserValues {
  /// Later sources win: `-f`, `--set-json`, `--set`, `--set-string`, `--set-file`, `--set-literal`.
  static func read(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt)
    -> (values: Fields, layers: [ValueLayer])
  {
    var values = Fields()
    var layers: [ValueLayer] = []
    for path in flags.list("values") {
      let text: String = try file(path, input: input, &system)
      do throws(ChartFailure) {
        var layer = ValueLayer(
          source: .command("-f -"), values: try ChartValues.parse(text), argument: "")
        if path != "-" {
          layer.source = .file(path, line: nil)
          layer.argument = "-f " + shellQuoted(path)
          layer.file = ChartFile(path: system.absolute(path), content: text)
        }
        layers.append(layer)
        values = ChartValues.merged(values, with: layer.values)
      } catch {
        system.explain(Helm.reason(forValues: text, named: path == "-" ? "STDIN" : path))
        throw error.prefixed("failed to parse \(path): ").halt(&system)
      }
    }
    var settings: [(ChartValues.Flag, String)] = flags.list("set-json").map { (.json, $0) }
    settings += flags.list("set").map { (.set, $0) }
    settings += flags.list("set-string").map { (.string, $0) }
    var fileArguments: [Int: String] = [:]
    for pair in flags.list("set-file").flatMap({ $0.split(separator: ",") }) {
      do throws(Halt) {
        guard let equals = pair.firstIndex(of: "=") else {
          throw .helm("key \(goQuoted(String(pair))) has no value")
        }
        let text: String = try file(String(pair[equals...].dropFirst()), input: input, &system)
        fileArguments[settings.count] = "--set-file " + shellQuoted(String(pair))
        // A backslash makes each character literal.
        settings.append((.string, pair[...equals] + text.unicodeScalars.map { "\\\($0)" }.joined()))
      } catch { throw error.wrapped("failed parsing --set-file data") }
    }
    settings += flags.list("set-literal").map { (.literal, $0) }
    for (index, (flag, text)) in settings.enumerated() {
      let argument: String = fileArguments[index] ?? flag.rawValue + " " + shellQuoted(text)
      let shown: String = argument.withoutCredentials
      var layer = ValueLayer(source: .command(shown), values: Fields(), argument: argument)
      do throws(ChartFailure) { try ChartValues.apply(flag, text, to: &values) } catch {
        if flag != .json, text.split(separator: ",").contains(where: { !$0.contains("=") }) {
          system.explain(
            Reason(
              .command, .invalid(.flag(flag.rawValue), value: text),
              Text(
                "Helm splits `\(argument)` at commas, and each part must be KEY=VALUE",
                "Helm 会按逗号拆分 `\(argument)`，每一段都必须是“键=值”"),
              fix: Text(
                "Write 'KEY=a\\,b' for a comma in a value, or 'KEY={a,b}' for a list",
                "值中的逗号写成 'KEY=a\\,b'，列表写成 'KEY={a,b}'")))
        }
        throw error.halt(&system)
      }
      try? ChartValues.apply(flag, text, to: &layer.values)
      layers.append(layer)
    }
    return (values, layers)
  }

  private static func file(_ path: String, input: String, _ system: inout System) throws(Halt)
    -> String
  {
    if path == "-" { return input }
    if path.hasPrefix("http://") || path.hasPrefix("https://") {
      if let text = system.ownPages[path] { return text }
      throw ChartFailure.notSimulated("helm --values URL").halt(&system)
    }
    switch try system.find(path) {
    case .bytes(let bytes): return bytes.text
    case .folder: throw .helm("read \(path): is a directory")
    case .missing(let reason): throw .helm("open \(path): \(reason.lowercased())")
    }
  }
}
