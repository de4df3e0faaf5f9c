import Resources
import Tree

/// A response of the API server.
public struct Response: Sendable {
  public enum Body: Sendable {
    case record(any Record)
    // Indirect, because a response is copied several times and most hold a single object.
    indirect case list(ObjectList)
    indirect case table(ObjectTable)
    indirect case tree(Value)
    indirect case failure(Status)
    /// The watch has begun; its events follow.
    case watching(WatchID)
  }

  public var body: Body
  /// The messages of the `Warning` headers, in order.
  public var warnings: [String] = []
  /// True when the write created a new object.
  public var isCreated = false

  public init(_ body: Body, warnings: [String] = []) {
    self.body = body
    self.warnings = warnings
  }

  public var record: (any Record)? { if case .record(let record) = body { record } else { nil } }
  public var failure: Status? { if case .failure(let status) = body { status } else { nil } }
  public var code: Int { failure?.code ?? (isCreated ? 201 : 200) }
}

/// The objects of one kind, in etcd's order, and the revision that the list shows.
public struct ObjectList: Sendable {
  public let kind: Int
  public let resource: Resource
  public var records: [any Record]
  public let resourceVersion: String

  public init(kind: Int, resource: Resource, records: [any Record], resourceVersion: String) {
    self.kind = kind
    self.resource = resource
    self.records = records
    self.resourceVersion = resourceVersion
  }
}

/// The table that the server prints for a kind (`metav1.Table`).
public struct ObjectTable: Sendable {
  public struct Row: Sendable {
    public let cells: [String]
    public let record: any Record

    public init(cells: [String], record: any Record) {
      self.cells = cells
      self.record = record
    }
  }

  public let resource: Resource
  public let columns: [(name: String, priority: Int)]
  public let rows: [Row]
  public let resourceVersion: String

  public init(
    resource: Resource, columns: [(name: String, priority: Int)], rows: [Row],
    resourceVersion: String
  ) {
    self.resource = resource
    self.columns = columns
    self.rows = rows
    self.resourceVersion = resourceVersion
  }
}

/// Identifies an open watch on the API server.
public struct WatchID: Hashable, Sendable {
  public let number: Int
  public init(_ number: Int) { self.number = number }
}

/// The type of a watch event.
public enum WatchEventType: String, Hashable, Sendable {
  case added = "ADDED"
  case modified = "MODIFIED"
  case deleted = "DELETED"
  case bookmark = "BOOKMARK"
  case error = "ERROR"
}
