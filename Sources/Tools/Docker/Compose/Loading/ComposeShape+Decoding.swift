import Cluster
import Tree

// Converts a validated tree to Compose's canonical model, which has one form for each value and
// omits zero values.
extension ComposeShape {
  /// - Parameter path: as Compose's messages write it, such as `services[web].ports[0]`.
  func decode(_ value: Value, at path: String = "") throws(Halt) -> Value {
    switch self {
    case .choice: return value
    case .scalar(let scalar): return try scalar.decode(value, at: path)
    case .notation(let notation, _): return try notation.decode(value, at: path)
    case .either(let shapes):
      return try shapes.first { $0.acceptsType(of: value) }?.decode(value, at: path) ?? value
    case .list(let item, _):
      var items: [Value] = []
      for entry in value.asList {
        items.append(try item.decode(entry, at: "\(path)[\(items.count)]"))
      }
      return .array(items)
    case .map(let shape, _):
      var members = Fields()
      for (key, member) in value.object ?? Fields() {
        members[key] = try shape.decode(member, at: "\(path)[\(key)]")
      }
      return .object(members)
    case .record(let fields):
      var members = value.object ?? Fields()
      for (name, member) in members {
        guard let field = fields.first(where: { $0.name == name }) else { continue }
        let decoded = try field.shape.decode(member, at: path.isEmpty ? name : "\(path).\(name)")
        let isZero = Self.zeroValues.contains(decoded) || field.shape.isQuantity && decoded == "0"
        members[name] = decoded.isNull || isZero && !field.keepsZero ? nil : decoded
      }
      return .object(members)
    }
  }

  private static let zeroValues: [Value] = ["", "0s", 0, false, [], [:]]

  private var isQuantity: Bool { if case .scalar(.bytes) = self { true } else { false } }

  fileprivate static func failure(_ problem: String, at path: String) -> Halt {
    .failure("decoding failed due to the following error(s):\n\n'\(path)' \(problem)")
  }
}

extension ComposeShape.Scalar {
  fileprivate func decode(_ value: Value, at path: String) throws(Halt) -> Value {
    let text = value.scalarText
    switch self {
    case .string, .null, .boolean, .integer, .number: return value
    case .text, .any: return .string(text)
    case .count: return text == "all" ? -1 : Int64(text).map { .int($0) } ?? value
    case .mode:
      guard let mode = value.int ?? Int64(text, radix: 8) else {
        throw ComposeShape.failure(
          "strconv.ParseInt: parsing \(goQuoted(text)): invalid syntax", at: path)
      }
      return .string("0" + String(mode, radix: 8))
    case .cpus:
      if let number = Value(number: text) { return number }
      throw ComposeShape.failure(
        "strconv.ParseFloat: parsing \(goQuoted(text)): invalid syntax", at: path)
    case .bytes, .memory:
      if let size = text == "-1" ? -1 : DockerUnits.bytes(parsing: text) {
        return .string(String(size))
      }
      let suffix = text.drop { $0.isNumber || $0 == "." || $0 == " " }.lowercased()
      let isNumeric = text.first?.isNumber == true
      throw ComposeShape.failure(
        isNumeric ? "invalid suffix: '\(suffix)'" : "invalid size: '\(text)'", at: path)
    case .duration:
      // Compose also accepts days and weeks, which Go's durations lack.
      let hoursPerUnit: Int? =
        if text.hasSuffix("d") { 24 } else if text.hasSuffix("w") { 168 } else { nil }
      let inHours = hoursPerUnit.flatMap { unit in
        UInt16(text.dropLast()).map { "\(Int($0) * unit)h" }
      }
      do throws(GoDurationError) {
        return .string(try GoDuration(parsing: inHours ?? text).text)
      } catch { throw ComposeShape.failure(error.description, at: path) }
    }
  }
}

extension ComposeShape.Notation {
  fileprivate func decode(_ value: Value, at path: String) throws(Halt) -> Value {
    switch self {
    case .command:
      guard let line = value.string else { return value }
      guard let words = ComposeShortSyntax.words(line) else {
        throw ComposeShape.failure("invalid command line string", at: path)
      }
      return .array(words.map { .string($0) })
    case .pairs, .variables:
      var pairs = ComposeShortSyntax.pairs(value)
      for (name, member) in pairs {
        if self == .variables, value.array != nil, name.last?.isWhitespace == true {
          throw ComposeShape.failure(
            "environment variable \(name) is declared with a trailing space", at: path)
        }
        if self == .pairs || !member.isNull { pairs[name] = .string(member.scalarText) }
      }
      return .object(pairs)
    case .hosts:
      var hosts: [String] = []
      for entry in ComposeShortSyntax.hosts(value).map(\.scalarText) {
        guard let separator = entry.firstIndex(of: "=") ?? entry.firstIndex(of: ":") else {
          throw ComposeShape.failure("invalid additional host, missing IP: \(entry)", at: path)
        }
        for address in entry[separator...].dropFirst().split(separator: ",") {
          hosts.append("\(entry[..<separator])=\(address.filter { $0 != "[" && $0 != "]" })")
        }
      }
      return .array(hosts.sortedByBytes().map { .string($0) })
    }
  }
}
