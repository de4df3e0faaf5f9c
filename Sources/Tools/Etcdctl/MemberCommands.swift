import Cluster
import Flags
import Tree

/// `etcdctl member list`.
struct MemberListCommand: EtcdCommand {
  let path = ["member", "list"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard case .members(let etcd, _, _) = try system.store(.members) else {
      throw EtcdFlags.timeoutError
    }
    if flags.format == "json" {
      system.print(EtcdJSON.members(etcd))
      return 0
    }
    let rows = etcd.listing.map { member in
      [
        hex(member.id), member.name.isEmpty ? "unstarted" : "started", member.name,
        member.peerURLs.joined(separator: ","), member.clientURLs.joined(separator: ","),
        String(member.isLearner),
      ]
    }
    let header = ["ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"]
    show(header, rows, flags, &system)
    return 0
  }
}

/// `etcdctl endpoint status`.
struct EndpointStatusCommand: EtcdCommand {
  let path = ["endpoint", "status"]
  let flags = [FlagSpec("cluster", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let reply = try system.store(.status)
    var rows: [[String]] = []
    var unreachable: [String] = []
    var objects: [String] = []
    let version: String = system.serverRelease().etcdVersion
    let hasExtraColumns: Bool = system.etcdctlRelease().has(.etcdStatusColumns)
    for (endpoint, memberIndex) in flags.endpoints(reply, system) {
      guard let memberIndex, case .members(let etcd, let revision, let size?) = reply else {
        unreachable.append(endpoint)
        continue
      }
      objects.append(
        EtcdJSON.status(
          of: memberIndex, in: etcd, at: endpoint, revision: revision, size: size, version: version)
      )
      var row: [String] = [
        endpoint, hex(etcd.members[memberIndex].id), version, bytes(size),
        String(etcd.leader == memberIndex),
        String(etcd.members[memberIndex].isLearner),
        String(etcd.term), String(revision + etcd.term), String(revision + etcd.term),
        etcd.leader == nil ? "etcdserver: no leader" : "",
      ]
      if hasExtraColumns {
        // Without --quota-backend-bytes, 3.6.5 reports 0 and later versions report the default.
        let isNewer: Bool = !version.hasPrefix("3.5.")
        let quota: String = isNewer && version != "3.6.5" ? bytes(2 << 30) : "0 B"
        row.replaceSubrange(3...3, with: [isNewer ? "3.6.0" : "", row[3], row[3], "0%", quota])
        row += ["", "false"]
      }
      rows.append(row)
    }
    if !unreachable.isEmpty, case .members = reply { try system.sleep(.seconds(5)) }
    for endpoint in unreachable {
      system.printError(
        "Failed to get the status of endpoint \(endpoint) (context deadline exceeded)")
    }
    var header = [
      "ENDPOINT", "ID", "VERSION", "DB SIZE", "IS LEADER", "IS LEARNER", "RAFT TERM", "RAFT INDEX",
      "RAFT APPLIED INDEX", "ERRORS",
    ]
    if hasExtraColumns {
      header.replaceSubrange(
        3...3, with: ["STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA"])
      header += ["DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"]
    }
    if flags.format == "json" {
      system.print("[" + objects.joined(separator: ",") + "]")
    } else if !rows.isEmpty {
      show(header, rows, flags, &system)
    }
    return unreachable.isEmpty ? 0 : 1
  }
}

/// `etcdctl endpoint health`.
struct EndpointHealthCommand: EtcdCommand {
  let path = ["endpoint", "health"]
  let flags = [FlagSpec("cluster", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let start = system.now()
    let endpoints = flags.endpoints(try system.store(.members), system)
    var hasQuorum = false
    if endpoints.contains(where: { $0.member != nil }), case .healthy = try system.store(.health) {
      hasQuorum = true
    }
    let took = GoDuration(nanoseconds: (system.now().microseconds - start.microseconds) * 1000)
    let results = endpoints.map { (name: $0.name, isHealthy: hasQuorum && $0.member != nil) }
    let reason = "context deadline exceeded"
    if flags.format == "table" {
      let rows = results.map { [$0, String($1), "\(took)", $1 ? "" : reason] }
      show(["ENDPOINT", "HEALTH", "TOOK", "ERROR"], rows, flags, &system)
    }
    for (name, isHealthy) in results where flags.format != "table" {
      if isHealthy {
        system.print("\(name) is healthy: successfully committed proposal: took = \(took)")
      } else {
        system.printError("\(name) is unhealthy: failed to commit proposal: \(reason)")
      }
    }
    guard results.allSatisfy(\.isHealthy) else { throw .exit(1, "Error: unhealthy cluster") }
    return 0
  }
}

extension EtcdCommand {
  func hex(_ number: UInt64) -> String { String(number, radix: 16) }

  /// Formats a size as go-humanize does, such as `20 kB` or `4.1 MB`.
  func bytes(_ count: Int) -> String {
    var unit = 0
    var tenths = count * 10
    let units = ["B", "kB", "MB", "GB", "TB"]
    while tenths >= 10_000, unit < units.count - 1 {
      unit += 1
      tenths = tenths / 1000
    }
    let isWhole = unit == 0 || tenths >= 100
    return isWhole
      ? "\((tenths + 5) / 10) \(units[unit])" : "\(tenths / 10).\(tenths % 10) \(units[unit])"
  }

  /// Prints rows in the `--write-out` format: a table, JSON, or comma-separated lines.
  func show(
    _ header: [String], _ rows: [[String]], _ flags: EtcdFlags, _ system: inout System
  ) {
    switch flags.format {
    case "table": system.print(EtcdTable.text(header, rows))
    case "json":
      let trees = rows.map { row in
        Value.object(Fields(zip(header, row).map { (Self.field($0), Value.string($1)) }))
      }
      system.print(Value.array(trees).json())
    default: for row in rows { system.print(row.joined(separator: ", ")) }
    }
  }

  /// Converts a column title such as `IS LEADER` to a JSON key such as `isLeader`.
  private static func field(_ title: String) -> String {
    title.lowercased().split(separator: " ").enumerated().map { index, word in
      index == 0 ? String(word) : word.prefix(1).uppercased() + word.dropFirst()
    }.joined()
  }
}

/// A table as `olekukonko/tablewriter` draws it for etcdctl.
enum EtcdTable {
  static func text(_ header: [String], _ rows: [[String]]) -> String {
    let widths = header.indices.map { column in
      ([header] + rows).map { $0[column].count }.max() ?? 0
    }
    let rule =
      "+" + widths.map { String(repeating: "-", count: $0 + 2) }.joined(separator: "+") + "+"
    let title = zip(header, widths).map { text, width in
      let left = (width - text.count) / 2
      return String(repeating: " ", count: left) + text
        + String(repeating: " ", count: width - text.count - left)
    }
    let lines = rows.map { row in
      zip(row, widths).map { text, width in
        String(repeating: " ", count: width - text.count) + text
      }
    }
    func line(_ cells: [String]) -> String { "| " + cells.joined(separator: " | ") + " |" }
    return ([rule, line(title), rule] + lines.map(line) + [rule]).joined(separator: "\n")
  }
}
