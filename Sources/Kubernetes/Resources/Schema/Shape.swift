import Messages
import Tree

/// The type of an API value, independent of Swift types. Strict decoding, patches and
/// `kubectl explain` use it.
public indirect enum Shape: Sendable {
  case string, bool, int32, int64, quantity, intOrString, time, microTime, bytes
  /// Any JSON, kept as written (`runtime.RawExtension`, custom resources).
  case any
  case list(Shape)
  case map(Shape)
  /// Lazy, so that shapes may refer to one another.
  case structure(@Sendable () -> Structure)
}

/// A named struct of the API with its fields in Go's order of declaration.
public final class Structure: Sendable {
  /// The name of the Go type, as `explain` and error messages show it.
  public let name: String
  /// The description for `kubectl explain`.
  public let text: Text
  public let fields: [FieldShape]
  /// True when undeclared fields are kept as they are (`x-kubernetes-preserve-unknown-fields`).
  public let isOpen: Bool
  private let indexes: [String: Int]
  /// Fields that releases after 1.32 added. They are found by name, after `fields`, but not listed.
  private let newer: [(field: FieldShape, minor: Int)]

  public convenience init(_ name: String, _ text: Text = .none, _ fields: [FieldShape]) {
    self.init(name, text, fields, newer: [])
  }

  init(
    _ name: String, _ text: Text, _ fields: [FieldShape], newer: [(field: FieldShape, minor: Int)],
    isOpen: Bool = false
  ) {
    self.isOpen = isOpen
    self.name = name
    self.text = text
    self.fields = fields
    self.newer = newer
    indexes = Dictionary(
      (fields + newer.map(\.field)).enumerated().map { ($1.name, $0) },
      uniquingKeysWith: { first, _ in first })
  }

  public subscript(name: String) -> FieldShape? {
    indexes[name].map { $0 < fields.count ? fields[$0] : newer[$0 - fields.count].field }
  }

  /// A field, unless it is newer than the release with this minor version.
  public func field(_ name: String, in minor: Int) -> FieldShape? {
    if isOpen { return self[name] ?? FieldShape(name, .any) }
    return newer.contains { $0.minor > minor && $0.field.name == name } ? nil : self[name]
  }

  public func index(of name: String) -> Int? { indexes[name] }
}

/// How a strategic merge patch and server-side apply treat a list or a struct.
public enum Merging: Hashable, Sendable {
  /// The new value replaces the old one.
  case atomic
  /// A list whose elements are matched by key. A strategic merge patch uses only the first key, and
  /// server-side apply uses all of them. With `retainsKeys`, each element is patched as in
  /// `retainKeys`.
  case byKey([String], retainsKeys: Bool = false)
  /// A list of scalars that is merged as a set union.
  case set
  /// A struct whose members are dropped unless the patch names them (`patchStrategy: retainKeys`).
  case retainKeys
}

/// The description of one field: its name, type, merge strategy and documentation.
public struct FieldShape: Sendable {
  public let name: String
  public let shape: Shape
  public var text: Text = .none
  public var required = false
  /// True when the Go field is a pointer, so that zero and missing differ.
  public var isPointer = false
  public var merging: Merging = .atomic
  /// The allowed values of an enumeration. For built-in kinds they are in alphabetical order, as
  /// kube-openapi's generator writes them.
  public var values: [String] = []
  /// The API server's default, as text, for `explain`.
  public var defaultText: String?

  public init(
    _ name: String, _ shape: Shape, _ text: Text = .none, merging: Merging = .atomic
  ) {
    self.name = name
    self.shape = shape
    self.text = text
    self.merging = merging
  }
}

extension Shape {
  public var structure: Structure? {
    if case .structure(let make) = self { make() } else { nil }
  }

  /// The struct inside any lists and maps, whose fields `kubectl explain` shows.
  public var innermostStructure: Structure? {
    switch self {
    case .list(let inner), .map(let inner): inner.innermostStructure
    default: structure
    }
  }

  /// This shape under another Go type name, without some fields. It lets one Swift struct serve for
  /// several similar API types.
  func named(_ name: String, without missing: [String] = []) -> Shape {
    switch self {
    case .list(let inner): return .list(inner.named(name, without: missing))
    case .structure(let make):
      let original = make()
      let renamed = Structure(
        name, original.text, original.fields.filter { !missing.contains($0.name) })
      return .structure { renamed }
    default: return self
    }
  }

  /// The Go type in messages of `encoding/json`.
  public var goType: String {
    switch self {
    case .string: "string"
    case .bool: "bool"
    case .int32: "int32"
    case .int64: "int64"
    case .quantity: "resource.Quantity"
    case .intOrString: "intstr.IntOrString"
    case .time: "v1.Time"
    case .microTime: "v1.MicroTime"
    case .bytes: "[]uint8"
    case .any: "interface {}"
    case .list(let inner): "[]" + inner.goType
    case .map(let inner): "map[string]" + inner.goType
    case .structure(let make): "v1." + make().name
    }
  }

  /// The type as `kubectl explain` prints it.
  public var explainType: String {
    switch self {
    case .string: "string"
    case .quantity: "Quantity"
    case .bool: "boolean"
    case .int32, .int64: "integer"
    case .intOrString: "IntOrString"
    case .time, .microTime: "string"
    case .bytes: "string"
    case .any: "Object"
    case .list(let inner): "[]" + inner.explainType
    case .map(let inner): "map[string]" + inner.explainType
    case .structure(let make): make().name
    }
  }

  /// A struct that is declared in place, for a field that has no Swift type of its own.
  public static func inline(_ name: String, _ fields: [FieldShape]) -> Shape {
    let structure = Structure(name, .none, fields)
    return .structure { structure }
  }
}
