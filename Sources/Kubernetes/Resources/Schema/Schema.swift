import Messages
import Tree

// The generic functions in this file are not specialized. A copy for each struct and field would
// make up a third of this module's code.

/// One row of a schema: how a field of `Root` is read, written and described.
public struct Field<Root>: Sendable {
  public var shape: FieldShape
  /// Returns the field's JSON value, or nil if the field is omitted.
  let read: @Sendable (Root) -> Value?
  let write: @Sendable (inout Root, Value) throws(DecodingFailure) -> Void
}

/// The table of an API struct's fields, which drives its decoding, serialization, merging and
/// `kubectl explain`.
public final class Schema<Root: Modeled>: Sendable {
  public let structure: Structure
  /// Same order as `structure.fields`.
  let fields: [Field<Root>]
  /// The indices of `fields` in the byte order of their names, which is the order of a tree's members.
  let sortedIndices: [Int]

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  public init(_ name: String, _ text: Text = .none, _ fill: (inout SchemaBuilder<Root>) -> Void) {
    var builder = SchemaBuilder<Root>()
    fill(&builder)
    fields = builder.fields + builder.newer.map { $0.field }
    let names: [String] = fields.map { $0.shape.name }
    sortedIndices = names.indices.sorted { names[$0].precedes(names[$1]) }
    structure = Structure(
      name, text, builder.fields.map { $0.shape },
      newer: builder.newer.map { ($0.field.shape, $0.minor) })
  }
}

/// Collects a schema's rows. One statement for each field, rather than one large literal, keeps
/// compilation fast and the table readable.
public struct SchemaBuilder<Root: Modeled> {
  fileprivate var fields: [Field<Root>] = []
  fileprivate var newer: [(field: Field<Root>, minor: Int)] = []

  /// Declares fields that the API has from this minor version on.
  mutating func since(_ minor: Int, _ fill: (inout SchemaBuilder<Root>) -> Void) {
    var builder = SchemaBuilder<Root>()
    fill(&builder)
    newer += builder.fields.map { ($0, minor) }
  }

  /// Declares a field that is stored in a Swift property.
  ///
  /// - Parameters:
  ///   - held: the field's shape, if the property's type does not give it, as for a `Value`.
  ///   - english: the description for `kubectl explain`, with `chinese` as its translation.
  ///   - always: serializes the field even if it is empty, like a Go field without `omitempty`.
  ///   - required: marks the field in `kubectl explain`. It is not validated here.
  ///   - values: the allowed values, for `kubectl explain`. They are not validated here.
  ///   - defaultText: the default, for `kubectl explain`. `setDefaults` applies the real one.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  public mutating func field<Property: Coded>(
    _ name: String, _ path: WritableKeyPath<Root, Property> & Sendable, as held: Shape? = nil,
    _ english: String = "", _ chinese: String = "", always: Bool = false, required: Bool = false,
    merging: Merging = .atomic, values: [String] = [], default defaultText: String? = nil
  ) {
    var shape = FieldShape(name, held ?? Property.shape, Text(english, chinese), merging: merging)
    shape.required = required
    shape.isPointer = Property.isPointer
    shape.values = values.sortedByBytes()
    shape.defaultText = defaultText
    fields.append(
      Field(
        shape: shape,
        read: { root in
          let value = root[keyPath: path]
          return always || !value.isEmpty ? value.tree : nil
        },
        write: { (root, tree) throws(DecodingFailure) in
          try held?.check(tree)
          root[keyPath: path] = try Property(tree: tree)
        }))
  }

  /// Declares a field that has no Swift property. Its JSON is type-checked and stored in `rest`.
  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  public mutating func kept(
    _ name: String, _ shape: Shape, _ english: String = "", _ chinese: String = "",
    merging: Merging = .atomic, values: [String] = []
  ) {
    var described = FieldShape(name, shape, Text(english, chinese), merging: merging)
    described.values = values.sortedByBytes()
    fields.append(
      Field(
        shape: described, read: { $0.rest[name] },
        write: { (root, tree) throws(DecodingFailure) in
          if tree.isNull { return }
          try shape.check(tree)
          root.rest[name] = tree
        }))
  }
}

/// An API struct whose fields a `Schema` describes.
public protocol Modeled: Coded {
  init()
  static var schema: Schema<Self> { get }
  /// The JSON of the fields that the schema declares with `kept`.
  var rest: Fields { get set }
}

extension Modeled {
  public static var shape: Shape { .structure { schema.structure } }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  public init(tree: Value) throws(DecodingFailure) {
    self.init()
    switch tree {
    case .null: break
    case .object(let members): try decode(members)
    default: throw DecodingFailure(found: tree, expected: Self.shape)
    }
  }

  @inline(never) @_semantics("optimize.sil.specialize.generic.never")
  private mutating func decode(_ members: Fields) throws(DecodingFailure) {
    let schema = Self.schema
    for (name, value) in members {
      guard let index = schema.structure.index(of: name) else { continue }
      do throws(DecodingFailure) { try schema.fields[index].write(&self, value) } catch {
        var failure = error
        failure.path.insert(name, at: 0)
        if failure.owner == nil { failure.owner = schema.structure.name }
        throw failure
      }
    }
  }

  public var tree: Value {
    let schema: Schema<Self> = Self.schema
    var members = Fields()
    for index in schema.sortedIndices {
      guard let value = schema.fields[index].read(self) else { continue }
      if members.isEmpty { members.reserveCapacity(min(schema.fields.count, 8)) }
      members[schema.fields[index].shape.name] = value
    }
    return .object(members)
  }

  public var isEmpty: Bool { false }
}

extension Shape {
  /// Checks that the JSON types of a tree fit, for fields that are kept as written.
  public func check(_ tree: Value) throws(DecodingFailure) {
    switch (self, tree) {
    case (_, .null), (.any, _), (.string, .string), (.bool, .bool), (.int64, .int),
      (.time, .string), (.microTime, .string), (.bytes, .string),
      (.quantity, .int), (.quantity, .decimal), (.intOrString, .int), (.intOrString, .string):
      break
    case (.int32, .int): _ = try Int32(tree: tree)
    case (.quantity, .string): _ = try Quantity(tree: tree)
    case (.list(let inner), .array(let items)): for item in items { try inner.check(item) }
    case (.map(let inner), .object(let members)):
      for (_, value) in members { try inner.check(value) }
    case (.structure(let make), .object(let members)):
      for (name, value) in members {
        do throws(DecodingFailure) { try make()[name]?.shape.check(value) } catch {
          var failure = error
          failure.path.insert(name, at: 0)
          if failure.owner == nil { failure.owner = make().name }
          throw failure
        }
      }
    default: throw DecodingFailure(found: tree, expected: self)
    }
  }

  /// The tree without the members that the shape lacks in the release with this minor version.
  public func pruned(_ tree: Value, minor: Int) -> Value {
    switch (self, tree) {
    case (.list(let inner), .array(let items)):
      return .array(items.map { inner.pruned($0, minor: minor) })
    case (.map(let inner), .object(var members)):
      for (name, value) in members { members[name] = inner.pruned(value, minor: minor) }
      return .object(members)
    case (.structure(let make), .object(var members)):
      let structure = make()
      for (name, value) in members {
        members[name] = structure.field(name, in: minor)?.shape.pruned(value, minor: minor)
      }
      return .object(members)
    default: return tree
    }
  }

  /// The paths of members that the shape does not know, as the API server's strict decoding names them.
  public func unknownFields(in tree: Value, at path: String = "", minor: Int = .max) -> [String] {
    switch (self, tree) {
    case (.list(let inner), .array(let items)):
      return items.enumerated().flatMap {
        inner.unknownFields(in: $1, at: "\(path)[\($0)]", minor: minor)
      }
    case (.map(let inner), .object(let members)):
      return members.flatMap {
        inner.unknownFields(in: $0.value, at: path + "." + $0.key, minor: minor)
      }
    case (.structure(let make), .object(let members)):
      let structure = make()
      return members.flatMap { name, value -> [String] in
        let fieldPath = path.isEmpty ? name : path + "." + name
        guard let field = structure.field(name, in: minor) else { return [fieldPath] }
        return field.shape.unknownFields(in: value, at: fieldPath, minor: minor)
      }
    default: return []
    }
  }
}
