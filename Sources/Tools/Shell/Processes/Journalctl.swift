import Cluster
import Getopt
import Simulation
import Tree

/// `journalctl`: prints the logs of a machine's services.
struct Journalctl: Command {
  let name = "journalctl"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    for (flag, boot) in zip(arguments, arguments.dropFirst())
    where flag == "-b" && Int(boot) ?? 0 != 0 {
      throw system.unsimulated("journalctl -b " + boot, kind: "journalctl -b BOOT")
    }
    let options = try system.options(
      arguments, of: name, flags: "xefrab", values: "unpS",
      long: ["unit": "u", "lines": "n", "no-pager": "b", "since": "S", "follow": "f"])
    for match in options.operands { system.note("journalctl " + match, kind: "ignored options") }
    var lines: [(at: Instant, text: String)] = []
    let units = options.all("u").map { $0.hasSuffix(".service") ? String($0.dropLast(8)) : $0 }
    for unit in units.isEmpty ? system.units().map(\.name) : units {
      lines += system.log(ofUnit: unit)
    }
    for unit in units where !system.units().contains(where: { $0.name == unit }) {
      if unit.contains("*") {
        throw system.unsimulated("journalctl -u " + unit, kind: "journalctl -u PATTERN")
      }
      system.reportMissingUnit(unit)
    }
    if units.count != 1 { lines.sort { $0.at < $1.at } }
    if let since = options["S"] {
      let first = Self.moment(since, now: system.now().unixSeconds)
      if first == nil { system.note("journalctl --since " + since, kind: "ignored options") }
      lines.removeAll { $0.at.unixSeconds < first ?? 0 }
    }
    if let priority = options["p"]?.split(separator: ".").last,
      !["info", "6", "debug", "7"].contains(priority)
    {
      // A service's output is always logged at the info priority. Only systemd's own failure
      // messages have a higher one.
      let isError = !["warning", "4", "notice", "5"].contains(priority)
      lines.removeAll {
        !$0.text.hasPrefix("systemd[") || !$0.text.contains(isError ? "Failed to" : "Failed")
      }
    }
    if let count = try options.number("n") { lines = lines.suffix(max(0, count)) }
    if options.has("f") { system.note("journalctl -f", kind: "following logs") }
    if options.has("r") { lines.reverse() }
    if lines.isEmpty { system.print("-- No entries --") }
    let host = system.hostName
    for line in lines { system.print(Self.text(line, host)) }
    return 0
  }

  /// Parses `--since` (`5 minutes ago`, `-1h`, `10 min ago` or `today`) into Unix seconds. Nil for
  /// any other form.
  private static func moment(_ text: String, now: Int64) -> Int64? {
    let plain = text.drop { $0 == "-" }
    if plain == "today" { return now / 86_400 * 86_400 }
    let digits = plain.prefix { $0.isNumber }
    guard let count = Int64(digits),
      text.hasPrefix("-") || text.hasSuffix("ago")
    else { return nil }
    let unit: Int64
    switch plain.dropFirst(digits.count).first(where: { $0 != " " }) {
    case "s": unit = 1
    case "m": unit = 60
    case "h": unit = 3600
    case "d": unit = 86_400
    default: return nil
    }
    return now -| count *| unit
  }

  static func text(_ line: (at: Instant, text: String), _ host: String) -> String {
    let seconds = line.at.unixSeconds
    let time = CivilTime(unixSeconds: seconds)
    let day = String(time.day).leftPadded(to: 2, with: "0")
    return "\(time.monthName) \(day) \(time.clock) \(host) \(line.text)"
  }
}
