import Tree

/// The schema type of a value in a Compose file. It drives casts, validation, decoding and the
/// order of `config`'s output.
indirect enum ComposeShape: Sendable {
  enum Scalar: String, Sendable {
    case string, null, duration
    /// These three also accept strings, so that a variable can supply the value.
    case boolean, integer, number
    /// A string or a number. `bytes` is a size, `mode` a file mode, and `count` an integer or
    /// `all`.
    case text, bytes, mode, count
    /// The resources of `deploy`: a number of CPUs, and a size that must be a string.
    case cpus, memory
    /// Any scalar.
    case any
  }

  /// Values with several syntaxes, which all decode to one canonical form.
  enum Notation: String, Sendable {
    /// An argument list, written as a list or as a command line.
    case command
    /// A mapping, written as a mapping or a list of `NAME=VALUE`. A name alone is null in
    /// `variables`, and an empty string in `pairs`.
    case pairs, variables
    /// A list of `HOST=ADDRESS`.
    case hosts
  }

  struct Field: Sendable {
    let name: String
    let shape: ComposeShape
    let isRequired: Bool
    /// True if a zero value differs from an absent one.
    let keepsZero: Bool
  }

  case scalar(Scalar)
  case choice([String])
  case record([Field])
  /// With `hasIdentifiers`, keys are restricted to `[a-zA-Z0-9._-]+`.
  case map(ComposeShape, hasIdentifiers: Bool)
  case list(ComposeShape, isUnique: Bool)
  case either([ComposeShape])
  case notation(Notation, ComposeShape)

  var alternatives: [ComposeShape] {
    switch self {
    case .either(let shapes): shapes.flatMap(\.alternatives)
    case .notation(_, let shape): shape.alternatives
    default: [self]
    }
  }

  /// The fields, if this can be a record.
  var fields: [Field]? {
    for case .record(let fields) in alternatives { return fields }
    return nil
  }

  /// The shape of a member, or of a list's items for `[]`.
  subscript(key: String) -> ComposeShape? {
    for shape in alternatives {
      switch shape {
      case .record(let fields) where key != "[]": return fields.first { $0.name == key }?.shape
      case .map(let member, _) where key != "[]": return member
      case .list(let item, _) where key == "[]": return item
      default: continue
      }
    }
    return nil
  }

  subscript(path path: [String]) -> ComposeShape? { path.reduce(self) { $0?[$1] } }

  /// The JSON Schema types that it accepts.
  var types: [String] {
    switch self {
    case .scalar(.string), .scalar(.duration), .scalar(.memory), .choice: ["string"]
    case .scalar(.null): ["null"]
    case .scalar(.boolean): ["boolean", "string"]
    case .scalar(.integer), .scalar(.count): ["integer", "string"]
    case .scalar(.any): ["boolean", "null", "number", "string"]
    case .scalar: ["number", "string"]
    case .record, .map: ["mapping"]
    case .list: ["array"]
    case .either, .notation: alternatives.flatMap(\.types)
    }
  }

  func acceptsType(of value: Value) -> Bool {
    let names: [String] =
      switch value {
      case .null: ["null"]
      case .bool: ["boolean"]
      case .int: ["integer", "number"]
      case .decimal: ["number"]
      case .string: ["string"]
      case .array: ["array"]
      case .object: ["mapping"]
      }
    return types.contains(where: names.contains)
  }
}

extension Value {
  init?(number text: String) {
    if let number = Int64(text) {
      self = .int(number)
    } else if case .decimal(let digits) = YAMLScalar(text) {
      self.init(yamlDecimal: digits)
    } else {
      return nil
    }
  }

  /// A scalar as Compose prints it; empty for null.
  var scalarText: String { isNull ? "" : goPrinted }

  /// The items of a list, or the value itself as the only item.
  var asList: [Value] { array ?? (isNull ? [] : [self]) }
}
