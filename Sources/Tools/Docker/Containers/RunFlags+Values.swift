import Cluster
import Flags
import Simulation
import Tree

// Parsers for flag values: ports, resource limits, restart policies and health checks.
extension RunFlags {
  /// Parses `[[ADDRESS:]HOST:]CONTAINER[/PROTOCOL]`. Either port can be a range. A host port of 0
  /// lets the engine choose one.
  static func ports(_ text: String) throws(Halt) -> [DockerPort] {
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    let transport = parts.count > 1 ? String(parts[1]) : "tcp"
    guard ["tcp", "udp", "sctp"].contains(transport) else {
      throw usageError("invalid proto: \(transport)")
    }
    var fields = parts[0].split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    let container = fields.popLast() ?? ""
    guard !container.isEmpty else { throw usageError("no port specified: \(text)<empty>") }
    let host = fields.popLast() ?? ""
    let address = fields.joined(separator: ":").filter { $0 != "[" && $0 != "]" }
    guard address.isEmpty || isAddress(address) else {
      throw usageError("invalid IP address: \(address)")
    }
    guard let containerPorts = range(container) else {
      throw usageError("invalid containerPort: \(container)")
    }
    guard host.isEmpty || host == "0" || range(host) != nil else {
      throw usageError("invalid hostPort: \(host)")
    }
    let hostPorts = host.isEmpty ? nil : range(host)
    if let hostPorts, hostPorts.count != containerPorts.count, containerPorts.count > 1 {
      throw usageError(
        "invalid ranges specified for container and host Ports: \(container) and \(host)")
    }
    guard containerPorts.count <= maximumPorts else {
      throw usageError("too many ports: \(container)")
    }
    return containerPorts.enumerated().map { offset, port in
      DockerPort(
        host: hostPorts.map { $0.lowerBound + UInt16(offset) } ?? 0, container: port,
        transport: transport, address: address)
    }
  }

  /// Parses a port mapping, and also reports a note if its range is too large to simulate.
  static func ports(_ text: String, _ docker: inout DockerClient) throws(Halt) -> [DockerPort] {
    let containerPorts = text.prefix { $0 != "/" }.split(separator: ":").last.flatMap {
      range(String($0))
    }
    if let containerPorts, containerPorts.count > maximumPorts {
      docker.report(feature: "-p with a large range", shownAs: "-p " + text)
    }
    return try ports(text)
  }

  /// Limits a range, because each port needs a rule and a docker-proxy process on the host. The
  /// NodePort range, 30000 to 32767, still fits.
  private static let maximumPorts = 4_000

  private static func range(_ text: String) -> ClosedRange<UInt16>? {
    let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { UInt16($0) }
    guard let first = ends.first, let low = first, ends.count <= 2, let high = ends.last ?? nil,
      low <= high, low > 0
    else { return nil }
    return low...high
  }

  // MARK: Limits

  /// Parses a size such as `512m` or `1.5g`. An empty string is 0.
  static func bytes(_ text: String, flag: String) throws(Halt) -> Int64 {
    guard let result = text.isEmpty ? 0 : DockerUnits.bytes(parsing: text) else {
      let suffix = text.drop { $0.isNumber || $0 == "." || $0 == " " }.lowercased()
      let reason =
        suffix.isEmpty || suffix.count == text.count
        ? "invalid size: '\(text)'" : "invalid suffix: '\(suffix)'"
      throw .exit(
        125,
        "invalid argument \(goQuoted(text)) for \"\(flag)\" flag: \(reason)\n\nUsage:  docker run [OPTIONS] IMAGE [COMMAND] [ARG...]\n\nRun 'docker run --help' for more information"
      )
    }
    return result
  }

  /// The CPU limit in millicores that `--cpu-quota` and `--cpu-period` set; nil without a quota.
  static func quota(_ flags: ParsedFlags) -> Int64? {
    guard flags.int("cpu-quota") > 0 else { return nil }
    let period = flags.int("cpu-period") > 0 ? flags.int("cpu-period") : 100_000
    return Int64(flags.int("cpu-quota")) *| 1000 / Int64(period)
  }

  /// Parses `--memory-swap`, the limit in bytes on memory plus swap. -1 means unlimited.
  static func swap(_ text: String) throws(Halt) -> Int64 {
    text == "-1" ? -1 : try bytes(text, flag: "--memory-swap")
  }

  /// Parses a decimal number of CPUs into millicores. An empty string is 0.
  static func millicores(_ text: String) throws(Halt) -> Int64 {
    if text.isEmpty { return 0 }
    let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = (parts.count > 1 ? String(parts[1]) : "") + "000"
    guard let whole = Int64(parts[0].isEmpty ? "0" : parts[0]), whole < 1_000_000,
      let part = Int64(fraction.prefix(3))
    else {
      throw usageError(
        "invalid argument \(goQuoted(text)) for \"--cpus\" flag: failed to parse \(text) as a rational number"
      )
    }
    return whole * 1000 + part
  }

  static func restart(_ text: String) throws(Halt) -> DockerRestart {
    var restart = DockerRestart()
    let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
    guard let name = parts.first, let policy = DockerRestart.Policy(rawValue: name) else {
      throw .exit(
        125,
        "docker: Error response from daemon: invalid restart policy: unknown policy '\(text)'; use one of 'no', 'always', 'on-failure', or 'unless-stopped'\n\nRun 'docker run --help' for more information"
      )
    }
    restart.policy = policy
    if parts.count > 1 {
      guard let limit = Int(parts[1]), limit >= 0 else {
        throw usageError("invalid restart policy format: maximum retry count must be an integer")
      }
      restart.limit = limit
    }
    return restart
  }

  /// The health check that the `--health-*` flags define; nil to keep the image's.
  static func health(_ flags: ParsedFlags) -> DockerHealthCheck? {
    if flags.bool("no-healthcheck") { return DockerHealthCheck(test: ["NONE"]) }
    guard flags.order.contains(where: { $0.hasPrefix("health-") }) else { return nil }
    // An empty test keeps the image's health check command.
    var check = DockerHealthCheck(
      test: flags.isSet("health-cmd") ? ["CMD-SHELL", flags.string("health-cmd")] : [])
    func time(_ name: String, _ fallback: Milliseconds) -> Milliseconds {
      flags.isSet(name)
        ? Milliseconds(Int64(flags.duration(name).nanoseconds) / 1_000_000) : fallback
    }
    check.interval = time("health-interval", check.interval)
    check.timeout = time("health-timeout", check.timeout)
    check.startPeriod = time("health-start-period", check.startPeriod)
    check.startInterval = time("health-start-interval", check.startInterval)
    if flags.isSet("health-retries") { check.retries = flags.int("health-retries") }
    return check
  }
}
