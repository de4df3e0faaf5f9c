import Tree

/// A line and a column, both counted from 1.
package struct TextPosition: Hashable, Sendable {
  package var line: Int
  package var column: Int

  package init(line: Int, column: Int) {
    self.line = line
    self.column = column
  }
}

/// One YAML document as written: nodes with source positions, before scalars are resolved to types.
struct YAMLTree: Sendable {
  typealias Index = Int

  enum Content: Sendable {
    /// - Parameter isPlain: Whether the scalar is unquoted.
    case scalar(String, isPlain: Bool)
    case sequence([Index])
    case mapping([(key: Index, value: Index)])
    case alias(Index, name: String)
  }

  struct Node: Sendable {
    var content: Content
    var tag: String?
    var position: TextPosition
  }

  var nodes: [Node] = []
  /// nil when the text holds no document.
  var root: Index?

  subscript(index: Index) -> Node { nodes[index] }

  /// The target of an alias, or the node itself.
  func resolved(_ index: Index) -> Index {
    if case .alias(let target, _) = nodes[index].content { target } else { index }
  }
}

/// A YAML error, worded as by go-yaml.
package struct YAMLError: Error, Hashable, Sendable, CustomStringConvertible {
  /// The line of the document where reading failed, counted from 1.
  package var line: Int?
  /// The message, such as `yaml: line 2: …`. Its line number is go-yaml's, which is sometimes
  /// wrong.
  package var description: String
  /// False for an error that does not start with `yaml:`.
  package private(set) var isFromLibrary: Bool = false
  package private(set) var isTooDeep: Bool = false

  init(_ problem: String, goLine: Int? = nil, line: Int? = nil, isTooDeep: Bool = false) {
    self.isTooDeep = isTooDeep
    self.line = line
    isFromLibrary = true
    description = "yaml: " + (goLine.map { "line \($0): " } ?? "") + problem
  }

  /// An error that does not come from the YAML library.
  init(plain description: String) { self.description = description }
}
