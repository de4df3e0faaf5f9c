import Tree

/// Boundary values: they find more bugs than any number of random ones.
enum Extremes {
  static let numbers = [
    "2147483647", "9223372036854775807", "-1", "0", "-9223372036854775808", "-2147483648",
    "2147483648", "4294967296", "99999999999999999999999999", "1e309", "100000000", "65536",
  ]

  static let texts = [
    "255.255.255.255/32", "255.255.255.0/4", "0.0.0.0/0",
    "", " ", "-1", "9223372036854775807", "\u{1B}]0;owned\u{7}\u{1B}[2J", "a\nb", "\u{202E}txt",
    "../../etc/passwd", String(repeating: "x", count: 70_000), "{{.x}}", "*", "'", "\u{0}", "é中💥",
  ]

  /// The values to try at every position of a file.
  static let values: [Value] =
    numbers.map { text in Int64(text).map { .int($0) } ?? .decimal(text) }
    + texts.map { .string($0) } + [.null, .bool(true), [], [:], [.null], nested(200)]

  /// A list in a list in a list.
  private static func nested(_ depth: Int) -> Value {
    (0..<depth).reduce(Value.int(1)) { inner, _ in [inner] }
  }

  /// The tree with the value at each of its places, innermost ones too, replaced by each of the values in turn; nil
  /// beyond the last. The values come first, so that a short run tries the worst of them everywhere.
  static func variant(_ number: Int, of tree: Value, _ values: [Value] = Extremes.values) -> Value?
  {
    let places = places(in: tree)
    guard number < places.count * values.count else { return nil }
    return replacing(
      places[number % places.count][...], in: tree, with: values[number / places.count])
  }

  enum Step: Equatable { case key(String), index(Int) }

  private static func places(in tree: Value) -> [[Step]] {
    switch tree {
    case .object(let members):
      members.names.flatMap { name in
        [[Step.key(name)]] + places(in: members[name] ?? .null).map { [.key(name)] + $0 }
      }
    case .array(let items):
      items.prefix(3).enumerated().flatMap { index, item in
        [[Step.index(index)]] + places(in: item).map { [.index(index)] + $0 }
      }
    default: []
    }
  }

  /// Sets a value below objects and lists, and creates those that are missing.
  static func replacing(_ path: ArraySlice<Step>, in tree: Value, with value: Value) -> Value {
    switch path.first {
    case nil: return value
    case .key(let name)?:
      var members: Fields = tree.object ?? Fields()
      members[name] = replacing(path.dropFirst(), in: members[name] ?? .null, with: value)
      return .object(members)
    case .index(let index)?:
      var items: [Value] = tree.array ?? []
      while items.count <= index { items.append(.null) }
      items[index] = replacing(path.dropFirst(), in: items[index], with: value)
      return .array(items)
    }
  }
}
