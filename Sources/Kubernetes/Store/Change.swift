import Resources
import Simulation

/// One committed write: an entry in etcd's log, with the event that caused it.
public struct Change: Sendable {
  public let revision: Int64
  public let at: Instant
  /// The event that committed the write, or nil for a world's initial objects.
  public let cause: EventID?
  /// The kind's index in the store.
  public let kind: Int
  /// The previous version, or nil for a creation. For a deletion, it carries the deletion's
  /// revision.
  public let old: (any Record)?
  /// The written version, or nil for a deletion.
  public let new: (any Record)?

  public var key: ObjectKey { new?.key ?? old?.key ?? ObjectKey("", "") }
  /// The written version, or the last version of a deleted object.
  public var record: any Record {
    guard let record = new ?? old else { preconditionFailure("a change without an object") }
    return record
  }
}

/// The error for a read from a revision that etcd has already compacted (410 Gone).
public struct Compacted: Error, Sendable {
  public let requested: Int64
  public let oldest: Int64
}
