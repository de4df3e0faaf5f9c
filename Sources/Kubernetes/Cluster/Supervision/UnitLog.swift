import Simulation

/// The systemd journal of all machines: the starts and exits of services, and the lines that they
/// print.
struct UnitLog: Sendable {
  enum Change: Hashable, Sendable {
    case started, stopped
    /// The service exited by itself, with this exit code.
    case ended(Int32)
  }

  struct Entry: Sendable {
    let host: String
    let unit: String
    let at: Instant
    let change: Change
  }

  /// A line of a service's log that cannot be derived from a Kubernetes Event or an `Entry`.
  struct Line: Sendable {
    let host: String
    let unit: String
    let at: Instant
    let text: String
    /// True if the line is printed verbatim, without the program's name and log header.
    let isVerbatim: Bool
  }

  private(set) var entries: [Entry] = []
  private(set) var lines: [Line] = []

  mutating func appendLine(
    _ text: String, unit: String, host: String, at: Instant, isWhole: Bool = false
  ) {
    lines.append(Line(host: host, unit: unit, at: at, text: text, isVerbatim: isWhole))
  }

  /// Records a change, unless the service is already in that state. Every service begins as
  /// started.
  mutating func note(_ entry: Entry) {
    let before = lastIndex(entry.unit, on: entry.host).map { entries[$0].change } ?? .started
    if before != entry.change { entries.append(entry) }
  }

  func lastIndex(_ unit: String, on host: String) -> Int? {
    entries.lastIndex { $0.unit == unit && $0.host == host }
  }
}

extension UnitLog.Change {
  /// systemd's result for a service's exit; nil for a start or a stop.
  var result: String? {
    guard case .ended(let status) = self else { return nil }
    switch status {
    case 0: return "success"
    case 137: return "signal"
    default: return "exit-code"
    }
  }

  /// systemd's lines about the change.
  func lines(_ unit: MachineUnit) -> [String] {
    let service = unit.name + ".service"
    let title = "\(service) - \(unit.description)"
    switch self {
    case .started: return ["Started \(title)."]
    case .stopped: return ["Stopping \(title)...", "Stopped \(title)."]
    case .ended(0): return ["\(service): Deactivated successfully."]
    case .ended(let status):
      let end = status == 137 ? "killed, status=9/KILL" : "exited, status=\(status)/FAILURE"
      return [
        "\(service): Main process exited, code=\(end)",
        "\(service): Failed with result '\(result ?? "")'.",
      ]
    }
  }
}
