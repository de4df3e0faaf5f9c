import Cluster
import Flags
import Messages
import Tree

/// The parsed flags and arguments of an etcdctl or etcdutl command.
struct EtcdFlags: Sendable {
  static let global = [
    FlagSpec("endpoints", nil, .stringList), FlagSpec("cacert"), FlagSpec("cert"), FlagSpec("key"),
    FlagSpec("command-timeout", nil, .duration, default: "5s"),
    FlagSpec("dial-timeout", nil, .duration, default: "2s"), FlagSpec("user"), FlagSpec("password"),
    FlagSpec("write-out", "w", default: "simple"), FlagSpec("insecure-skip-tls-verify", nil, .bool),
    FlagSpec("insecure-transport", nil, .bool), FlagSpec("debug", nil, .bool),
    FlagSpec("hex", nil, .bool), FlagSpec("help", "h", .bool), FlagSpec("discovery-srv", "d"),
    FlagSpec("keepalive-time", nil, .duration), FlagSpec("keepalive-timeout", nil, .duration),
  ]

  private let flags: ParsedFlags
  private let command: String
  /// The positional arguments after the command's name.
  let arguments: [String]

  /// The error with which etcdctl exits when a request times out.
  static let timeoutError = Halt.exit(1, "Error: context deadline exceeded")

  init(_ line: [String], for command: any EtcdCommand) throws(Halt) {
    do throws(FlagError) {
      flags = try FlagParser.parse(line, Self.global + command.flags)
    } catch { throw .exit(1, "Error: " + error.message) }
    self.command = command.path.joined(separator: " ")
    arguments = Array(flags.positional.dropFirst(command.path.count))
    guard ["simple", "json", "table", "fields", "protobuf"].contains(format) else {
      throw .exit(128, "Error: unsupported output format: \(format)")
    }
  }

  /// Go's error for text that `strconv` cannot read as a 64-bit number.
  static func parseError(_ function: String, _ text: String, radix: Int) -> String {
    let isNumber = !text.isEmpty && text.allSatisfy { ($0.hexDigitValue ?? radix) < radix }
    return "strconv.\(function): parsing \(goQuoted(text)): "
      + (isNumber ? "value out of range" : "invalid syntax")
  }

  /// The positional arguments, without flags or the values of global flags.
  static func words(in line: [String]) -> [String] { PartialCommandLine(line, global).words }

  /// The notes for the flags on the command line that are not simulated.
  var limitations: [Limitation] {
    flags.order.compactMap {
      EtcdLimitations.flags["--" + $0] ?? EtcdLimitations.flags["\(command) --\($0)"]
        ?? EtcdLimitations.flags["--\($0)=\(flags.string($0))"]
    }
  }

  func has(_ name: String) -> Bool { flags.isSet(name) && flags.string(name) != "false" }
  func value(_ name: String) -> String? { flags.isSet(name) ? flags.string(name) : nil }
  var format: String { flags.string("write-out") }

  /// Resolves the command's endpoints against the member list in `reply`. `member` is the index of
  /// the member that responds at an endpoint, or nil if none does.
  func endpoints(_ reply: StoreReply, _ system: System) -> [(name: String, member: Int?)] {
    var names: [String] = explicitEndpoints(system)
    guard case .members(let etcd, _, _) = reply else {
      return (names.isEmpty ? ["127.0.0.1:2379"] : names).map { ($0, nil) }
    }
    let members = etcd.members
    let local = members.count == 1 ? 0 : members.firstIndex { $0.name == system.hostName }
    if has("cluster") { names = members.filter { !$0.isRemoved }.map(\.clientURL) }
    // On a machine without a member, the default is to contact all members.
    if names.isEmpty {
      names =
        local == nil
        ? members.filter { !$0.isRemoved }.map { $0.address + ":2379" } : ["127.0.0.1:2379"]
    }
    return names.map { name in
      let parts: [Substring] = name.split(separator: "/").last?.split(separator: ":") ?? []
      guard parts.count == 2, let port = UInt16(parts[1]) else { return (name, nil) }
      let host: Substring = parts[0]
      let isLocal = ["127.0.0.1", "[127.0.0.1]", "localhost"].contains(host)
      let index =
        isLocal ? local ?? 0 : members.firstIndex { $0.address == host || $0.name == host }
      return (name, index.flatMap { members[$0].accepts(port, onLoopback: isLocal) ? $0 : nil })
    }
  }

  private func explicitEndpoints(_ system: System) -> [String] {
    flags.isSet("endpoints")
      ? flags.list("endpoints")
      : (system.session.variables["ETCDCTL_ENDPOINTS"] ?? "").split(separator: ",").map(String.init)
  }

  /// True if endpoints are specified and the default local one is not among them.
  func namesRemoteEndpoints(_ system: System) -> Bool {
    let names: [String] = explicitEndpoints(system)
    return !names.isEmpty
      && !names.contains { $0.contains("127.0.0.1:2379") || $0.contains("localhost:2379") }
  }

  /// The key range that `KEY [END]`, `--prefix` and `--from-key` select.
  func range(_ command: String) throws(Halt) -> KeyRange {
    guard (1...2).contains(arguments.count) else {
      throw .exit(
        128,
        "Error: \(command) command needs one argument as key and an optional argument as range_end")
    }
    if has("prefix"), has("from-key") {
      throw .exit(
        128,
        "Error: `--prefix` and `--from-key` cannot be set at the same time, choose one")
    }
    if has("prefix") { return .prefix(arguments[0]) }
    if has("from-key") { return KeyRange(arguments[0], until: "") }
    return KeyRange(arguments[0], until: arguments.count == 2 ? arguments[1] : nil)
  }
}
