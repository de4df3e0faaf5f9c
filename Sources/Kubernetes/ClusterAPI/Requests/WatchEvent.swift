import Resources
import Store

/// One event of a watch: an object that was added, modified or deleted.
public struct WatchEvent: Sendable {
  public let watch: WatchID
  public let kind: Int
  public let type: WatchEventType
  public let record: any Record
  public let revision: Int64

  public init(watch: WatchID, kind: Int, type: WatchEventType, record: any Record, revision: Int64)
  {
    self.watch = watch
    self.kind = kind
    self.type = type
    self.record = record
    self.revision = revision
  }
}
