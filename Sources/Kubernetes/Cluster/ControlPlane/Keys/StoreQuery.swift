import Resources
import Simulation

/// A client's direct request to the store, bypassing the API server.
package enum StoreQuery: Sendable {
  /// `isSerializable` takes a member's own word for it, without asking whether most agree.
  case range(KeyRange, isSerializable: Bool)
  /// The keys as they were at a revision.
  case past(KeyRange, Int64)
  /// Drops the history before a revision.
  case compact(Int64)
  case put(String, String)
  case delete(KeyRange)
  /// Changes after a revision, as soon as there are any.
  case watch(KeyRange, after: Int64)
  /// The store's members and their status.
  case members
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
    case .members, .snapshot: true
    default: false
    }
  }
}

package enum StoreReply: Sendable {
  case keys([StoredKey], revision: Int64)
  /// Success; for deletions, the keys are those that were deleted.
  case done([StoredKey], revision: Int64)
  case changes([KeyChange], revision: Int64)
  case members(Etcd, revision: Int64, size: Int)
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
  /// Asks the store itself.
  package mutating func store(_ query: StoreQuery) throws(Halt) -> StoreReply {
    guard case .store(let reply) = try perform(.store(query)) else {
      preconditionFailure("the store was answered for by something else")
    }
    if case .refused(let reason) = reply { throw .exit(1, "Error: " + reason) }
    return reply
  }

  /// True when the store asks its clients for a certificate, as kubeadm sets it up.
  package var storeAsksForCertificate: Bool { world.controlPlane != nil }
}
