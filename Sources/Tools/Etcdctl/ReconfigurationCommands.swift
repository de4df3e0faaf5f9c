import Cluster
import Flags
import Tree
import Wire

/// `etcdctl member add NAME --peer-urls URLS`.
struct MemberAddCommand: EtcdCommand {
  let path: [String] = ["member", "add"]
  let flags: [FlagSpec] = [FlagSpec("peer-urls"), FlagSpec("learner", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard let name = flags.arguments.first else {
      throw .exit(128, "Error: member name not provided")
    }
    guard flags.arguments.count == 1 else {
      let guesses = flags.arguments.filter { $0.lowercased().hasPrefix("http") }
      throw .exit(
        128,
        "Error: too many arguments" + guesses.map { ", did you mean --peer-urls=" + $0 }.joined())
    }
    guard let list = flags.value("peer-urls"), !list.isEmpty else {
      throw .exit(128, "Error: member peer urls not provided")
    }
    let urls = list.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    for url in urls { try Self.validate(url) }
    let etcd = try reconfigure(
      .reconfigure(.add(peerURLs: urls, isLearner: flags.has("learner"))), &system)
    guard let id = etcd.unstarted.last?.id else { throw EtcdFlags.timeoutError }
    if flags.format == "json" {
      system.print(EtcdJSON.members(etcd, added: id))
      return 0
    }
    let peers = etcd.listing.flatMap { member in
      member.peerURLs.map { (member.id == id ? name : member.name) + "=" + $0 }
    }
    system.print(
      """
      \(outcome(id, "added to"))

      ETCD_NAME=\(goQuoted(name))
      ETCD_INITIAL_CLUSTER=\(goQuoted(peers.joined(separator: ",")))
      ETCD_INITIAL_ADVERTISE_PEER_URLS=\(goQuoted(list))
      ETCD_INITIAL_CLUSTER_STATE="existing"
      """)
    return 0
  }

  /// Validates a peer URL as etcd's `types.NewURLs` does.
  private static func validate(_ url: String) throws(Halt) {
    let parts = URLParts(url)
    guard ["http", "https", "unix", "unixs"].contains(parts.scheme) else {
      throw .exit(1, "Error: URL scheme must be http, https, unix, or unixs: " + url)
    }
    guard parts.port != nil else {
      throw .exit(1, "Error: URL address does not have the form \"host:port\": " + url)
    }
    if !parts.path.isEmpty { throw .exit(1, "Error: URL must not contain a path: " + url) }
  }
}

/// `etcdctl member remove ID`.
struct MemberRemoveCommand: EtcdCommand {
  let path: [String] = ["member", "remove"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let id = try memberID(flags)
    let etcd = try reconfigure(.reconfigure(.remove(id)), &system)
    system.print(flags.format == "json" ? EtcdJSON.members(etcd) : outcome(id, "removed from"))
    return 0
  }
}

/// `etcdctl member promote ID`.
struct MemberPromoteCommand: EtcdCommand {
  let path: [String] = ["member", "promote"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let id = try memberID(flags)
    let etcd = try reconfigure(.reconfigure(.promote(id)), &system)
    system.print(flags.format == "json" ? EtcdJSON.members(etcd) : outcome(id, "promoted in"))
    return 0
  }
}

/// `etcdctl move-leader ID`. One of the endpoints must be the leader.
struct MoveLeaderCommand: EtcdCommand {
  let path: [String] = ["move-leader"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard flags.arguments.count == 1 else {
      throw .exit(128, "Error: move-leader command needs 1 argument")
    }
    guard let id = UInt64(flags.arguments[0], radix: 16) else {
      throw .exit(128, "Error: " + EtcdFlags.parseError("ParseUint", flags.arguments[0], radix: 16))
    }
    let reply = try system.store(.members)
    guard case .members(let etcd, _, _) = reply else { throw EtcdFlags.timeoutError }
    let endpoints = flags.endpoints(reply, system)
    guard let leader = etcd.leader, endpoints.contains(where: { $0.member == leader }) else {
      let names = endpoints.map(\.name).joined(separator: " ")
      throw .exit(128, "Error: no leader endpoint given at [\(names)]")
    }
    _ = try reconfigure(.moveLeader(id), &system)
    system.print("Leadership transferred from \(hex(etcd.members[leader].id)) to \(hex(id))")
    return 0
  }
}

extension EtcdCommand {
  fileprivate func reconfigure(_ query: StoreQuery, _ system: inout System) throws(Halt) -> Etcd {
    guard case .reconfigured(let etcd) = try system.store(query) else {
      throw EtcdFlags.timeoutError
    }
    return etcd
  }

  fileprivate func memberID(_ flags: EtcdFlags) throws(Halt) -> UInt64 {
    guard flags.arguments.count == 1 else { throw .exit(128, "Error: member ID is not provided") }
    guard let id = UInt64(flags.arguments[0], radix: 16) else {
      let problem = EtcdFlags.parseError("ParseUint", flags.arguments[0], radix: 16)
      throw .exit(128, "Error: bad member ID arg (\(problem)), expecting ID in Hex")
    }
    return id
  }

  fileprivate func outcome(_ id: UInt64, _ verb: String) -> String {
    let padding = String(repeating: " ", count: 16 - hex(id).count)
    return "Member \(padding)\(hex(id)) \(verb) cluster \(hex(UInt64(EtcdJSON.clusterID)))"
  }
}
