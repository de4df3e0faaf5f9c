import Tree

/// How Sprig and spf13/cast convert values.
extension Value {
  init(integer: Int) { self = .int(Int64(integer)) }
  init(strings: [String]) { self = .array(strings.map(Value.string)) }

  init(float: Double) throws(Sprig.Failure) {
    guard float.isFinite, let number = DecimalText(float.description.utf8) else {
      throw .notSimulated("a number that is not finite")
    }
    self = .decimal(number.json)
  }

  var typeInGo: String { int == nil ? goType : "int" }

  var kindInGo: String {
    switch self {
    case .null: "invalid"
    case .array: "slice"
    case .object: "map"
    default: typeInGo
    }
  }

  /// The verb `%v`, which prints a float64 of one million as `1e+06`.
  var text: String {
    switch self {
    case .decimal(let text): DecimalText(text.utf8)?.general ?? text
    case .array(let items): "[\(items.map(\.text).joined(separator: " "))]"
    case .object(let fields):
      "map[\(fields.map { "\($0.key):\($0.value.text)" }.joined(separator: " "))]"
    default: goPrinted
    }
  }

  /// The elements of a list, or the value alone, as strings. Nil is dropped.
  var texts: [String] { (array ?? [self]).filter { !$0.isNull }.map(\.text) }

  var isZeroValue: Bool {
    switch self {
    case .null: true
    case .string(let text): text.isEmpty
    case .array(let items): items.isEmpty
    case .object(let fields): fields.isEmpty
    case .bool, .int, .decimal: float == 0
    }
  }

  var float: Double {
    switch self {
    case .bool(let flag): flag ? 1 : 0
    case .int(let number): Double(number)
    case .decimal(let text), .string(let text): Double(text) ?? 0
    default: 0
    }
  }

  var integer: Int64 {
    switch self {
    case .int(let number): number
    case .string(let text): Self.integer(parsing: text)
    default: Int64(exactly: float.rounded(.towardZero)) ?? .min
    }
  }

  /// `strconv.ParseInt` with base prefixes, after dropping a zero fraction. Zero for invalid text.
  private static func integer(parsing text: String) -> Int64 {
    let sign: Substring = text.prefix(text.first == "-" || text.first == "+" ? 1 : 0)
    var digits: Substring = text.dropFirst(sign.count)
    if let point: String.Index = digits.firstIndex(of: "."),
      digits[point...].dropFirst().allSatisfy({ $0 == "0" })
    {
      digits = digits[..<point]
    }
    let prefixed: Int? = ["0x": 16, "0o": 8, "0b": 2][digits.prefix(2).lowercased()]
    let radix: Int = prefixed ?? (digits.first == "0" ? 8 : 10)
    let bare: String = String(digits.dropFirst(prefixed == nil ? 0 : 2)).filter { $0 != "_" }
    return Int64(String(sign) + bare, radix: radix) ?? 0
  }

  /// The value with floats in canonical form, so that `==` behaves like `reflect.DeepEqual`.
  var normalized: Value {
    switch self {
    case .decimal: .decimal(float.description)
    case .array(let items): .array(items.map(\.normalized))
    case .object(let fields): .object(Fields(fields.map { ($0.key, $0.value.normalized) }))
    default: self
    }
  }
}
