import Simulation
import Tree

/// A layer's entry at a path.
package enum FileEntry: Hashable, Sendable {
  case node(FileNode)
  /// A whiteout: the path is deleted, even if a lower layer has it.
  case hidden
}

/// A read-only layer of a mount: the files of an image or volume, or generated ones as in `/proc`.
package protocol FileLayer: Sendable {
  subscript(path: String) -> FileEntry? { get }
  /// The names in a folder, in any order and including whiteouts. A folder that has any names
  /// exists, even without an entry of its own.
  func names(in folder: String) -> [String]
}

/// The files of one disk, image or volume, by absolute path. The root's path is the empty string.
package struct FileTree: FileLayer {
  private var entries = PagedDictionary<String, FileEntry>()
  /// Names in each folder in byte order.
  private var folders = PagedDictionary<String, [String]>()

  package init() {}

  package init(_ nodes: some Sequence<(String, FileNode)>) {
    for (path, node) in nodes { self[path] = .node(node) }
  }

  package var isEmpty: Bool { entries.isEmpty }
  package func node(at path: String) -> FileNode? { self[path]?.node }
  package func text(at path: String) -> String? { node(at: path)?.text }
  package func names(in folder: String) -> [String] { folders[folder] ?? [] }

  /// Assigning nil does nothing. To delete a path, assign `.hidden` or call `forget(below:)`.
  package subscript(path: String) -> FileEntry? {
    get { entries[path] }
    set {
      guard let newValue else { return }
      let isNew = !entries.contains(path)
      entries[path] = newValue
      if isNew { addToParent(path) }
    }
  }

  /// A path and everything below it, in order.
  package func all(below path: String) -> [(path: String, entry: FileEntry)] {
    var result: [(path: String, entry: FileEntry)] = []
    if let entry = entries[path] { result.append((path, entry)) }
    for name in names(in: path) { result += all(below: path + "/" + name) }
    return result
  }

  /// Removes a path and everything below it, without leaving a whiteout.
  package mutating func forget(below path: String) {
    for name in folders[path] ?? [] { forget(below: path + "/" + name) }
    folders[path] = nil
    entries[path] = nil
    let (folder, name) = FilePath.split(path)
    folders[folder]?.removeAll { $0 == name }
  }

  /// Lists a path in its parent folder, and any new ancestors in theirs.
  private mutating func addToParent(_ path: String) {
    let (folder, name) = FilePath.split(path)
    guard !name.isEmpty else { return }
    var names = folders[folder] ?? []
    let isNew = names.isEmpty
    if let index = names.firstIndex(where: { !$0.precedes(name) }) {
      if names[index] == name { return }
      names.insert(name, at: index)
    } else {
      names.append(name)
    }
    folders[folder] = names
    if isNew, !folder.isEmpty { addToParent(folder) }
  }
}
