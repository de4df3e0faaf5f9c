import Cluster
import Flags
import Simulation
import Tree

/// A command that makes one key-value request, so it can also be part of a transaction.
protocol KeyCommand: EtcdCommand {
  func query(_ flags: EtcdFlags, input: String) throws(Halt) -> StoreQuery
  /// The reply as lines of the simple format, and as JSON fields other than the header.
  func output(_ reply: StoreReply, _ flags: EtcdFlags) -> (
    lines: [String], fields: [(String, Value)]
  )
}

extension KeyCommand {
  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let reply = try system.store(try query(flags, input: input))
    switch reply {
    case .keys(_, let revision), .done(_, let revision):
      let (lines, fields) = output(reply, flags)
      for line in flags.format == "simple" ? lines : [EtcdJSON.response(revision, fields)] {
        system.print(line)
      }
      if case .keys(let keys, _) = reply,
        !flags.has("keys-only"), !flags.has("count-only"),
        keys.contains(where: { $0.key.hasPrefix("/registry/") })
      {
        system.report(EtcdLimitations.values["protobuf values in etcd"]?.asDifference)
      }
      return 0
    default: throw EtcdFlags.timeoutError
    }
  }
}

/// `etcdctl get KEY [END]`.
struct GetCommand: KeyCommand {
  let path = ["get"]
  let flags = [
    FlagSpec("prefix", nil, .bool), FlagSpec("from-key", nil, .bool),
    FlagSpec("keys-only", nil, .bool), FlagSpec("count-only", nil, .bool),
    FlagSpec("print-value-only", nil, .bool), FlagSpec("limit", nil, .int), FlagSpec("consistency"),
    FlagSpec("sort-by"), FlagSpec("order"), FlagSpec("rev", nil, .int),
  ]

  func query(_ flags: EtcdFlags, input: String) throws(Halt) -> StoreQuery {
    let range = try flags.range("get")
    let consistency = flags.value("consistency") ?? "l"
    guard ["l", "s"].contains(consistency) else {
      throw .exit(128, "Error: unknown consistency flag \"\(consistency)\"")
    }
    if flags.has("keys-only"), flags.has("count-only") {
      throw .exit(
        128, "Error: `--keys-only` and `--count-only` cannot be set at the same time, choose one")
    }
    let revision = flags.value("rev").flatMap { Int64($0) } ?? 0
    return revision > 0 ? .past(range, revision) : .range(range, isSerializable: consistency == "s")
  }

  func output(_ reply: StoreReply, _ flags: EtcdFlags) -> (
    lines: [String], fields: [(String, Value)]
  ) {
    guard case .keys(var keys, _) = reply else { return ([], []) }
    sort(&keys, flags)
    let count = keys.count
    if let limit = flags.value("limit").flatMap({ Int($0) }), limit > 0 {
      keys = Array(keys.prefix(limit))
    }
    if flags.has("count-only") { keys = [] }
    let isKeysOnly = flags.has("keys-only")
    let lines = keys.flatMap { key in
      (flags.has("print-value-only") ? [] : [key.key]) + [isKeysOnly ? "" : key.value]
    }
    let trees = keys.map { EtcdJSON.tree($0, omitsValue: isKeysOnly) }
    return (lines, [("kvs", .array(trees)), ("count", .int(Int64(count)))])
  }

  private func sort(_ keys: inout [StoredKey], _ flags: EtcdFlags) {
    switch flags.value("sort-by")?.uppercased() {
    case "CREATE"?: keys.sort { $0.createRevision < $1.createRevision }
    case "MODIFY"?: keys.sort { $0.modRevision < $1.modRevision }
    case "VERSION"?: keys.sort { $0.version < $1.version }
    case "VALUE"?: keys.sort { $0.value.precedes($1.value) }
    default: break
    }
    if flags.value("order")?.uppercased() == "DESCEND" { keys.reverse() }
  }
}

/// `etcdctl put KEY VALUE`.
struct PutCommand: KeyCommand {
  let path = ["put"]
  let flags = [
    FlagSpec("prev-kv", nil, .bool), FlagSpec("lease"), FlagSpec("ignore-value", nil, .bool),
    FlagSpec("ignore-lease", nil, .bool),
  ]

  func query(_ flags: EtcdFlags, input: String) throws(Halt) -> StoreQuery {
    let words = flags.arguments
    let keepsValue = flags.has("ignore-value")
    if keepsValue, words.count > 1 {
      throw .exit(128, "Error: put command needs only 1 argument when 'ignore-value' is set")
    }
    guard words.count >= 2 || words.count == 1 && (keepsValue || !input.isEmpty) else {
      throw .exit(128, "Error: put command needs 1 argument and input from stdin or 2 arguments")
    }
    let text = flags.value("lease") ?? "0"
    guard let lease = Int64(text, radix: 16) else {
      let problem = EtcdFlags.parseError("ParseInt", text, radix: 16)
      throw .exit(128, "Error: bad lease ID (\(problem)), expecting ID in Hex")
    }
    if flags.has("ignore-lease"), lease != 0 {
      throw .exit(1, "Error: etcdserver: lease is provided")
    }
    let value: String = words.count > 1 ? words[1] : input
    return .put(
      words[0], keepsValue ? nil : value,
      lease: flags.has("ignore-lease") ? nil : lease)
  }

  func output(_ reply: StoreReply, _ flags: EtcdFlags) -> (
    lines: [String], fields: [(String, Value)]
  ) {
    guard flags.has("prev-kv"), case .done(let keys, _) = reply, let old = keys.first else {
      return (["OK"], [])
    }
    return (["OK", old.key, old.value], [("prev_kv", EtcdJSON.tree(old, omitsValue: false))])
  }
}

/// `etcdctl del KEY [END]`.
struct DelCommand: KeyCommand {
  let path = ["del"]
  let flags = [
    FlagSpec("prefix", nil, .bool), FlagSpec("from-key", nil, .bool),
    FlagSpec("prev-kv", nil, .bool),
  ]

  func query(_ flags: EtcdFlags, input: String) throws(Halt) -> StoreQuery {
    .delete(try flags.range("del"))
  }

  func output(_ reply: StoreReply, _ flags: EtcdFlags) -> (
    lines: [String], fields: [(String, Value)]
  ) {
    guard case .done(let keys, _) = reply else { return ([], []) }
    let previous = flags.has("prev-kv") ? keys.flatMap { [$0.key, $0.value] } : []
    return ([String(keys.count)] + previous, [("deleted", .int(Int64(keys.count)))])
  }
}

/// `etcdctl watch KEY [END]`: prints changes until it is interrupted.
struct WatchCommand: EtcdCommand {
  let path = ["watch"]
  let flags = [
    FlagSpec("prefix", nil, .bool), FlagSpec("from-key", nil, .bool), FlagSpec("rev", nil, .int),
    FlagSpec("prev-kv", nil, .bool), FlagSpec("interactive", "i", .bool),
    FlagSpec("progress-notify", nil, .bool),
  ]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let range = try flags.range("watch")
    var lastRevision: Int64
    if let startRevision = flags.value("rev").flatMap({ Int64($0) }) {
      lastRevision = startRevision -| 1
    } else {
      // Any read returns the current revision, so ask for a key that is unlikely to exist.
      guard
        case .keys(_, let revision) = try system.store(
          .range(KeyRange("\u{1}"), isSerializable: false))
      else { throw EtcdFlags.timeoutError }
      lastRevision = revision
    }
    while case .changes(let changes, let revision) = try system.store(
      .watch(range, after: lastRevision))
    {
      for change in changes {
        system.print(change.new == nil ? "DELETE" : "PUT")
        if flags.has("prev-kv"), let old = change.old { system.print(old.key + "\n" + old.value) }
        system.print(change.key + "\n" + (change.new?.value ?? ""))
      }
      lastRevision = revision
    }
    return 0
  }
}

/// Formats responses for `--write-out=json`, in which keys and values are Base64-encoded.
enum EtcdJSON {
  /// The cluster ID, as `etcdctl` reports it for the default cluster token.
  static let clusterID: Int64 = 1_478_371_120_148_498_443

  static func tree(_ key: StoredKey, omitsValue: Bool) -> Value {
    var tree: Value = [
      "key": .string(Base64.encoded(key.key.bytes)), "create_revision": .int(key.createRevision),
      "mod_revision": .int(key.modRevision), "version": .int(key.version),
    ]
    if !omitsValue { tree["value"] = .string(Base64.encoded(key.value.bytes)) }
    if key.lease != 0 { tree["lease"] = .int(key.lease) }
    return tree
  }

  static func header(_ revision: Int64) -> Value {
    ["cluster_id": .int(clusterID), "revision": .int(revision), "raft_term": 2]
  }

  static func response(_ revision: Int64, _ fields: [(String, Value)]) -> String {
    var tree: Value = ["header": header(revision)]
    for (name, field) in fields { tree[name] = field }
    return tree.json()
  }
}
