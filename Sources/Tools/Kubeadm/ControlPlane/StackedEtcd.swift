import Cluster
import Simulation

/// Adds and removes the etcd member of a control plane node (cmd/kubeadm/app/phases/etcd/local.go).
enum StackedEtcd {
  /// kubeadm's `timeouts.etcdAPICall`.
  private static let timeoutSeconds: Int = 120

  /// The current members; empty if none responds.
  static func members(_ system: inout System) throws(Halt) -> [Etcd.Member] {
    guard case .members(let etcd, _, _) = try system.storeReply(.members) else { return [] }
    return etcd.members.filter { !$0.isRemoved }
  }

  static func checkHealth(_ system: inout System) throws(Halt) {
    system.print("[check-etcd] Checking that the etcd cluster is healthy")
    guard try members(&system).contains(where: { !$0.isUp }) else { return }
    try system.sleep(.seconds(Int64(timeoutSeconds)))
    guard let member = try members(&system).first(where: { !$0.isUp }) else { return }
    system.explain(KubeadmReasons.deadMember(member.name))
    throw Kubeadm.failure(
      "check-etcd",
      "etcd cluster is not healthy: failed to dial endpoint \(member.clientURL) with maintenance client: context deadline exceeded"
    )
  }

  /// Adds this machine's member as a learner, and promotes it once it has caught up. Only then does
  /// it count toward the quorum.
  static func join(_ files: ControlPlaneFiles, _ system: inout System) throws(Halt) {
    func failure(_ text: String) -> Halt {
      Kubeadm.failure(
        "control-plane-join/etcd", "error creating local etcd static pod manifest file: " + text)
    }
    guard case .members(let etcd, _, _) = try system.storeReply(.members) else {
      throw failure("context deadline exceeded")
    }
    let peers: [Etcd.ListedMember] = etcd.listing.filter { !$0.peerURLs.contains(files.peerURL) }
    if peers.count == etcd.listing.count,
      let error = try change(.add(peerURLs: [files.peerURL], isLearner: true), &system)
    {
      throw failure(error)
    }
    system.print("[etcd] Announced new etcd member joining to the existing etcd cluster")
    files.writeEtcdManifest(
      peers: peers.flatMap { peer in peer.peerURLs.map { "\(peer.name)=\($0)" } }, &system)
    let isVoter: Bool = try system.wait(seconds: timeoutSeconds) { system throws(Halt) in
      guard let localMember = try members(&system).first(where: { $0.peerURL == files.peerURL })
      else {
        return false
      }
      return localMember.isLearner ? try change(.promote(localMember.id), &system) == nil : true
    }
    guard isVoter else {
      throw failure("etcdserver: can only promote a learner member which is in sync with leader")
    }
    system.print(
      "[etcd] Waiting for the new etcd member to join the cluster. This can take up to 40s")
  }

  /// Removes this machine's member, unless it is the last one.
  static func leave(_ system: inout System) throws(Halt) {
    let all = try members(&system)
    let host = system.hostName
    guard all.count > 1, let localMember = all.first(where: { $0.name == host }),
      let error = try change(.remove(localMember.id), &system)
    else { return }
    system.warn(
      "removeetcdmember.go:69] [reset] Failed to remove etcd member: \(error), please manually remove this etcd member using etcdctl"
    )
  }

  /// Returns etcd's error, if any.
  private static func change(_ change: MembershipChange, _ system: inout System) throws(Halt)
    -> String?
  {
    switch try system.storeReply(.reconfigure(change)) {
    case .reconfigured: nil
    case .refused(let error): error
    default: "context deadline exceeded"
    }
  }
}
