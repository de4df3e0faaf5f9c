import Hashing
import Simulation
import Wire

/// The state of the etcd cluster: its members, leader, leases, and the keys that are not API
/// objects. API objects and the revision are in the API server's `Store`.
///
/// Raft is not simulated. A leader exists only while a majority of the voting members is up, and
/// writes need a leader.
package struct Etcd: Sendable {
  package struct Member: Sendable {
    package let name: String
    package let address: String
    var scheme = "http"
    /// True while its process runs and can reach the others.
    var isRunning: Bool = true
    package internal(set) var isRemoved: Bool = false
    package internal(set) var isLearner: Bool = false
    /// The ID that it got when it was added again after a removal.
    var assignedID: UInt64?
    var clientListeners: [SocketAddress] = [SocketAddress(.any, 2379)]

    /// True if a client can connect to a port of the member's own address, or of its loopback address.
    package func accepts(_ port: UInt16, onLoopback: Bool) -> Bool {
      isUp
        && clientListeners.contains {
          $0.port == port && ($0.address == .any || $0.address.isLoopback == onLoopback)
        }
    }

    package var isUp: Bool { isRunning && !isRemoved }
    var isVoter: Bool { !isRemoved && !isLearner }
    package var peerURL: String { "\(scheme)://\(address):2380" }
    package var clientURL: String { "\(scheme)://\(address):2379" }
    package var id: UInt64 { assignedID ?? Etcd.memberID(peerURL + "etcd-cluster") }
  }

  /// Every etcd process, including those that have been removed from the cluster.
  package internal(set) var members: [Member]
  /// Members that have been added but have not started.
  package internal(set) var unstarted: [UnstartedMember] = []
  /// The leader's index in `members`; nil while there is no leader.
  package private(set) var leader: Int? = 0
  /// The Raft term, which increases with every election.
  package private(set) var term: Int64 = 2
  /// The last term whose election is in the members' logs.
  var loggedTerm: Int64 = 0
  var leases: [StoreLease] = []
  /// The number of leases that have been granted.
  var grantCount: Int64 = 0
  /// The text of the database file in use, which identifies the store (see `EtcdDataDirectory`).
  var openDatabase = "etcd database 0\n" {
    // A restore discards the membership that the snapshot recorded.
    didSet { resetMembership() }
  }
  /// The databases that were used before, by the text of their file.
  var closedDatabases: [(name: String, keys: [StoredKey])] = []
  /// The oldest revision that clients can still read. The store keeps older ones, for `why`.
  package internal(set) var compacted: Int64 = 0
  /// The time of the API server's last compaction, and the revision then, up to which the next one
  /// compacts.
  var lastCompaction = (at: Instant.zero, revision: Int64(0))
  /// The history of `keys`.
  private(set) var log = PagedArray<KeyChange>()
  /// The keys that are not API objects, in byte order.
  private(set) var keys: [StoredKey] = []

  package init(addresses: [String] = ["127.0.0.1"]) {
    members = addresses.enumerated().map { index, address in
      Member(name: addresses.count == 1 ? "default" : "etcd-\(index + 1)", address: address)
    }
  }

  /// Creates one member for each control plane node, named after the node.
  package init(names: [String], addresses: [String]) {
    members = zip(names, addresses).map { Member(name: $0, address: $1, scheme: "https") }
  }

  /// Derives a member's ID from a hash, as etcd's `computeMemberId` does.
  static func memberID(_ text: String) -> UInt64 {
    SHA1.bytes(of: Array(text.utf8)).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
  }

  package var voterCount: Int {
    members.count(where: \.isVoter) + unstarted.count { !$0.isLearner }
  }
  package var activeVoterCount: Int { members.count { $0.isVoter && $0.isUp } }
  /// The index of the member that will win the next election.
  var candidate: Int? { members.firstIndex { $0.isVoter && $0.isUp } }
  package var hasQuorum: Bool { activeVoterCount > voterCount / 2 }
  package var isReachable: Bool { members.contains(where: \.isUp) }

  mutating func set(_ key: String, _ value: String, revision: Int64) {
    let index = keys.firstIndex { !$0.key.precedes(key) } ?? keys.count
    let old = index < keys.count && keys[index].key == key ? keys.remove(at: index) : nil
    keys.insert(
      StoredKey(
        key: key, value: value, createRevision: old?.createRevision ?? revision,
        modRevision: revision, version: (old?.version ?? 0) + 1), at: index)
    log.append(KeyChange(key: key, revision: revision, old: old, new: keys[index]))
  }

  /// Deletes a key. Returns false if it does not exist.
  mutating func remove(_ key: String, revision: Int64) -> Bool {
    guard let index = keys.firstIndex(where: { $0.key == key }) else { return false }
    log.append(KeyChange(key: key, revision: revision, old: keys.remove(at: index), new: nil))
    return true
  }

  mutating func set(_ index: Int, up isUp: Bool) {
    guard members.indices.contains(index) else { return }
    members[index].isRunning = isUp
    checkLeader()
  }

  /// Ends the leadership of a member that is down or has lost its quorum.
  mutating func checkLeader() {
    if let index = leader, !members[index].isUp || !hasQuorum { leader = nil }
  }

  mutating func elect(_ index: Int) {
    leader = index
    term += 1
  }

  /// Every five minutes, the API server compacts the history up to the revision at its previous
  /// compaction (`--etcd-compaction-interval`).
  mutating func compactWhenDue(at now: Instant, revision: Int64) {
    guard now - lastCompaction.at >= .seconds(300) else { return }
    compacted = max(compacted, lastCompaction.revision)
    lastCompaction = (now, revision)
  }
}
