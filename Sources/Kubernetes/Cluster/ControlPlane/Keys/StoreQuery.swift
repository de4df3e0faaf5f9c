import Simulation

/// A client's direct request to the store, bypassing the API server.
package enum StoreQuery: Sendable {
  /// `isSerializable` takes a member's own word for it, without asking whether most agree.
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
  /// Changes after a revision, as soon as there are any.
  case watch(KeyRange, after: Int64)
  /// The store's members and their status.
  case members
  /// The same with the size of the database, which takes encoding every object.
  case status
  /// A health check: can the store accept writes now?
  case health
  case save
  /// The contents of a snapshot, by its number.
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
  /// The leases that the query concerned; none if there is no such lease.
  case leases([StoreLease], revision: Int64)
  /// The cluster after a change of its members or its leader.
  case reconfigured(Etcd)
  case healthy
  case snapshot(StoreSnapshot?)
  /// The request timed out.
  case silent
  case refused(String)

  static let compacted = refused("etcdserver: mvcc: required revision has been compacted")
}

/// All that the store held at a moment.
package struct StoreSnapshot: Sendable {
  package let hash: String
  package let revision: Int64
  package let keyCount: Int
  package let size: Int
  let keys: [StoredKey]

  /// The prefix of a file that stands for a snapshot.
  package static let mark = "etcd snapshot "

  package static func hash(in text: String) -> String? {
    text.hasPrefix(mark)
      ? text.dropFirst(mark.count).split(separator: "\n").first.map(String.init) : nil
  }
}

extension System {
  /// Asks the store itself, and exits with the error if it refuses.
  package mutating func store(_ query: StoreQuery) throws(Halt) -> StoreReply {
    let reply = try storeReply(query)
    if case .refused(let reason) = reply { throw .exit(1, "Error: " + reason) }
    return reply
  }

  /// Asks the store itself, and returns a refusal like any other reply.
  package mutating func storeReply(_ query: StoreQuery) throws(Halt) -> StoreReply {
    guard case .store(let reply) = try perform(.store(query)) else {
      preconditionFailure("the store was answered for by something else")
    }
    return reply
  }

  /// True when the store asks its clients for a certificate, as kubeadm sets it up.
  package var storeAsksForCertificate: Bool { world.controlPlane != nil }
  /// True when several etcd processes exist, so that it matters which one a client asks.
  package var storeHasPeers: Bool { world.etcd.members.count > 1 }
}
