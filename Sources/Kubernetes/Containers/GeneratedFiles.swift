import Files
import Resources
import Tree

/// Files whose text is made when somebody reads them: `/proc/uptime`, `/etc/hosts`.
package struct GeneratedFiles: FileLayer {
  private let files: [(path: String, text: @Sendable () -> String)]

  package init(_ files: KeyValuePairs<String, @Sendable () -> String>) {
    self.files = files.map { ($0.key, $0.value) }
  }

  package subscript(path: String) -> FileEntry? {
    files.first { $0.path == path }.map { .node(FileNode(.text($0.text()))) }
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
