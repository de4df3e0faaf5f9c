import Simulation
import Store
import Tree

/// etcd's transactions and writes, which bypass the API server.
enum EtcdKV {
  /// Runs one branch of a transaction as a whole, or refuses it without writing anything.
  static func transact(
    _ comparisons: [KeyComparison], success: [StoreQuery], failure: [StoreQuery], cause: EventID,
    _ env: inout some EtcdEnvironment
  ) -> StoreReply {
    // `--max-txn-ops`.
    guard max(comparisons.count, success.count, failure.count) <= 128 else {
      return .refused("etcdserver: too many operations in txn request")
    }
    if Self.writesKeyTwice(success) || Self.writesKeyTwice(failure) {
      return .refused("etcdserver: duplicate key given in txn request")
    }
    let succeeded = comparisons.allSatisfy {
      $0.holds(for: env.keyspace.storedKeys(in: KeyRange($0.key)).first)
    }
    let operations = succeeded ? success : failure
    for operation in operations {
      if let refusal = refusal(ofOperation: operation, env) { return refusal }
    }
    let start = env.api.store.revision
    let replies = operations.map { perform($0, since: start, cause: cause, &env) }
    EtcdServer.notifyWatchers(cause: cause, &env)
    return .transaction(succeeded: succeeded, replies, revision: env.api.store.revision)
  }

  private static func writesKeyTwice(_ operations: [StoreQuery]) -> Bool {
    operations.contains { operation in
      guard case .put(let key, _, _) = operation else { return false }
      let writes = operations.count { other in
        switch other {
        case .put(let otherKey, _, _): otherKey == key
        case .delete(let range): range.contains(key)
        default: false
        }
      }
      return writes > 1
    }
  }

  private static func refusal(ofOperation operation: StoreQuery, _ env: some EtcdEnvironment)
    -> StoreReply?
  {
    if case .past(_, let revision) = operation { return env.keyspace.refusal(of: revision) }
    guard case .put(let key, let value, let lease) = operation else { return nil }
    if key.isEmpty { return .refused("etcdserver: key is not provided") }
    if value == nil || lease == nil, env.keyspace.storedKeys(in: KeyRange(key)).isEmpty {
      return .refused("etcdserver: key not found")
    }
    if let lease, lease != 0, !env.etcd.leases.contains(where: { $0.id == lease }) {
      return .refused("etcdserver: requested lease not found")
    }
    return nil
  }

  private static func perform(
    _ operation: StoreQuery, since start: Int64, cause: EventID, _ env: inout some EtcdEnvironment
  ) -> StoreReply {
    switch operation {
    case .put(let key, let value, let lease):
      let old = env.keyspace.storedKeys(in: KeyRange(key))
      put(key, value ?? old.first?.value ?? "", since: start, cause: cause, &env)
      if let lease { env.etcd.attach(key, to: lease) }
      return .done(old, revision: env.api.store.revision)
    case .delete(let range):
      let keys = env.keyspace.storedKeys(in: range)
      for key in keys { remove(key.key, since: start, cause: cause, &env) }
      return .done(keys, revision: env.api.store.revision)
    default: return EtcdServer.reply(to: operation, cause: cause, &env)
    }
  }

  /// Writes a key, as an API object if it decodes as one. Other keys that are written with the same
  /// `start` revision share one new revision, as in a transaction.
  static func put(
    _ key: String, _ value: String, since start: Int64? = nil, cause: EventID,
    _ env: inout some EtcdEnvironment
  ) {
    guard let object = env.keyspace.objectKey(of: key), let tree = try? Value(json: value),
      let record = try? env.api.types[object.kind].decode(tree), record.key == object.key
    else {
      if env.api.store.revision == start ?? env.api.store.revision { env.api.store.skipRevision() }
      env.etcd.set(key, value, revision: env.api.store.revision)
      return
    }
    let before = env.api.store.history.endIndex
    _ = env.api.store.put(record, kind: object.kind, at: env.now, cause: cause)
    env.announce(since: before, cause: cause, background: false)
  }

  static func remove(
    _ key: String, since start: Int64? = nil, cause: EventID, _ env: inout some EtcdEnvironment
  ) {
    env.etcd.attach(key, to: 0)
    let isFirst = env.api.store.revision == start ?? env.api.store.revision
    if env.etcd.remove(key, revision: env.api.store.revision + (isFirst ? 1 : 0)) {
      if isFirst { env.api.store.skipRevision() }
      return
    }
    guard let object = env.keyspace.objectKey(of: key) else { return }
    let before = env.api.store.history.endIndex
    _ = env.api.store.delete(object.kind, object.key, at: env.now, cause: cause)
    env.announce(since: before, cause: cause, background: false)
  }
}
