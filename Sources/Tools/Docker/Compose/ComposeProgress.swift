import Cluster
import Resources
import Simulation
import Tree

/// Collects the final state of each resource, for the progress table that Compose shows on a
/// terminal.
struct ComposeProgress {
  private struct Row {
    let name: String
    var state: String
    let time: Milliseconds
  }

  private var rows: [Row] = []
  private var last: Instant?

  mutating func note(_ name: String, _ state: String, at now: Instant, since began: Instant) {
    let time = now - (last ?? began)
    last = now
    if let index = rows.firstIndex(where: { $0.name == name }) {
      rows[index].state = state
    } else {
      rows.append(Row(name: name, state: state, time: time))
    }
  }

  /// Returns the table for a terminal width, and resets it. Empty if nothing was recorded.
  mutating func take(columns: Int) -> String {
    defer { self = ComposeProgress() }
    guard !rows.isEmpty else { return "" }
    let width = rows.map { $0.name.count + 1 }.max() ?? 0
    let lines = rows.map { row in
      let padding = String(repeating: " ", count: width - row.name.count)
      let text = " ✔ \(row.name)\(padding) \(row.state)"
      let tenths = row.time.count / 100
      let time = "\(tenths / 10).\(tenths % 10)s "
      return text + String(repeating: " ", count: max(1, columns - text.count - time.count)) + time
    }
    return (["[+] Running \(rows.count)/\(rows.count)"] + lines).joined(separator: "\n")
  }
}

extension DockerClient {
  /// Reports a finished Compose step, such as `Container web-1` and `Started`. On a terminal, the
  /// step is held until `showProgress`.
  mutating func reportStep(_ resource: String, _ state: String) {
    guard system.context.isTerminal else { return system.printError(" \(resource)  \(state)") }
    progress.note(resource, state, at: system.now(), since: began)
  }

  /// Prints the steps that have finished since the last call.
  mutating func showProgress() {
    let text = progress.take(columns: system.context.columns)
    if !text.isEmpty { system.printError(text) }
  }
}

extension System {
  /// Prints a warning in the format of Compose's logger.
  mutating func printComposeWarning(_ text: String) {
    guard !context.isTerminal else { return printError("WARN[0000] \(text)") }
    let time = MicroTime(now()).tree.string?.prefix(19) ?? ""
    printError("time=\"\(time)Z\" level=warning msg=\(goQuoted(text))")
  }
}
