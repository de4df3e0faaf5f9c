import Cluster
import Flags
import Resources
import Simulation
import Tree

// The texts behind the flags: ports, mounts, sizes and rules.
extension OrderFlags {
  /// `[[ADDRESS:]HOST:]CONTAINER[/PROTOCOL]`, each port a range if need be.
  static func ports(_ text: String) throws(Halt) -> [DockerPort] {
    let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    let transport = parts.count > 1 ? String(parts[1]) : "tcp"
    guard ["tcp", "udp", "sctp"].contains(transport) else {
      throw problem("invalid proto: \(transport)")
    }
    var words = parts[0].split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    let container = words.popLast() ?? ""
    guard !container.isEmpty else { throw problem("no port specified: \(text)<empty>") }
    let host = words.popLast() ?? ""
    let address = words.joined(separator: ":")
    guard let inner = range(container) else { throw problem("invalid containerPort: \(container)") }
    guard host.isEmpty || range(host) != nil else { throw problem("invalid hostPort: \(host)") }
    let outer = host.isEmpty ? nil : range(host)
    if let outer, outer.count != inner.count {
      throw problem(
        "invalid ranges specified for container and host Ports: \(container) and \(host)")
    }
    guard inner.count <= mostPorts else {
      throw problem("the model publishes up to \(mostPorts) ports at once, not \(inner.count)")
    }
    return inner.enumerated().map { place, port in
      DockerPort(
        host: outer.map { $0.lowerBound + UInt16(place) } ?? 0, container: port,
        transport: transport, address: address)
    }
  }

  /// Each costs the machine a rule and a docker-proxy. A cluster's node ports, 30000 to 32767, still fit.
  private static let mostPorts = 4_000

  private static func range(_ text: String) -> ClosedRange<UInt16>? {
    let ends = text.split(separator: "-", omittingEmptySubsequences: false).map { UInt16($0) }
    guard let first = ends.first, let low = first, ends.count <= 2, let high = ends.last ?? nil,
      low <= high, low > 0
    else { return nil }
    return low...high
  }

  // MARK: Volumes

  /// `-v [SOURCE:]FOLDER[:ro]`: a source with a slash is a folder of the host.
  static func volume(
    _ text: String, _ docker: inout DockerClient
  ) throws(Halt) -> DockerMount {
    var parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
    guard parts.count <= 3, !parts.contains("") else {
      throw problem("invalid spec: \(text): empty section between colons")
    }
    var isReadOnly = false
    if parts.count == 3 {
      isReadOnly = parts[2].split(separator: ",").contains("ro")
      parts.removeLast()
    }
    let target = parts[parts.count - 1]
    guard target.hasPrefix("/") else {
      throw .exit(
        125,
        "docker: Error response from daemon: invalid volume specification: '\(text)': invalid mount config for type \"volume\": invalid mount path: '\(target)' mount path must be absolute\n\nRun 'docker run --help' for more information"
      )
    }
    guard parts.count == 2 else {
      return DockerMount(.volume, source: "", target: target, isReadOnly: isReadOnly)
    }
    let source = parts[0]
    let isFolder = source.hasPrefix("/") || source.hasPrefix(".") || source.hasPrefix("~")
    return DockerMount(
      isFolder ? .bind : .volume, source: isFolder ? docker.system.absolute(source) : source,
      target: target, isReadOnly: isReadOnly)
  }

  /// `--mount type=volume,source=data,target=/data,readonly`.
  static func mount(_ text: String) throws(Halt) -> DockerMount {
    var mount = DockerMount(.volume, source: "", target: "")
    for part in text.split(separator: ",").map(String.init) {
      let (name, value) = pair(part)
      switch name {
      case "type":
        guard let kind = DockerMount.Kind(rawValue: value) else {
          throw problem(
            "invalid argument \(goQuoted(text)) for \"--mount\" flag: unknown mount type '\(value)'"
          )
        }
        mount.kind = kind
      case "source", "src": mount.source = value
      case "target", "dst", "destination": mount.target = value
      case "readonly", "ro": mount.isReadOnly = value.isEmpty || value == "true" || value == "1"
      default: break
      }
    }
    guard !mount.target.isEmpty else {
      throw .exit(
        125, "invalid argument \(goQuoted(text)) for \"--mount\" flag: target is required")
    }
    return mount
  }

  // MARK: Limits

  /// Bytes with a suffix of b, k, m or g.
  static func bytes(_ text: String, flag: String) throws(Halt) -> Int64 {
    if text.isEmpty || text == "0" { return 0 }
    let digits = text.prefix { $0.isNumber }
    let suffix = text.dropFirst(digits.count).lowercased()
    let powers = ["": 0, "b": 0, "k": 10, "kb": 10, "m": 20, "mb": 20, "g": 30, "gb": 30, "t": 40]
    guard let number = Int64(digits), let power = powers[suffix] else {
      let reason = digits.isEmpty ? "invalid size: '\(text)'" : "invalid suffix: '\(suffix)'"
      throw .exit(
        125,
        "invalid argument \(goQuoted(text)) for \"\(flag)\" flag: \(reason)\n\nUsage:  docker run [OPTIONS] IMAGE [COMMAND] [ARG...]\n\nRun 'docker run --help' for more information"
      )
    }
    let (result, isTooLarge) = number.multipliedReportingOverflow(by: 1 << Int64(power))
    return isTooLarge ? Int64.max : result
  }

  /// Memory and swap together: -1 for no limit.
  static func swap(_ text: String) throws(Halt) -> Int64 {
    text == "-1" ? -1 : try bytes(text, flag: "--memory-swap")
  }

  /// Thousandths of a processor.
  static func processors(_ text: String) throws(Halt) -> Int64 {
    if text.isEmpty { return 0 }
    let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    let fraction = (parts.count > 1 ? String(parts[1]) : "") + "000"
    guard let whole = Int64(parts[0].isEmpty ? "0" : parts[0]), whole < 1_000_000,
      let part = Int64(fraction.prefix(3))
    else {
      throw problem(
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
        throw problem("invalid restart policy format: maximum retry count must be an integer")
      }
      restart.limit = limit
    }
    return restart
  }

  static func health(_ flags: ParsedFlags) -> DockerHealthCheck? {
    if flags.bool("no-healthcheck") { return DockerHealthCheck(test: ["NONE"]) }
    guard flags.isSet("health-cmd") else { return nil }
    var check = DockerHealthCheck(test: ["CMD-SHELL", flags.string("health-cmd")])
    func time(_ name: String, _ old: Milliseconds) -> Milliseconds {
      flags.isSet(name) ? Milliseconds(Int64(flags.duration(name).nanoseconds) / 1_000_000) : old
    }
    check.interval = time("health-interval", check.interval)
    check.timeout = time("health-timeout", check.timeout)
    check.startPeriod = time("health-start-period", check.startPeriod)
    check.startInterval = time("health-start-interval", check.startInterval)
    if flags.isSet("health-retries") { check.retries = flags.int("health-retries") }
    return check
  }
}
