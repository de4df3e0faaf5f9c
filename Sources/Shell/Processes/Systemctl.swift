import Cluster
import Resources
import Simulation
import Tree

/// The services of a machine (systemd 252).
struct Systemctl: Command {
  let name = "systemctl"
  let isInContainers = false

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    guard case .host = system.context.place else {
      throw .exit(
        1,
        Text(
          "systemctl runs on a machine: on NODE systemctl …",
          "systemctl 在机器上运行：on 节点 systemctl …")[system.context.language])
    }
    let words = arguments.filter { !$0.hasPrefix("-") }
    let units = system.units()
    let verb = words.first ?? "list-units"
    if verb == "list-units" || verb == "list-unit-files" { return list(units, &system) }
    if ["daemon-reload", "daemon-reexec", "reset-failed"].contains(verb) { return 0 }
    guard
      [
        "status", "start", "stop", "restart", "reload", "is-active", "is-enabled", "enable",
        "disable", "cat", "is-failed",
      ].contains(verb)
    else { throw .exit(1, "Unknown command verb \(verb).") }
    guard words.count > 1 else { throw .exit(1, "Too few arguments.") }
    let isNow = arguments.contains("--now")
    var status: Int32 = 0
    for word in words.dropFirst() {
      let name = word.hasSuffix(".service") ? String(word.dropLast(8)) : word
      guard let unit = units.first(where: { $0.name == name }) else {
        system.printError(
          verb == "status" || verb == "is-active"
            ? verb == "status" ? "Unit \(name).service could not be found." : "inactive"
            : "Failed to \(verb) \(name).service: Unit \(name).service not found.")
        status = verb == "is-active" ? 3 : verb == "status" ? 4 : 5
        continue
      }
      status = max(status, try act(verb, unit, &system))
      if isNow, ["enable", "disable"].contains(verb) {
        try system.set(unit: unit.name, running: verb == "enable")
      }
    }
    return status
  }

  private func act(
    _ verb: String, _ unit: MachineUnit, _ system: inout System
  ) throws(Halt) -> Int32 {
    switch verb {
    case "start": try system.set(unit: unit.name, running: true)
    case "stop": try system.set(unit: unit.name, running: false)
    case "restart":
      try system.set(unit: unit.name, running: false)
      try system.set(unit: unit.name, running: true)
    case "is-active":
      system.print(unit.isRunning ? "active" : unit.isFailing ? "activating" : "inactive")
      return unit.isRunning ? 0 : 3
    case "is-failed":
      system.print(unit.isFailing ? "failed" : unit.isRunning ? "active" : "inactive")
      return unit.isFailing ? 0 : 1
    case "is-enabled":
      let isEnabled = Self.isEnabled(unit, &system)
      system.print(isEnabled ? "enabled" : "disabled")
      return isEnabled ? 0 : 1
    case "enable", "disable": try enable(unit, verb == "enable", &system)
    case "cat": try showFiles(of: unit, &system)
    case "status": return describe(unit, &system)
    default: break
    }
    return 0
  }

  // MARK: Files

  private static func isEnabled(_ unit: MachineUnit, _ system: inout System) -> Bool {
    if case .success = system.node(at: UnitFiles.link(of: unit.name), followsLast: false) {
      return true
    }
    return false
  }

  private func enable(
    _ unit: MachineUnit, _ isWanted: Bool, _ system: inout System
  ) throws(Halt) {
    let link = UnitFiles.link(of: unit.name)
    guard Self.isEnabled(unit, &system) != isWanted else { return }
    let target = "/lib/systemd/system/\(unit.name).service"
    let problem =
      isWanted ? system.make(.link(target), at: link) : system.removeFile(link)
    if let problem {
      throw .exit(1, "Failed to \(isWanted ? "enable" : "disable") unit: \(problem.text)")
    }
    system.printError(
      isWanted ? "Created symlink \(link) → \(target)." : "Removed \"\(link)\".")
  }

  /// The unit's own file, and those that add to it.
  private func showFiles(of unit: MachineUnit, _ system: inout System) throws(Halt) {
    let path = UnitFiles.path(of: unit.name)
    let paths = [path] + Self.additions(to: unit, &system)
    for (place, path) in paths.enumerated() {
      guard case .text(let text) = try system.find(path) else { continue }
      system.print((place == 0 ? "" : "\n") + "# \(path)\n" + text, terminator: "")
    }
  }

  private static func additions(to unit: MachineUnit, _ system: inout System) -> [String] {
    ["/etc/systemd/system", UnitFiles.folder].flatMap { folder in
      let folder = "\(folder)/\(unit.name).service.d"
      return (system.names(in: folder) ?? []).map { folder + "/" + $0 }
    }
  }

  private func list(_ units: [MachineUnit], _ system: inout System) -> Int32 {
    let width = units.map { $0.name.count + 8 }.max() ?? 0
    system.print("  \("UNIT".padded(to: width)) LOAD   ACTIVE   SUB     DESCRIPTION")
    for unit in units {
      let state = unit.isRunning ? "active   running" : "inactive dead   "
      system.print(
        "  \((unit.name + ".service").padded(to: width)) loaded \(state) \(unit.description)")
    }
    system.print("\n\(units.count) loaded units listed.")
    return 0
  }

  private func describe(_ unit: MachineUnit, _ system: inout System) -> Int32 {
    let civil = Timestamp(seconds: unit.since.unixSeconds)
    let since =
      civil.civil.weekdayName + " "
      + civil.text.replacing("T", with: " ").replacing("Z", with: " UTC")
    let ago = Self.span(system.now().unixSeconds - unit.since.unixSeconds)
    system.print("\(unit.isRunning ? "●" : "○") \(unit.name).service - \(unit.description)")
    system.print(
      "     Loaded: loaded (/lib/systemd/system/\(unit.name).service; \(Self.isEnabled(unit, &system) ? "enabled" : "disabled"); preset: enabled)"
    )
    for (place, path) in Self.additions(to: unit, &system).enumerated() {
      let (folder, file) = FilePath.split(path)
      if place == 0 { system.print("    Drop-In: \(folder)") }
      system.print("             └─\(file)")
    }
    system.print(
      "     Active: \(unit.isRunning ? "active (running)" : unit.isFailing ? "activating (auto-restart) (Result: exit-code)" : "inactive (dead)") since \(since); \(ago) ago"
    )
    if unit.isRunning {
      let program = unit.command.split(separator: " ").first?.split(separator: "/").last ?? ""
      if unit.name == "kubelet" { system.print("       Docs: https://kubernetes.io/docs/") }
      system.print("   Main PID: \(unit.number) (\(program.prefix { $0 != ":" }))")
      system.print("     Memory: \(HumanSize.tenths(unit.memory))")
      system.print("     CGroup: /system.slice/\(unit.name).service")
      system.print("             └─\(unit.number) \(unit.command)")
    }
    let lines = system.log(ofUnit: unit.name).suffix(10)
    if !lines.isEmpty { system.print("") }
    let host = system.hostName
    for line in lines { system.print(Journalctl.text(line, host)) }
    return unit.isRunning ? 0 : 3
  }
}

extension Systemctl {
  /// `5min`, `1h 20min`, as systemd writes how long ago something was.
  static func span(_ seconds: Int64) -> String {
    switch seconds {
    case ..<60: "\(max(0, seconds))s"
    case ..<3600: "\(seconds / 60)min"
    case ..<86_400: "\(seconds / 3600)h \(seconds % 3600 / 60)min"
    default: "\(seconds / 86_400) days"
    }
  }
}

/// `journalctl`: prints the logs of a machine's services.
struct Journalctl: Command {
  let name = "journalctl"
  let isInContainers = false

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try Arguments(
      arguments, of: name, flags: "xefrab", values: "unpS",
      long: ["unit": "u", "lines": "n", "no-pager": "b", "since": "S", "follow": "f"])
    var lines: [(at: Instant, text: String)] = []
    let units = options.all("u").map { $0.hasSuffix(".service") ? String($0.dropLast(8)) : $0 }
    for unit in units.isEmpty ? system.units().map(\.name) : units {
      lines += system.log(ofUnit: unit)
    }
    if units.count != 1 {
      lines = lines.enumerated().sorted {
        $0.element.at == $1.element.at ? $0.offset < $1.offset : $0.element.at < $1.element.at
      }.map(\.element)
    }
    if let since = options["S"], let first = Self.moment(since, now: system.now().unixSeconds) {
      lines.removeAll { $0.at.unixSeconds < first }
    }
    if let count = try options.number("n") { lines = lines.suffix(max(0, count)) }
    if options.has("r") { lines.reverse() }
    if lines.isEmpty { system.print("-- No entries --") }
    let host = system.hostName
    for line in lines { system.print(Self.text(line, host)) }
    return 0
  }

  /// The second that `--since` can mean: `5 minutes ago`, `-1h`, `10 min ago`, `today`; nil for a text that says nothing here.
  private static func moment(_ text: String, now: Int64) -> Int64? {
    let plain = text.drop { $0 == "-" }
    if plain == "today" { return now / 86_400 * 86_400 }
    let digits = plain.prefix { $0.isNumber }
    guard let count = Int64(digits), count < 1_000_000,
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
    return now - count * unit
  }

  static func text(_ line: (at: Instant, text: String), _ host: String) -> String {
    let seconds = line.at.unixSeconds
    let time = CivilTime(unixSeconds: seconds)
    let day = String(time.day).leftPadded(to: 2, with: "0")
    return "\(time.monthName) \(day) \(time.clock) \(host) \(line.text)"
  }
}
