import Tree

/// Reads a Compose mapping by consuming its keys. Any key that remains `unread` is not simulated,
/// and the caller reports a note for it.
struct ComposeReader {
  private var rest: Value
  private var unreadInItems: [String] = []

  init(_ value: Value?) { rest = value ?? [:] }

  /// Removes and returns the value at a dotted path.
  mutating func take(_ path: String) -> Value? {
    let keys = path.split(separator: ".").map(String.init)
    guard let value = rest[keys] else { return nil }
    rest.set(keys[...], to: nil)
    return value
  }

  mutating func text(_ path: String) -> String { take(path)?.scalarText ?? "" }
  mutating func flag(_ path: String) -> Bool { take(path) == true }
  mutating func list(_ path: String) -> [String] { take(path)?.asList.map(\.scalarText) ?? [] }

  /// A mapping as `NAME=VALUE` entries, without the names that have no value.
  mutating func entries(_ path: String) -> [String] {
    (take(path)?.object ?? Fields()).compactMap { pair in
      pair.value.string.map { "\(pair.key)=\($0)" }
    }
  }

  /// Records the path of a field that is accepted but not fully simulated.
  mutating func leaveUnread(_ path: String) { unreadInItems.append(path) }

  /// Consumes keys that need no note, because they have no effect or are handled elsewhere.
  mutating func skip(_ paths: String...) { for path in paths { _ = take(path) } }

  /// Consumes a key if its value is one that the simulator already behaves like.
  mutating func skip(_ path: String, if values: [Value]) {
    let value = rest[path.split(separator: ".").map(String.init)]
    if let value, values.contains(value) { skip(path) }
  }

  /// Reads each item of a list, or each member of a mapping with its key.
  mutating func map<Item>(_ path: String, _ read: (String, inout ComposeReader) -> Item) -> [Item] {
    let value = take(path) ?? .null
    let members: [Fields.Element] = value.object.map { Array($0) } ?? value.asList.map { ("", $0) }
    var items: [Item] = []
    for (key, member) in members {
      var reader = ComposeReader(member)
      items.append(read(key, &reader))
      unreadInItems += reader.unread.map { "\(path).\($0)" }
    }
    return items
  }

  /// The dotted paths that were not consumed, except for extension fields (`x-`).
  var unread: [String] { Self.paths(in: rest) + unreadInItems }

  /// Sections that only group other keys, so that a note names the key inside.
  private static let groups: [String] = [
    "bind", "deploy", "healthcheck", "ipam", "limits", "logging", "placement", "reservations",
    "resources", "restart_policy", "tmpfs", "update_config", "volume",
  ]

  private static func paths(in value: Value) -> [String] {
    (value.object ?? Fields()).filter { !$0.key.hasPrefix("x-") }.flatMap { key, member in
      groups.contains(key) ? paths(in: member).map { "\(key).\($0)" } : [key]
    }
  }
}
