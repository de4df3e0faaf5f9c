import Files
import Resources
import Tree

package typealias FilePath = Files.FilePath
package typealias FileProblem = Files.FileProblem
package typealias FileNode = Files.FileNode

/// Files whose text is made when somebody reads them: `/proc/uptime`, `/etc/hosts`.
struct MadeFiles: FileLayer {
  private let files: [(path: String, text: @Sendable () -> String)]

  init(_ files: KeyValuePairs<String, @Sendable () -> String>) {
    self.files = files.map { ($0.key, $0.value) }
  }

  subscript(path: String) -> FileEntry? {
    files.first { $0.path == path }.map { .node(FileNode(.text($0.text()))) }
  }

  func names(in folder: String) -> [String] {
    files.filter { $0.path.hasPrefix(folder + "/") }
      .map { String($0.path.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}

/// Files that are put together when somebody looks at them.
struct LateFiles: FileLayer {
  let tree: @Sendable () -> any FileLayer

  subscript(path: String) -> FileEntry? { tree()[path] }
  func names(in folder: String) -> [String] { tree().names(in: folder) }
}

/// Files that a machine of the byte-level network has written, such as flanneld's `subnet.env`.
struct NetworkFiles: FileLayer {
  let texts: [String: String]

  subscript(path: String) -> FileEntry? { texts[path].map { .node(FileNode(.text($0))) } }

  func names(in folder: String) -> [String] {
    texts.keys.sortedByBytes().filter { $0.hasPrefix(folder + "/") }
      .map { String($0.dropFirst(folder.count + 1).prefix { $0 != "/" }) }
  }
}
