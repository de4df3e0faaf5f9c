import Tree

/// The validation errors of one object, in the format of
/// `k8s.io/apimachinery/pkg/util/validation/field`.
///
/// The value also carries the settings that depend on the API server's release, because every
/// validation function receives it.
public struct FieldErrors: Sendable {
  /// Machine-readable detail about an error, from which `why` suggests a fix.
  public enum Fact: Hashable, Sendable {
    /// An update changes the field. `except` names the members below it that may change.
    case immutable(except: [String])
    case selectorMismatch
    case requestAboveLimit(resource: String)
    case shrinksVolume
    case allocatedNodePort(Int)
    /// The field is required, and the error adds nothing to that.
    case absent
  }

  /// One validation error: the field path, the machine-readable reason, and the whole message.
  public struct Entry: Hashable, Sendable {
    public let field: String
    public let reason: String
    /// The message without the field path in front.
    public let detail: String
    public fileprivate(set) var fact: Fact?
    public var message: String { field + ": " + detail }
  }

  public private(set) var entries: [Entry] = []

  /// True when values are shown as JSON, as newer API servers do, instead of in Go's syntax.
  public private(set) var showsJSON: Bool = false

  /// True when an update may change a StatefulSet's `revisionHistoryLimit`.
  public var isHistoryLimitMutable: Bool = false

  /// True when a lifecycle hook may sleep for zero seconds.
  public var allowsZeroSleep: Bool = false

  public init() {}
  public init(showsJSON: Bool) { self.showsJSON = showsJSON }

  /// Converts a value from Go's syntax to JSON, if `showsJSON` is set.
  private func converted(_ value: String) -> String {
    guard showsJSON, let node = GoNode(goSyntax: value) else { return value }
    return node.jsonLines(indent: "").joined()
  }

  public var isEmpty: Bool { entries.isEmpty }

  /// Adds the other's errors, except those that `known` has too.
  public mutating func append(_ other: FieldErrors, except known: FieldErrors = FieldErrors()) {
    let skipped = Set<Entry>(known.entries)
    entries += other.entries.filter { !skipped.contains($0) }
  }

  /// The same errors in the order of their messages.
  func sorted() -> FieldErrors {
    FieldErrors(entries.sorted { $0.message.precedes($1.message) })
  }

  private init(_ complaints: [Entry]) { self.entries = complaints }

  private mutating func add(_ field: String, _ reason: String, _ detail: String) {
    entries.append(Entry(field: field, reason: reason, detail: detail))
  }

  /// Attaches a fact to the latest error, or to all errors from index `start` on. An error keeps a
  /// fact that it already has.
  public mutating func note(_ fact: Fact, from start: Int? = nil) {
    for index in entries.indices.dropFirst(start ?? max(0, entries.count - 1)) {
      entries[index].fact = entries[index].fact ?? fact
    }
  }

  public mutating func required(_ field: String, _ detail: String = "") {
    add(field, "FieldValueRequired", "Required value" + (detail.isEmpty ? "" : ": " + detail))
    if detail.isEmpty { note(.absent) }
  }
  /// Adds an error for an invalid value. `value` is in Go's `%#v` syntax, so a string must already
  /// be quoted.
  public mutating func invalid(_ field: String, _ value: String, _ detail: String) {
    add(field, "FieldValueInvalid", "Invalid value: \(converted(value)): \(detail)")
  }
  public mutating func invalid(_ field: String, _ value: Int64, _ detail: String) {
    invalid(field, String(value), detail)
  }
  public mutating func invalid(_ field: String, string value: String, _ detail: String) {
    invalid(field, quoted(value), detail)
  }
  /// For Go's `ResourceName`, which is quoted only in JSON.
  mutating func invalid(_ field: String, resourceName name: String, _ detail: String) {
    invalid(field, showsJSON ? quoted(name) : name, detail)
  }
  public mutating func duplicate(_ field: String, _ value: String) {
    add(field, "FieldValueDuplicate", "Duplicate value: \(converted(value))")
  }
  /// Adds an error for an unsupported value. `supported` is printed as given, so pass it in
  /// upstream's order, which is sorted if upstream uses a set.
  public mutating func unsupported(_ field: String, _ value: String, _ supported: [String]) {
    unsupported(field, shown: quoted(value), supported)
  }
  /// Adds an error for an unsupported value that is already in Go's `%#v` syntax.
  public mutating func unsupported(_ field: String, shown value: String, _ supported: [String]) {
    let list = supported.map(quoted).joined(separator: ", ")
    add(
      field, "FieldValueNotSupported",
      "Unsupported value: \(converted(value)): supported values: \(list)")
  }
  public mutating func forbidden(_ field: String, _ detail: String) {
    add(field, "FieldValueForbidden", "Forbidden: " + detail)
  }
  public mutating func notFound(_ field: String, _ value: String) {
    add(field, "FieldValueNotFound", "Not found: " + value)
  }
  public mutating func tooLong(_ field: String, _ limit: Int) {
    add(field, "FieldValueTooLong", "Too long: may not be more than \(limit) bytes")
  }
  public mutating func tooMany(_ field: String, _ count: Int, _ limit: Int) {
    add(field, "FieldValueTooMany", "Too many: \(count): must have at most \(limit) items")
  }
}
