import Tree

/// A Go map with string keys, or one of the structs that templates see.
package final class TemplateMap {
  package struct GoType: Equatable, Sendable {
    /// The type of a map's elements.
    package enum Element: Sendable { case interface, string, bytes }

    package static let plain = GoType("map[string]interface {}", of: .interface)
    package static let strings = GoType("map[string]string", of: .string)

    package let name: String
    /// Nil for a struct.
    let element: Element?

    package init(_ name: String, of element: Element?) {
      self.name = name
      self.element = element
    }

    package var isStruct: Bool { element == nil }
  }

  package let type: GoType
  /// A struct's printed form.
  package let text: String
  /// The map's path, if a `TemplateTrace` watches it.
  var watchedPath: [String]?
  private var members: [String: TemplateValue] = [:]
  /// Members that are converted on first use, because a template reads little of a large document.
  private var source = Fields()
  private var names: [String] = []
  private var isSorted: Bool = true

  package init(_ members: [(String, TemplateValue)], type: GoType = .plain, text: String = "") {
    self.type = type
    self.text = text
    for (key, value) in members { self[key] = value }
  }

  convenience init(fields: Fields) {
    self.init([])
    source = fields
    names = fields.names
  }

  package var count: Int { names.count }

  /// In byte order.
  package var keys: [String] {
    if !isSorted {
      names = names.sortedByBytes()
      isSorted = true
    }
    return names
  }

  package var entries: [(String, TemplateValue)] { keys.map { ($0, self[$0] ?? .null) } }

  /// The zero value of the element type.
  var zero: TemplateValue {
    switch type.element {
    case .string: .string("")
    case .bytes: .bytes("")
    case .interface, nil: .null
    }
  }

  package subscript(key: String) -> TemplateValue? {
    get {
      if let member: TemplateValue = members[key] { return member }
      let member: TemplateValue? = source[key].map(TemplateValue.init)
      members[key] = member
      return member
    }
    set {
      let exists: Bool = members[key] != nil || source[key] != nil
      members[key] = newValue?.stored
      if newValue != nil, !exists {
        names.append(key)
        isSorted = false
      } else if newValue == nil, exists {
        source[key] = nil
        names.removeAll { $0 == key }
      }
    }
  }

  package func removeAll() {
    members = [:]
    source = Fields()
    names = []
  }
}
