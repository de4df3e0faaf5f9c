extension Value {
  /// A scalar without quotes, or an array or object as JSON.
  public var brief: String {
    switch self {
    case .string(let text): text
    case .null: "null"
    case .bool(let flag): flag ? "true" : "false"
    case .int(let number): String(number)
    case .decimal(let text): text
    default: json(escapingHTML: false)
    }
  }
}
