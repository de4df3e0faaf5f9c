import Simulation
import Tree

/// A built-in kind of API object. The conforming struct holds everything but the metadata, and its
/// methods correspond to the kind's upstream defaults, validation and registry strategy.
public protocol Kind: Modeled {
  static var resource: Resource { get }
  /// Sets the defaults of omitted fields.
  mutating func setDefaults(_ metadata: inout Metadata)
  /// Sets the fields that the server itself writes into a new or changed object (`PrepareForCreate`,
  /// `PrepareForUpdate`).
  mutating func prepare(_ metadata: inout Metadata, old: Object<Self>?)
  /// Reports the errors of a new or changed object, in the same order as the real API server.
  func validate(_ metadata: Metadata, _ errors: inout FieldErrors)
  /// An error other than a field's type that keeps Go from decoding the object, such as invalid Base64.
  var decodingProblem: String? { get }
  /// Reports changes to immutable fields; runs after `validate` on an update.
  func validateUpdate(from old: Self, _ metadata: Metadata, _ errors: inout FieldErrors)
  /// Restores the status, which a write to the main resource may not change. `old` is nil on
  /// creation, which resets the status.
  mutating func keepStatus(of old: Self?)
  /// Restores everything that a write to the status subresource may not change.
  mutating func keepSpec(of old: Self)
  /// True if the change from `old` should increase `metadata.generation`.
  func specDiffers(from old: Self) -> Bool
  /// The value of one of the `selectableFields`, or nil for any other path.
  func selectableField(_ path: String) -> String?
  /// The fields that a field selector may use, besides `metadata.name` and `metadata.namespace`.
  static var selectableFields: [String] { get }
  /// The columns of the kind's server-side table.
  static var columns: [Column<Self>] { get }
  static var nameRule: NameRule { get }
  /// True if the kind has no defaults and no status, so that those steps can be skipped.
  static var isPlain: Bool { get }
  /// The warning that the server sends to clients of a deprecated kind (`APILifecycleDeprecated`).
  static var deprecationWarning: String? { get }
}

extension Kind {
  public static var deprecationWarning: String? { nil }
  public mutating func setDefaults(_ metadata: inout Metadata) {}
  public mutating func prepare(_ metadata: inout Metadata, old: Object<Self>?) {}
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {}
  public var decodingProblem: String? { nil }
  public func validateUpdate(from old: Self, _ metadata: Metadata, _ errors: inout FieldErrors) {}
  public mutating func keepStatus(of old: Self?) {}
  public mutating func keepSpec(of old: Self) {}
  public func specDiffers(from old: Self) -> Bool { false }
  public func selectableField(_ path: String) -> String? { nil }
  public static var selectableFields: [String] { [] }
  public static var columns: [Column<Self>] { [.name, .age] }
  public static var nameRule: NameRule { .subdomain }
  public static var isPlain: Bool { false }
}

/// The format of a kind's object names; most kinds take a DNS subdomain.
public enum NameRule: Sendable {
  case subdomain
  case label
  case label1035
  /// Any valid segment of a URL path, as for RBAC objects.
  case pathSegment
}

/// A kind with a spec (the desired state) and a status (the observed state).
public protocol SpecStatusKind: Kind {
  associatedtype Spec: Modeled
  associatedtype Status: Modeled
  var spec: Spec { get set }
  var status: Status { get set }
}

extension SpecStatusKind {
  public mutating func keepStatus(of old: Self?) { status = old?.status ?? Status() }
  public mutating func keepSpec(of old: Self) {
    let newStatus = status
    self = old
    status = newStatus
  }
  public func specDiffers(from old: Self) -> Bool { spec != old.spec }
}

/// One column of the table that the API server prints for a kind.
public struct Column<K: Kind>: Sendable {
  public let name: String
  /// 0 is always shown, 1 only with `-o wide`.
  public let priority: Int
  public let cell: @Sendable (Object<K>, Instant) -> String

  public init(
    _ name: String, wide: Bool = false, _ cell: @escaping @Sendable (Object<K>, Instant) -> String
  ) {
    self.name = name
    self.priority = wide ? 1 : 0
    self.cell = cell
  }

  public static var name: Column { Column("Name") { object, _ in object.metadata.name } }
  public static var age: Column {
    Column("Age") { object, now in elapsed(since: object.metadata.creationTimestamp, now) }
  }
}

/// The time since `time`, formatted as in the AGE column, or `<unknown>`.
public func elapsed(since time: Time?, _ now: Instant) -> String {
  guard let time else { return "<unknown>" }
  return HumanDuration.text(seconds: Int(now.unixSeconds - time.unixSeconds))
}
