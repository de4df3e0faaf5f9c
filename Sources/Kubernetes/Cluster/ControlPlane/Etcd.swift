import Hashing
import Simulation

/// The members of the store: while most of them can speak to each other, one leads, and only then is anything written.
package struct Etcd: Sendable {
  package struct Member: Sendable {
    package let name: String
    package let address: String
    var scheme = "http"
    package fileprivate(set) var isUp = true

    package var peerURL: String { "\(scheme)://\(address):2380" }
    package var clientURL: String { "\(scheme)://\(address):2379" }
    /// As etcd makes it of the address at which the others find it (`computeMemberId`).
    package var id: UInt64 {
      SHA1.bytes(of: Array((peerURL + "etcd-cluster").utf8)).prefix(8).reduce(0) {
        $0 << 8 | UInt64($1)
      }
    }
  }

  package private(set) var members: [Member]
  /// The leader's place; nil while there is none.
  package private(set) var leader: Int? = 0
  /// Grows with every election.
  package private(set) var term: Int64 = 2
  /// The text of the database file that the store works on, and the keys of those that it has worked on before.
  var openDatabase = "etcd database 0\n"
  var closedDatabases: [(name: String, keys: [StoredKey])] = []
  /// The oldest revision that clients can still read. The model keeps older ones, for `why`.
  package internal(set) var compacted: Int64 = 0
  /// The API server's last compaction, with the revision of that time: the next one goes up to there.
  var lastCompaction = (at: Instant.zero, revision: Int64(0))
  /// The writes to keys that are no object's.
  private(set) var log = PagedArray<KeyChange>()
  /// Keys that are no object's, in byte order.
  private(set) var keys: [StoredKey] = []

  package init(addresses: [String] = ["127.0.0.1"]) {
    members = addresses.enumerated().map { place, address in
      Member(name: addresses.count == 1 ? "default" : "etcd-\(place + 1)", address: address)
    }
  }

  /// A member on each machine of a control plane, with its name.
  package init(names: [String], addresses: [String]) {
    members = zip(names, addresses).map { Member(name: $0, address: $1, scheme: "https") }
  }

  package var hasQuorum: Bool { members.count(where: \.isUp) > members.count / 2 }
  package var isReachable: Bool { members.contains(where: \.isUp) }

  mutating func set(_ key: String, _ value: String, revision: Int64) {
    let place = keys.firstIndex { !$0.key.precedes(key) } ?? keys.count
    let old = place < keys.count && keys[place].key == key ? keys.remove(at: place) : nil
    keys.insert(
      StoredKey(
        key: key, value: value, createRevision: old?.createRevision ?? revision,
        modRevision: revision, version: (old?.version ?? 0) + 1), at: place)
    log.append(KeyChange(key: key, revision: revision, old: old, new: keys[place]))
  }

  /// False where there is no such key.
  mutating func remove(_ key: String, revision: Int64) -> Bool {
    guard let place = keys.firstIndex(where: { $0.key == key }) else { return false }
    log.append(KeyChange(key: key, revision: revision, old: keys.remove(at: place), new: nil))
    return true
  }

  mutating func set(_ place: Int, up isUp: Bool) {
    guard members.indices.contains(place) else { return }
    members[place].isUp = isUp
    if !isUp, leader == place || !hasQuorum { leader = nil }
  }

  /// The first member that is up stands for election, and is chosen where most are there.
  mutating func elect() {
    guard leader == nil, hasQuorum, let place = members.firstIndex(where: \.isUp) else { return }
    leader = place
    term += 1
  }
}
