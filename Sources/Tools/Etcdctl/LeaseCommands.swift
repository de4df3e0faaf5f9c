import Cluster
import Flags
import Simulation
import Tree

/// `etcdctl lease grant TTL`.
struct LeaseGrantCommand: EtcdCommand {
  let path: [String] = ["lease", "grant"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard flags.arguments.count == 1 else {
      throw .exit(128, "Error: lease grant command needs TTL argument")
    }
    guard let ttl = Int64(flags.arguments[0]) else {
      let problem = EtcdFlags.parseError("ParseInt", flags.arguments[0], radix: 10)
      throw .exit(128, "Error: bad TTL (\(problem))")
    }
    let reply = try LeaseReply(.grant(ttl: ttl), failure: "failed to grant lease", &system)
    for lease in reply.leases {
      reply.print(
        "lease \(leaseName(lease.id)) granted with TTL(\(lease.ttl)s)",
        [("ID", .int(lease.id)), ("TTL", .int(lease.ttl)), ("Error", "")], flags, &system)
    }
    return 0
  }
}

/// `etcdctl lease list`.
struct LeaseListCommand: EtcdCommand {
  let path: [String] = ["lease", "list"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let reply = try LeaseReply(.list, &system)
    let lines = ["found \(reply.leases.count) leases"] + reply.leases.map { leaseName($0.id) }
    reply.print(
      lines.joined(separator: "\n"), [("leases", .array(reply.leases.map { ["id": .int($0.id)] }))],
      flags, &system)
    return 0
  }
}

/// `etcdctl lease revoke ID`.
struct LeaseRevokeCommand: EtcdCommand {
  let path: [String] = ["lease", "revoke"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let id = try leaseID(flags, needs: "1 argument")
    let reply = try LeaseReply(.revoke(id), failure: "failed to revoke lease", &system)
    if reply.leases.isEmpty {
      throw .exit(1, "Error: failed to revoke lease (etcdserver: requested lease not found)")
    }
    system.print(
      flags.format == "json"
        ? EtcdJSON.response(reply.revision, []) : "lease \(leaseName(id)) revoked")
    return 0
  }
}

/// `etcdctl lease timetolive ID`.
struct LeaseTimeToLiveCommand: EtcdCommand {
  let path: [String] = ["lease", "timetolive"]
  let flags: [FlagSpec] = [FlagSpec("keys", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let id = try leaseID(flags, needs: "lease ID as argument")
    let reply = try LeaseReply(.find(id), &system)
    var text = "lease \(leaseName(id)) already expired"
    var remaining: Int64 = -1
    var keys: Value = .null
    if let lease = reply.leases.first {
      remaining = (lease.expiry.microseconds - system.now().microseconds) / 1_000_000
      text = "lease \(leaseName(id)) granted with TTL(\(lease.ttl)s), remaining(\(remaining)s)"
      if flags.has("keys") {
        text += ", attached keys([\(lease.keys.joined(separator: " "))])"
        keys = .array(lease.keys.map { .string(Base64.encoded($0.bytes)) })
      }
    }
    reply.print(
      text,
      [
        ("id", .int(id)), ("ttl", .int(remaining)),
        ("granted-ttl", .int(reply.leases.first?.ttl ?? 0)), ("keys", keys),
      ], flags, &system)
    return 0
  }
}

/// `etcdctl lease keep-alive ID`: renews the lease once, or after each third of its TTL until
/// Ctrl-C.
struct LeaseKeepAliveCommand: EtcdCommand {
  let path: [String] = ["lease", "keep-alive"]
  let flags: [FlagSpec] = [FlagSpec("once", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let id = try leaseID(flags, needs: "lease ID as argument")
    while true {
      let reply = try LeaseReply(.renew(id), &system)
      guard let lease = reply.leases.first else { break }
      reply.print(
        "lease \(leaseName(id)) keepalived with TTL(\(lease.ttl))",
        [("ID", .int(id)), ("TTL", .int(lease.ttl))], flags, &system)
      if flags.has("once") { return 0 }
      try system.sleep(Milliseconds(lease.ttl * 1000 / 3))
    }
    if flags.has("once") { throw .exit(2, "Error: etcdserver: requested lease not found") }
    system.print("lease \(leaseName(id)) expired or revoked.")
    return 0
  }
}

/// The response to a request about leases.
private struct LeaseReply {
  let leases: [StoreLease]
  let revision: Int64

  /// `failure` is the text that etcdctl wraps an error in.
  init(_ query: LeaseQuery, failure: String? = nil, _ system: inout System) throws(Halt) {
    let reason: String
    switch try system.storeReply(.lease(query)) {
    case .leases(let leases, let revision):
      self.leases = leases
      self.revision = revision
      return
    case .refused(let text): reason = text
    default: reason = "context deadline exceeded"
    }
    throw .exit(1, "Error: " + (failure.map { "\($0) (\(reason))" } ?? reason))
  }

  /// Prints `text`, or `fields` for JSON output. Lease responses have the header's fields at the
  /// top level.
  func print(
    _ text: String, _ fields: [(String, Value)], _ flags: EtcdFlags, _ system: inout System
  ) {
    var tree = EtcdJSON.header(revision)
    for (name, field) in fields { tree[name] = field }
    system.print(flags.format == "json" ? tree.json() : text)
  }
}

extension EtcdCommand {
  fileprivate func leaseName(_ id: Int64) -> String {
    hexadecimal(UInt64(bitPattern: id), digits: 16)
  }

  fileprivate func leaseID(_ flags: EtcdFlags, needs: String) throws(Halt) -> Int64 {
    guard flags.arguments.count == 1 else {
      throw .exit(128, "Error: \(path.joined(separator: " ")) command needs \(needs)")
    }
    guard let id = Int64(flags.arguments[0], radix: 16) else {
      let problem = EtcdFlags.parseError("ParseInt", flags.arguments[0], radix: 16)
      throw .exit(128, "Error: bad lease ID arg (\(problem)), expecting ID in Hex")
    }
    return id
  }
}
