extension Value {
  /// The value without null members of objects, at any depth.
  public var withoutNulls: Value {
    switch self {
    case .object(let fields):
      .object(Fields(fields.filter { !$0.value.isNull }.map { ($0.key, $0.value.withoutNulls) }))
    case .array(let items): .array(items.map(\.withoutNulls))
    default: self
    }
  }

  /// Every number as a float64, as Go decodes JSON into `interface {}`.
  public var withFloats: Value {
    switch self {
    case .int(let number):
      .decimal(number.magnitude < 1 << 53 ? String(number) : String(Double(number)))
    case .array(let items): .array(items.map(\.withFloats))
    case .object(let fields): .object(Fields(fields.map { ($0.key, $0.value.withFloats) }))
    default: self
    }
  }
}
