import Simulation
import Store
import Tree

/// Answers the requests that clients such as etcdctl send directly to etcd.
enum EtcdServer {
  /// The microseconds after which a client gives up (`--command-timeout`).
  private static let commandTimeout: Int64 = 5_000_000

  private static func canAnswer(_ query: StoreQuery, _ env: some EtcdEnvironment) -> Bool {
    // Reading a snapshot file needs no running member.
    if case .snapshot = query { return true }
    // A managed cluster's etcd is not reachable.
    if env.isManaged { return false }
    // A single member can refuse a change, because the strict reconfiguration check is local.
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

  /// Starts handling a process's request. A watch returns or waits for changes. Any other request
  /// is answered by `reply` after a disk write's latency, or after the client's timeout.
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
    // Pseudorandom, from 0.9 to 4.5 ms.
    let diskLatency = 900 + Int64(cause.number &* 2_654_435_761 % 3_600)
    let delay = canAnswer(query, env) ? diskLatency : Self.commandTimeout
    env.schedule(
      .wake(.process(pid), .start), afterMicroseconds: delay, cause: cause, background: false)
  }

  /// Executes a request whose delay has passed, and returns the reply.
  static func reply(to query: StoreQuery, cause: EventID, _ env: inout some EtcdEnvironment)
    -> StoreReply
  {
    guard canAnswer(query, env) else { return .timedOut }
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
    case .watch: return .timedOut
    }
  }

  /// Resumes the processes whose watched keys have changed.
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
