import Charts
import Cluster
import Flags
import Tree

/// The values that a command line supplies.
enum UserValues {
  /// Later sources win: `-f`, `--set-json`, `--set`, `--set-string`, `--set-file`, `--set-literal`.
  static func read(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt)
    -> Fields
  {
    var values = Fields()
    for path in flags.list("values") {
      let text: String = try file(path, input: input, &system)
      do throws(ChartFailure) {
        values = ChartValues.merged(values, with: try ChartValues.parse(text))
      } catch { throw error.prefixed("failed to parse \(path): ").halt(&system) }
    }
    var settings: [(ChartValues.Flag, String)] = flags.list("set-json").map { (.json, $0) }
    settings += flags.list("set").map { (.set, $0) }
    settings += flags.list("set-string").map { (.string, $0) }
    for pair in flags.list("set-file").flatMap({ $0.split(separator: ",") }) {
      do throws(Halt) {
        guard let sign = pair.firstIndex(of: "=") else {
          throw .helm("key \(goQuoted(String(pair))) has no value")
        }
        let text: String = try file(String(pair[sign...].dropFirst()), input: input, &system)
        // A backslash makes each character literal.
        settings.append((.string, pair[...sign] + text.unicodeScalars.map { "\\\($0)" }.joined()))
      } catch { throw error.wrapped("failed parsing --set-file data") }
    }
    settings += flags.list("set-literal").map { (.literal, $0) }
    do throws(ChartFailure) {
      for (flag, text) in settings { try ChartValues.apply(flag, text, to: &values) }
    } catch { throw error.halt(&system) }
    return values
  }

  private static func file(_ path: String, input: String, _ system: inout System) throws(Halt)
    -> String
  {
    if path == "-" { return input }
    if path.hasPrefix("http://") || path.hasPrefix("https://") {
      throw ChartFailure.notSimulated("helm --values URL").halt(&system)
    }
    switch try system.find(path) {
    case .text(let text): return text
    case .folder: throw .helm("read \(path): is a directory")
    case .missing(let reason): throw .helm("open \(path): \(reason.lowercased())")
    }
  }
}
