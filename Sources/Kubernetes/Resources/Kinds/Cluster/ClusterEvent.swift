import Messages
import Simulation
import Tree

/// A Kubernetes Event: a component's report about an object. The name sets it apart from the
/// simulation's own events.
@dynamicMemberLookup
public struct ClusterEvent: Kind {
  public struct Contents: Hashable, Sendable {
    public var involvedObject = ObjectReference()
    public var reason = ""
    public var message = ""
    public var source = EventSource()
    public var firstTimestamp: Time?
    public var lastTimestamp: Time?
    public var count: Int32 = 0
    public var type = ""
    public var eventTime: MicroTime?
    public var action = ""
    public var reportingComponent = ""
    public var reportingInstance = ""

    init() {}

    fileprivate mutating func setFirstOccurrence(
      about object: any Record, fieldPath: String, reason: String, message: String, type: String,
      at time: Time, from component: String, host: String
    ) {
      involvedObject.name(object)
      involvedObject.fieldPath = fieldPath
      self.reason = reason
      self.message = message
      self.type = type
      source.component = component
      source.host = host
      reportingComponent = component
      reportingInstance = host
      firstTimestamp = time
      lastTimestamp = time
      count = 1
    }
  }

  /// The fields, behind one reference, because Events are the most numerous objects and each is
  /// copied several times.
  private var contents: Shared<Contents>
  public var rest = Fields()

  public subscript<Part>(dynamicMember path: WritableKeyPath<Contents, Part>) -> Part {
    get { contents.wrappedValue[keyPath: path] }
    set { contents.wrappedValue[keyPath: path] = newValue }
  }

  public init() { contents = Shared(wrappedValue: Contents()) }

  /// Creates an event with all the fields that a recorder sets on the first occurrence.
  public init(
    about object: any Record, fieldPath: String = "", reason: String, message: String,
    type: String, at time: Time, from component: String, host: String
  ) {
    contents = Shared(wrappedValue: Contents())
    // Set in place: building the contents first and then storing them would copy them.
    contents.wrappedValue.setFirstOccurrence(
      about: object, fieldPath: fieldPath, reason: reason, message: message, type: type, at: time,
      from: component, host: host)
  }

  public static let resource = Resource("", "v1", "Event", plural: "events", short: ["ev"])
  public static let isPlain = true
  public static let schema = Schema<ClusterEvent>(
    "Event",
    Text(
      "A report from a component about something that happened to an object. Events are kept for one hour by default.",
      "组件上报的、与某个对象有关的事件。默认保留 1 小时。")
  ) {
    $0.field("involvedObject", \.involvedObject, always: true)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
    $0.field("source", \.source, always: true)
    $0.field("firstTimestamp", \.firstTimestamp, always: true)
    $0.field("lastTimestamp", \.lastTimestamp, always: true)
    $0.field("count", \.count)
    $0.field("type", \.type)
    $0.field("eventTime", \.eventTime, always: true)
    $0.kept("series", .known("EventSeries"))
    $0.field("action", \.action)
    $0.kept("related", ObjectReference.shape)
    $0.field("reportingComponent", \.reportingComponent, always: true)
    $0.field("reportingInstance", \.reportingInstance, always: true)
  }

  public static let selectableFields = [
    "involvedObject.kind", "involvedObject.namespace", "involvedObject.name", "involvedObject.uid",
    "involvedObject.apiVersion", "involvedObject.resourceVersion", "involvedObject.fieldPath",
    "reason", "reportingComponent", "source", "type",
  ]

  public func selectableField(_ path: String) -> String? {
    switch path {
    case "involvedObject.kind": self.involvedObject.kind
    case "involvedObject.namespace": self.involvedObject.namespace
    case "involvedObject.name": self.involvedObject.name
    case "involvedObject.uid": self.involvedObject.uid
    case "involvedObject.apiVersion": self.involvedObject.apiVersion
    case "involvedObject.resourceVersion": self.involvedObject.resourceVersion
    case "involvedObject.fieldPath": self.involvedObject.fieldPath
    case "reason": self.reason
    case "reportingComponent": self.reportingComponent
    case "source": self.source.component.isEmpty ? self.reportingComponent : self.source.component
    case "type": self.type
    default: nil
    }
  }

  public static let columns: [Column<ClusterEvent>] = [
    Column("Last Seen") { event, now in event.body.lastSeen(now) },
    Column("Type") { event, _ in event.type },
    Column("Reason") { event, _ in event.reason },
    Column("Object") { event, _ in
      event.involvedObject.kind.lowercased() + "/" + event.involvedObject.name
    },
    Column("Subobject", wide: true) { event, _ in event.involvedObject.fieldPath },
    Column("Source", wide: true) { event, _ in event.body.sourceText },
    Column("Message") { event, _ in event.message },
    Column("First Seen", wide: true) { event, now in elapsed(since: event.body.firstSeen, now) },
    Column("Count", wide: true) { event, _ in String(max(1, event.body.count)) },
    Column("Name", wide: true) { event, _ in event.metadata.name },
  ]

  private var firstSeen: Time? {
    self.firstTimestamp ?? self.eventTime.map { Time(unixSeconds: $0.unixMicroseconds / 1_000_000) }
  }
  private func lastSeen(_ now: Instant) -> String {
    elapsed(since: self.lastTimestamp ?? firstSeen, now)
  }
  private var sourceText: String {
    let component = self.source.component.isEmpty ? self.reportingComponent : self.source.component
    return self.source.host.isEmpty ? component : component + ", " + self.source.host
  }
}

/// The component and machine that an event comes from.
public struct EventSource: Modeled {
  public var component = ""
  public var host = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<EventSource>("EventSource") {
    $0.field("component", \.component)
    $0.field("host", \.host)
  }
}

/// A time-limited claim and its holder: a node's heartbeat, or the leader of a component.
public struct Lease: Kind {
  public var spec = LeaseSpec()
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "coordination.k8s.io", "v1", "Lease", plural: "leases")
  public static let schema = Schema<Lease>(
    "Lease",
    Text(
      "A renewable lock, used for node heartbeats and leader election.",
      "可续约的租约，用于节点心跳和领导者选举。")
  ) {
    $0.field("spec", \.spec, always: true)
  }
  public static let columns: [Column<Lease>] = [
    .name, Column("Holder") { lease, _ in lease.spec.holderIdentity ?? "" }, .age,
  ]
}

/// Holder and times of a Lease.
public struct LeaseSpec: Modeled {
  public var holderIdentity: String?
  public var leaseDurationSeconds: Int32?
  public var acquireTime: MicroTime?
  public var renewTime: MicroTime?
  public var leaseTransitions: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<LeaseSpec>("LeaseSpec") {
    $0.field("holderIdentity", \.holderIdentity)
    $0.field("leaseDurationSeconds", \.leaseDurationSeconds)
    $0.field("acquireTime", \.acquireTime)
    $0.field("renewTime", \.renewTime)
    $0.field("leaseTransitions", \.leaseTransitions)
    $0.kept("strategy", .string)
    $0.kept("preferredHolder", .string)
  }
}
