import Files
import Tree

/// Files whose text is made on demand: `/proc/uptime`, `/etc/hosts`.
package struct GeneratedFiles: FileLayer {
  private let files: [(path: String, text: @Sendable () -> String)]
  private var isDeferred: Bool = false

  /// Short texts, which are generated at each lookup and may therefore depend on the world.
  package init(_ files: KeyValuePairs<String, @Sendable () -> String>) {
    self.files = files.map { ($0.key, $0.value) }
  }

  /// Costly texts, which are generated only for a read. See `FileNode.init(user:group:mode:changed:generating:)`.
  package init(deferring files: KeyValuePairs<String, @Sendable () -> String>) {
    self.init(files)
    isDeferred = true
  }

  package subscript(path: String) -> FileEntry? {
    guard let text = files.first(where: { $0.path == path })?.text else { return nil }
    return .node(isDeferred ? FileNode(generating: text) : FileNode(.text(text())))
  }

  package func names(in folder: String) -> [String] {
    files.filter { $0.path.hasPrefix(folder + "/") }
      .map { String($0.path.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}

/// Files that are put together when somebody looks at them.
package struct LazyFiles: FileLayer {
  let tree: @Sendable () -> any FileLayer

  package init(tree: @escaping @Sendable () -> any FileLayer) { self.tree = tree }

  package subscript(path: String) -> FileEntry? { tree()[path] }
  package func names(in folder: String) -> [String] { tree().names(in: folder) }
}

/// Files that a machine of the byte-level network has written, such as flanneld's `subnet.env`.
package struct NetworkFiles: FileLayer {
  package let texts: [String: String]

  package init(texts: [String: String]) { self.texts = texts }

  package subscript(path: String) -> FileEntry? { texts[path].map { .node(FileNode(.text($0))) } }

  package func names(in folder: String) -> [String] {
    texts.keys.sortedByBytes().filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}
