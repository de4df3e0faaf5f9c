import Simulation

/// Grants, renews and revokes etcd's leases.
enum EtcdLessor {
  /// One and a half election timeouts, rounded up.
  private static let minimumTTL: Int64 = 2

  /// `MaxLeaseTTL`.
  private static let maximumTTL: Int64 = 9_000_000_000

  static func reply(to query: LeaseQuery, cause: EventID, _ env: inout some EtcdEnvironment)
    -> StoreReply
  {
    var found: [StoreLease] = []
    switch query {
    case .grant(let ttl):
      guard ttl <= Self.maximumTTL else { return .refused("etcdserver: too large lease TTL") }
      env.etcd.grantCount += 1
      // Two bytes of the member's ID, followed by a counter that starts from a time (pkg/idutil).
      let prefix = Int64(env.etcd.members[0].id & 0x7fff) << 48
      let start = (Instant.zero.unixMicroseconds / 1000 & 0xff_ffff_ffff) << 8
      env.etcd.leases.append(
        StoreLease(id: prefix | (start + env.etcd.grantCount), ttl: max(ttl, Self.minimumTTL)))
      return reply(to: .renew(env.etcd.leases[env.etcd.leases.count - 1].id), cause: cause, &env)
    case .list: found = env.etcd.leases.sorted { $0.expiry < $1.expiry }
    case .find(let id): found = env.etcd.leases.filter { $0.id == id }
    case .renew(let id):
      guard let index = env.etcd.leases.firstIndex(where: { $0.id == id }) else { break }
      env.sideEffectCount += 1
      renewLease(at: index, cause: cause, &env)
      found = [env.etcd.leases[index]]
    case .revoke(let id):
      env.sideEffectCount += 1
      found = env.etcd.leases.filter { $0.id == id }
      for lease in found { revoke(lease, cause: cause, &env) }
    }
    return .leases(found, revision: env.api.store.revision)
  }

  /// Restarts a lease's time to live, and sets the leader's timer for its end.
  static func renewLease(at index: Int, cause: EventID, _ env: inout some EtcdEnvironment) {
    guard let leader = env.etcd.leader else { return }
    let delay = env.etcd.leases[index].ttl * 1_000_000
    env.etcd.leases[index].expiry = env.now.after(microseconds: delay)
    env.schedule(
      .wake(.etcd(leader), .reconcile), afterMicroseconds: delay, cause: cause, background: true)
  }

  static func revokeExpiredLeases(cause: EventID, _ env: inout some EtcdEnvironment) {
    for lease in env.etcd.leases where lease.expiry <= env.now { revoke(lease, cause: cause, &env) }
  }

  private static func revoke(_ lease: StoreLease, cause: EventID, _ env: inout some EtcdEnvironment)
  {
    env.etcd.leases.removeAll { $0.id == lease.id }
    let start = env.api.store.revision
    for key in lease.keys.sorted(by: { $0.precedes($1) }) {
      EtcdKV.remove(key, since: start, cause: cause, &env)
    }
    EtcdServer.notifyWatchers(cause: cause, &env)
  }
}
