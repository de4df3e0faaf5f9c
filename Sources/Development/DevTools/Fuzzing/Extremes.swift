import Tree

/// Boundary values, which find more bugs than random ones.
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

  /// Arrays nested to a depth.
  private static func nested(_ depth: Int) -> Value {
    (0..<depth).reduce(Value.int(1)) { inner, _ in [inner] }
  }

  /// The numbered variant of a tree, in which the node at one path is replaced by one of `values`;
  /// nil beyond the last variant. The first value is tried at every path before the second, so that
  /// a short run tries the most extreme values everywhere.
  static func variant(_ number: Int, of tree: Value, _ values: [Value] = Extremes.values) -> Value?
  {
    let paths = paths(in: tree)
    guard number < paths.count * values.count else { return nil }
    return replacing(
      paths[number % paths.count][...], in: tree, with: values[number / paths.count])
  }

  /// One component of a path in a tree.
  enum Step: Equatable { case key(String), index(Int) }

  private static func paths(in tree: Value) -> [[Step]] {
    switch tree {
    case .object(let members):
      members.names.flatMap { name in
        [[Step.key(name)]] + paths(in: members[name] ?? .null).map { [.key(name)] + $0 }
      }
    case .array(let items):
      items.prefix(3).enumerated().flatMap { index, item in
        [[Step.index(index)]] + paths(in: item).map { [.index(index)] + $0 }
      }
    default: []
    }
  }

  /// Sets the value at a path, creating any missing objects and arrays on the way.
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
