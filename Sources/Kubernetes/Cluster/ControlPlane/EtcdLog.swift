import Servers
import Simulation
import Tree

/// The log lines of etcd's members about elections and membership. The source locations are those
/// of etcd 3.5.16.
struct EtcdLog {
  struct Line {
    /// The index of the member that logs it.
    let member: Int
    let text: String
  }

  let etcd: Etcd
  let now: Instant

  private var runningMembers: [Int] { etcd.members.indices.filter { etcd.members[$0].isUp } }

  private func memberID(_ index: Int) -> String { String(etcd.members[index].id, radix: 16) }

  func election(of leader: Int) -> [Line] {
    let id = memberID(leader)
    let term = etcd.term
    return [
      raft("raft.go:773", "\(id) is starting a new election at term \(term - 1)", at: leader),
      raft("raft.go:699", "\(id) became candidate at term \(term)", at: leader),
      raft("raft.go:751", "\(id) became leader at term \(term)", at: leader),
    ] + runningMembers.flatMap(knownLeader)
  }

  /// What a member logs when it finds the leader.
  func knownLeader(at index: Int) -> [Line] {
    guard let leader = etcd.leader else { return [] }
    let id = memberID(index)
    let term = etcd.term
    let elected = raft(
      "node.go:329", "raft.node: \(id) elected leader \(memberID(leader)) at term \(term)",
      at: index)
    if index == leader { return [elected] }
    return [raft("raft.go:686", "\(id) became follower at term \(term)", at: index), elected]
  }

  func loss(ofLeader leader: Int) -> [Line] {
    let id = memberID(leader)
    let lost = runningMembers.map { index in
      raft(
        "node.go:335", "raft.node: \(memberID(index)) lost leader \(id) at term \(etcd.term)",
        at: index)
    }
    guard etcd.members[leader].isUp else { return lost }
    let stepDown = raft(
      "raft.go:1002", "\(id) stepped down to follower since quorum is not active", level: "warn",
      at: leader)
    return [stepDown] + lost
  }

  func transfer(from leader: Int, to index: Int) -> [Line] {
    let message =
      "\(memberID(index)) [term \(etcd.term)] received MsgTimeoutNow from \(memberID(leader)) and starts an election to get leadership."
    return [raft("raft.go:1447", message, at: index)]
  }

  func membership(_ change: MembershipChange) -> [Line] {
    let entry: (line: Int, message: String, field: String, id: UInt64)
    switch change {
    case .add: entry = (421, "added member", "added-peer-id", etcd.unstarted.last?.id ?? 0)
    case .remove(let id): entry = (472, "removed member", "removed-remote-peer-id", id)
    case .promote: return []
    }
    return runningMembers.map { index in
      line(
        "info", "membership/cluster.go:\(entry.line)", entry.message,
        [("local-member-id", memberID(index)), (entry.field, String(entry.id, radix: 16))],
        at: index)
    }
  }

  func removal(at index: Int) -> [Line] {
    [
      line(
        "warn", "etcdserver/server.go:1154", "server error",
        [("error", "the member has been permanently removed from the cluster")], at: index),
      line(
        "warn", "etcdserver/server.go:1155", "data-dir used by this member must be removed", [],
        at: index),
    ]
  }

  private func raft(
    _ caller: String, _ message: String, level: String = "info", at index: Int
  ) -> Line {
    line(level, "v3@v3.5.16/" + caller, message, [], logger: "raft", at: index)
  }

  private func line(
    _ level: String, _ caller: String, _ message: String, _ details: [(String, String)],
    logger: String? = nil, at index: Int
  ) -> Line {
    var fields = [
      ("level", level), ("ts", Timestamp(microseconds: now.unixMicroseconds).microText),
    ]
    if let logger { fields.append(("logger", logger)) }
    fields += [("caller", caller), ("msg", message)] + details
    let text =
      "{" + fields.map { goQuoted($0.0) + ":" + goQuoted($0.1) }.joined(separator: ",") + "}"
    return Line(member: index, text: text)
  }
}
