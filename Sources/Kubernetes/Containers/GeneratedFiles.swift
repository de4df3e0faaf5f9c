import Files
import Tree

/// A layer of files whose contents are generated on demand, such as `/proc/uptime` and
/// `/etc/hosts`.
package struct GeneratedFiles: FileLayer {
  private let files: [(path: String, text: @Sendable () -> String)]
  private var isDeferred: Bool = false

  /// For short files, which are generated at each lookup and can therefore depend on the world.
  package init(_ files: KeyValuePairs<String, @Sendable () -> String>) {
    self.files = files.map { ($0.key, $0.value) }
  }

  /// For expensive files, which are generated only when read. See
  /// `FileNode.init(user:group:mode:changed:generating:)`.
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

/// A layer that is built only when it is accessed.
package struct LazyFiles: FileLayer {
  let tree: @Sendable () -> any FileLayer

  package init(tree: @escaping @Sendable () -> any FileLayer) { self.tree = tree }

  package subscript(path: String) -> FileEntry? { tree()[path] }
  package func names(in folder: String) -> [String] { tree().names(in: folder) }
}

/// The files that a machine wrote in the packet-level network simulation, such as flanneld's
/// `subnet.env`.
package struct NetworkFiles: FileLayer {
  package let texts: [String: String]

  package init(texts: [String: String]) { self.texts = texts }

  package subscript(path: String) -> FileEntry? { texts[path].map { .node(FileNode(.text($0))) } }

  package func names(in folder: String) -> [String] {
    texts.keys.sortedByBytes().filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}
