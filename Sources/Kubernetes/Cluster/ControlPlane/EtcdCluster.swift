import Files
import Simulation

/// Changes etcd's members and leader.
enum EtcdCluster {
  /// Marks a member as up or down. If no leader is left, schedules an election.
  static func setMember(
    _ index: Int, up isUp: Bool, cause: EventID?, _ env: inout some EtcdEnvironment
  ) {
    guard env.etcd.members.indices.contains(index) else { return }
    let leader = env.etcd.leader
    let wasUp = env.etcd.members[index].isUp
    env.etcd.set(index, up: isUp)
    if isUp, env.etcd.members[index].isRemoved, !rejoin(index, &env) {
      return exitRemovedMember(index, cause: cause, &env)
    }
    if !wasUp, env.etcd.members[index].isUp { env.writeEtcdLog(env.etcdLog.knownLeader(at: index)) }
    followMembers(formerLeader: leader, cause: cause, &env)
  }

  /// Handles a member's timer: elects a leader if there is none, and revokes expired leases.
  static func electLeader(cause: EventID, _ env: inout some EtcdEnvironment) {
    if env.etcd.leader == nil, env.etcd.hasQuorum, let candidate = env.etcd.candidate {
      makeLeader(candidate, cause: cause, &env)
    }
    env.api.health.hasStore = env.etcd.leader != nil
    guard env.etcd.leader != nil else { return }
    EtcdLessor.revokeExpiredLeases(cause: cause, &env)
    guard let next = env.storeAccess.nextTry(after: env.now) else {
      return env.answerWaiting(cause: cause)
    }
    env.schedule(
      .wake(.apiServer, .reconnect), afterMicroseconds: next.microseconds - env.now.microseconds,
      cause: cause, background: true)
  }

  static func reconfigure(
    _ change: MembershipChange, cause: EventID, _ env: inout some EtcdEnvironment
  ) -> StoreReply {
    let before = env.etcd
    let time = env.now.unixMicroseconds / 1_000_000
    if let reason = before.refusal(of: change) ?? env.etcd.apply(change, at: time) {
      return .refused("etcdserver: " + reason)
    }
    env.sideEffectCount += 1
    env.writeEtcdLog(env.etcdLog.membership(change))
    followMembers(formerLeader: before.leader, cause: cause, &env)
    for index in env.etcd.members.indices
    where before.members[index].isUp && env.etcd.members[index].isRemoved {
      exitRemovedMember(index, cause: cause, &env)
    }
    return .reconfigured(env.etcd)
  }

  /// Makes one of several machines the only member of an empty cluster, unless it still has data.
  static func bootstrap(on host: String, cause: EventID, _ env: inout some EtcdEnvironment) {
    let disk: String = DiskName.host(host)
    guard env.etcd.members.count > 1, !EtcdDataDirectory.exists(on: disk, in: env.files) else {
      return
    }
    env.etcd.resetMembership()
    for index in env.etcd.members.indices {
      env.etcd.members[index].isRemoved = env.etcd.members[index].name != host
    }
    EtcdDataDirectory.emptyStore(cause: cause, &env)
    EtcdDataDirectory.create(on: disk, database: env.etcd.openDatabase, in: &env.files)
  }

  static func moveLeader(to id: UInt64, cause: EventID, _ env: inout some EtcdEnvironment)
    -> StoreReply
  {
    guard let index = env.etcd.members.firstIndex(where: { $0.id == id && $0.isVoter }) else {
      return .refused("etcdserver: bad leader transferee")
    }
    if let leader = env.etcd.leader, leader != index {
      env.sideEffectCount += 1
      env.writeEtcdLog(env.etcdLog.transfer(from: leader, to: index))
      makeLeader(index, cause: cause, &env)
    }
    return .reconfigured(env.etcd)
  }

  /// Logs the election of the current leader, unless it is logged already.
  static func logElection(_ env: inout some EtcdEnvironment) {
    guard let leader = env.etcd.leader, env.etcd.loggedTerm < env.etcd.term else { return }
    env.etcd.loggedTerm = env.etcd.term
    env.writeEtcdLog(env.etcdLog.election(of: leader))
  }

  /// Applies the consequences of a change in which members are up or can vote.
  private static func followMembers(
    formerLeader: Int?, cause: EventID?, _ env: inout some EtcdEnvironment
  ) {
    if let formerLeader, env.etcd.leader == nil {
      env.writeEtcdLog(env.etcdLog.loss(ofLeader: formerLeader))
      env.record(
        .etcdLeaderLost(env.etcd.members[formerLeader].name, hasQuorum: env.etcd.hasQuorum))
    }
    if !env.etcd.isReachable, env.storeAccess.lostAt == nil { env.storeAccess.lostAt = env.now }
    env.api.health.hasStore = env.etcd.leader != nil
    guard env.etcd.leader == nil, env.etcd.hasQuorum, let candidate = env.etcd.candidate else {
      return
    }
    // Between one and two election timeouts (`--election-timeout`, 1 s).
    env.schedule(
      .wake(.etcd(candidate), .elect), afterMicroseconds: 1_200_000, cause: cause, background: false
    )
  }

  private static func makeLeader(_ index: Int, cause: EventID, _ env: inout some EtcdEnvironment) {
    env.etcd.elect(index)
    env.record(.etcdLeaderElected(env.etcd.members[index].name, term: env.etcd.term))
    logElection(&env)
    // A new leader does not know how much time the leases had left.
    for lease in env.etcd.leases.indices { EtcdLessor.renewLease(at: lease, cause: cause, &env) }
  }

  /// Lets a removed member rejoin. That requires `member add` and an empty data directory, because
  /// the old one holds the old member ID.
  private static func rejoin(_ index: Int, _ env: inout some EtcdEnvironment) -> Bool {
    guard let node = env.controlPlane?.part(.etcd(index))?.node else { return env.etcd.join(index) }
    let disk = DiskName.host(node)
    guard !EtcdDataDirectory.exists(on: disk, in: env.files), env.etcd.join(index) else {
      return false
    }
    EtcdDataDirectory.create(on: disk, database: env.etcd.openDatabase, in: &env.files)
    return true
  }

  /// A member that learns of its removal shuts down.
  private static func exitRemovedMember(
    _ index: Int, cause: EventID?, _ env: inout some EtcdEnvironment
  ) {
    env.writeEtcdLog(env.etcdLog.removal(at: index))
    env.exit(.etcd(index), 0, cause: cause)
  }
}
