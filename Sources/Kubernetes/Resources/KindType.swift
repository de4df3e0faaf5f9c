import Simulation
import Tree

/// The operations that the API server performs on objects without knowing their kind.
public protocol KindType: Sendable {
  var resource: Resource { get }
  /// The Swift type of the kind.
  var identity: ObjectIdentifier { get }
  var structure: Structure { get }
  var columnNames: [(name: String, priority: Int)] { get }
  var selectableFields: [String] { get }
  var nameRule: NameRule { get }
  /// The warning that the server sends to clients of a deprecated kind.
  var deprecationWarning: String? { get }
  func decode(_ tree: Value) throws(DecodingFailure) -> any Record
  func withDefaults(_ record: any Record) -> any Record
  /// Prepares a new object for storage: resets its status, and sets the server's own fields.
  func preparedForCreate(_ record: any Record) -> any Record
  /// Prepares an updated object for storage. `bumps` is true if its generation should increase.
  func preparedForUpdate(_ record: any Record, old: any Record) -> (record: any Record, bumps: Bool)
  func preparedForStatusUpdate(_ record: any Record, old: any Record) -> any Record
  func validate(_ record: any Record, _ errors: inout FieldErrors)
  func validateUpdate(_ record: any Record, old: any Record, _ errors: inout FieldErrors)
  /// True if two versions differ at most in `resourceVersion` and `managedFields`.
  func isSame(_ record: any Record, _ other: any Record) -> Bool
}

extension KindType {
  public var deprecationWarning: String? { nil }
}

/// The `KindType` of a built-in kind, which forwards each operation to `K`.
public struct Typed<K: Kind>: KindType {
  public init() {}

  public var resource: Resource { K.resource }
  public var identity: ObjectIdentifier { ObjectIdentifier(K.self) }
  public var deprecationWarning: String? { K.deprecationWarning }
  public var structure: Structure { K.schema.structure }
  public var columnNames: [(name: String, priority: Int)] {
    K.columns.map { ($0.name, $0.priority) }
  }
  public var selectableFields: [String] { K.selectableFields }
  public var nameRule: NameRule { K.nameRule }

  public func decode(_ tree: Value) throws(DecodingFailure) -> any Record {
    var metadata = Metadata()
    if let found = tree["metadata"] {
      do throws(DecodingFailure) { metadata = try Metadata(tree: found) } catch {
        var failure = error
        failure.path.insert("metadata", at: 0)
        throw failure
      }
    }
    let body = try K(tree: tree)
    if let problem = body.decodingProblem { throw DecodingFailure(verbatim: problem) }
    return Object(metadata, body)
  }

  private func object(_ record: any Record) -> Object<K> {
    // Fast path: only objects of this kind have this `Resource` instance. A checked cast would look
    // up type metadata on every request.
    if record.resource === K.resource { return unsafeDowncast(record, to: Object<K>.self) }
    guard let object = record as? Object<K> else {
      preconditionFailure("a \(record.resource.kind) where a \(K.resource.kind) belongs")
    }
    return object
  }

  public func withDefaults(_ record: any Record) -> any Record {
    // A plain kind has no defaults and no status.
    if K.isPlain { return record }
    let object = object(record)
    var metadata = object.metadata
    var body = object.body
    body.setDefaults(&metadata)
    return Object(metadata, body)
  }

  public func preparedForCreate(_ record: any Record) -> any Record {
    K.isPlain ? record : prepared(record)
  }

  /// Separate from `preparedForCreate`, so that plain kinds avoid the type metadata lookup on
  /// entry.
  private func prepared(_ record: any Record) -> any Record {
    let object = object(record)
    var body = object.body
    var metadata = object.metadata
    // Nil resets the status, because a client cannot set it on creation.
    body.keepStatus(of: nil)
    body.prepare(&metadata, old: nil)
    return Object(metadata, body)
  }

  public func preparedForUpdate(
    _ record: any Record, old: any Record
  ) -> (record: any Record, bumps: Bool) {
    let object = object(record)
    let before = self.object(old)
    var body = object.body
    var metadata = object.metadata
    body.keepStatus(of: before.body)
    body.prepare(&metadata, old: before)
    return (Object(metadata, body), body.specDiffers(from: before.body))
  }

  public func preparedForStatusUpdate(_ record: any Record, old: any Record) -> any Record {
    let object = object(record)
    var body = object.body
    body.keepSpec(of: self.object(old).body)
    return Object(object.metadata, body)
  }

  public func validate(_ record: any Record, _ errors: inout FieldErrors) {
    let object = object(record)
    object.body.validate(object.metadata, &errors)
  }

  public func validateUpdate(
    _ record: any Record, old: any Record, _ errors: inout FieldErrors
  ) {
    let object = object(record)
    object.body.validateUpdate(from: self.object(old).body, object.metadata, &errors)
  }

  public func isSame(_ record: any Record, _ other: any Record) -> Bool {
    let left = object(record)
    let right = object(other)
    return left.metadata.isSame(right.metadata) && left.body == right.body
  }
}
