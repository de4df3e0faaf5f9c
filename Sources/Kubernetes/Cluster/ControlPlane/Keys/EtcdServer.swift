import Simulation
import Store
import Tree

/// Answers the requests that clients such as etcdctl send directly to etcd.
enum EtcdServer {
  /// A client gives up after five seconds (`--command-timeout`).
  private static let patience: Int64 = 5_000_000

  private static func canAnswer(_ query: StoreQuery, _ env: some EtcdEnvironment) -> Bool {
    // A snapshot is a file: no member is asked.
    if case .snapshot = query { return true }
    // A provider's store is out of reach.
    if env.isManaged { return false }
    // The member that is asked runs the strict reconfiguration check by itself.
    if case .reconfigure(let change) = query, env.etcd.refusal(of: change) != nil {
      return env.etcd.isReachable
    }
    if case .moveLeader(let id) = query,
      env.etcd.members.contains(where: { $0.id == id && $0.isVoter && !$0.isUp })
    {
      return false
    }
    return query.isLocal ? env.etcd.isReachable : env.etcd.leader != nil
  }

  /// Sets about a program's question: a disk is written to before a proposal counts as committed.
  static func receive(
    _ query: StoreQuery, for pid: Int, cause: EventID, _ env: inout some EtcdEnvironment
  ) {
    if case .watch(let range, let revision) = query, canAnswer(query, env) {
      if revision < env.etcd.compacted - 1 {
        return env.resolve(pid, .store(.compacted), cause: cause)
      }
      let changes = env.keyspace.changes(in: range, after: revision)
      if !changes.isEmpty {
        return env.resolve(
          pid, .store(.changes(changes, revision: env.api.store.revision)), cause: cause)
      }
      if !env.storeWatchers.contains(pid) { env.storeWatchers.append(pid) }
      return
    }
    let disk = 900 + Int64(cause.number &* 2_654_435_761 % 3_600)
    env.schedule(
      .wake(.process(pid), .start), afterMicroseconds: canAnswer(query, env) ? disk : Self.patience,
      cause: cause, background: false)
  }

  /// The answer when it is due.
  static func reply(to query: StoreQuery, cause: EventID, _ env: inout some EtcdEnvironment)
    -> StoreReply
  {
    guard canAnswer(query, env) else { return .silent }
    let revision = env.api.store.revision
    switch query {
    case .range(let range, _): return .keys(env.keyspace.storedKeys(in: range), revision: revision)
    case .past(let range, let past):
      return env.keyspace.refusal(of: past)
        ?? .keys(env.keyspace.storedKeys(in: range, at: past), revision: revision)
    case .compact(let past):
      if let refusal = past == env.etcd.compacted ? .compacted : env.keyspace.refusal(of: past) {
        return refusal
      }
      env.etcd.compacted = past
      env.sideEffectCount += 1
      return .done([], revision: revision)
    case .put, .delete:
      let result = EtcdKV.transact([], success: [query], failure: [], cause: cause, &env)
      guard case .transaction(_, let replies, _) = result else { return result }
      return replies[0]
    case .transaction(let comparisons, let success, let failure):
      return EtcdKV.transact(comparisons, success: success, failure: failure, cause: cause, &env)
    case .lease(let query): return EtcdLessor.reply(to: query, cause: cause, &env)
    case .reconfigure(let change): return EtcdCluster.reconfigure(change, cause: cause, &env)
    case .moveLeader(let id): return EtcdCluster.moveLeader(to: id, cause: cause, &env)
    case .members: return .members(env.etcd, revision: revision, size: nil)
    case .status:
      return .members(
        env.etcd, revision: revision, size: Keyspace.size(of: env.keyspace.storedKeys(in: .all)))
    case .health: return .healthy
    case .save:
      let keys = env.keyspace.storedKeys(in: .all)
      var hash = TextHash()
      for key in keys { hash.mix(key.key + key.value) }
      let snapshot = StoreSnapshot(
        hash: hexadecimal(UInt64(UInt(bitPattern: hash.value)), digits: 8), revision: revision,
        keyCount: keys.count, size: Keyspace.size(of: keys), keys: keys)
      env.snapshots.append(snapshot)
      return .snapshot(snapshot)
    case .snapshot(let hash): return .snapshot(env.snapshots.last { $0.hash == hash })
    case .watch: return .silent
    }
  }

  /// Tells those who watch the store of what has been committed.
  static func notifyWatchers(cause: EventID, _ env: inout some EtcdEnvironment) {
    for pid in env.storeWatchers {
      guard env.processes[pid].isRunning,
        case .store(.watch(let range, let revision))? = env.processes[pid].tape.pending
      else {
        env.storeWatchers.removeAll { $0 == pid }
        continue
      }
      let changes = env.keyspace.changes(in: range, after: revision)
      if changes.isEmpty { continue }
      env.storeWatchers.removeAll { $0 == pid }
      env.resolve(pid, .store(.changes(changes, revision: env.api.store.revision)), cause: cause)
    }
  }
}
