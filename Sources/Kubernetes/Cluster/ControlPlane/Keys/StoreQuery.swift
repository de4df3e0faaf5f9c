import Simulation

/// A client's direct request to the store, bypassing the API server.
package enum StoreQuery: Sendable {
  /// Reads keys. A serializable read is served by one member, without a quorum.
  case range(KeyRange, isSerializable: Bool)
  /// The keys as they were at a revision.
  case past(KeyRange, Int64)
  /// Drops the history before a revision.
  case compact(Int64)
  /// A nil value or lease keeps the key's current one; lease 0 means none.
  case put(String, String?, lease: Int64?)
  case delete(KeyRange)
  /// Runs one of two lists of reads and writes, depending on whether all comparisons hold.
  case transaction([KeyComparison], success: [StoreQuery], failure: [StoreQuery])
  case lease(LeaseQuery)
  case reconfigure(MembershipChange)
  /// Transfers the leadership to the member with an ID.
  case moveLeader(UInt64)
  /// Waits for changes after a revision.
  case watch(KeyRange, after: Int64)
  /// The store's members and their status.
  case members
  /// Like `members`, with the size of the database, which requires encoding every object.
  case status
  /// A health check: can the store accept writes now?
  case health
  /// Takes a snapshot.
  case save
  /// Looks up a saved snapshot by its hash.
  case snapshot(String)

  var isWatch: Bool { if case .watch = self { true } else { false } }
  /// True when a single member can answer the query by itself.
  var isLocal: Bool {
    switch self {
    case .range(_, let isSerializable): isSerializable
    case .members, .status, .snapshot: true
    default: false
    }
  }
}

package enum StoreReply: Sendable {
  case keys([StoredKey], revision: Int64)
  /// Success, with the keys as they were before the write.
  case done([StoredKey], revision: Int64)
  case changes([KeyChange], revision: Int64)
  case members(Etcd, revision: Int64, size: Int?)
  case transaction(succeeded: Bool, [StoreReply], revision: Int64)
  /// The leases that the query matched; empty if there is no such lease.
  case leases([StoreLease], revision: Int64)
  /// The cluster after a change of its members or its leader.
  case reconfigured(Etcd)
  case healthy
  case snapshot(StoreSnapshot?)
  /// The request timed out.
  case timedOut
  case refused(String)

  static let compacted = refused("etcdserver: mvcc: required revision has been compacted")
}

/// The contents of etcd at one revision, from `etcdctl snapshot save`.
package struct StoreSnapshot: Sendable {
  package let hash: String
  package let revision: Int64
  package let keyCount: Int
  package let size: Int
  let keys: [StoredKey]

  /// A snapshot file holds only this prefix and the snapshot's hash.
  package static let mark = "etcd snapshot "

  package static func hash(in text: String) -> String? {
    text.hasPrefix(mark)
      ? text.dropFirst(mark.count).split(separator: "\n").first.map(String.init) : nil
  }
}

extension System {
  /// Sends a request directly to etcd, and exits with the error if etcd refuses it.
  package mutating func store(_ query: StoreQuery) throws(Halt) -> StoreReply {
    let reply = try storeReply(query)
    if case .refused(let reason) = reply { throw .exit(1, "Error: " + reason) }
    return reply
  }

  /// Sends a request directly to etcd, and returns a refusal like any other reply.
  package mutating func storeReply(_ query: StoreQuery) throws(Halt) -> StoreReply {
    guard case .store(let reply) = try perform(.store(query)) else {
      preconditionFailure("the store was answered for by something else")
    }
    return reply
  }

  /// True if etcd requires client certificates, as it does under kubeadm.
  package var storeAsksForCertificate: Bool { world.controlPlane != nil }
  /// True when several etcd processes exist, so that it matters which one a client asks.
  package var storeHasPeers: Bool { world.etcd.members.count > 1 }
}
