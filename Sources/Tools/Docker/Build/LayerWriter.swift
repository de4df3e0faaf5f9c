import Files

/// Collects the files of a new layer on top of an image's files, following the rules of `copy` in
/// tonistiigi/fsutil.
struct LayerWriter {
  private let below: FileView
  private(set) var files = FileTree()
  /// The node for each folder that has to be created, which sets its owner and mode.
  var newFolder: FileNode = .folder

  init(over below: FileView) { self.below = below }

  /// The node at a path whose parent folders are not symbolic links.
  func node(at path: String) -> FileNode? {
    switch files[path] {
    case .node(let node): node
    case .hidden: nil
    case nil: below.node(at: path, Disks())
    }
  }

  /// Resolves the symbolic links in an absolute path, which need not exist. Like Linux, it follows
  /// at most 40 links.
  func resolved(_ path: String) -> String {
    var current = "/"
    var links = 0
    var rest = Array(path.split(separator: "/").reversed())
    while let name = rest.popLast() {
      let next = FilePath.absolute(String(name), in: current)
      guard links < 40, let target = node(at: next)?.target else {
        current = next
        continue
      }
      links += 1
      rest += target.split(separator: "/").reversed()
      if target.hasPrefix("/") { current = "/" }
    }
    return current
  }

  /// Creates a folder and its missing parents. Existing ones keep their owners and modes.
  mutating func makeFolders(_ path: String) throws(DockerfileError) {
    var current = ""
    for name in resolved(path).split(separator: "/") {
      current += "/" + name
      switch node(at: current)?.isFolder {
      case nil: files[current] = .node(newFolder)
      case false?: throw DockerfileError("mkdir \(current): not a directory")
      case true?: break
      }
    }
  }

  /// Writes a node into a folder that exists.
  mutating func put(_ new: FileNode, at path: String) throws(DockerfileError) {
    let (folder, name) = FilePath.split(path)
    var target = FilePath.absolute(name, in: resolved(folder))
    if new.isFolder { target = resolved(target) }
    if let old = node(at: target), old.isFolder != new.isFolder {
      throw DockerfileError(
        new.isFolder
          ? "cannot copy to non-directory: \(target)"
          : "cannot replace to directory \(target) with file")
    }
    if target != "/" { files[target] = .node(new) }
  }

  /// Sets an entry without checking what it replaces.
  mutating func replace(_ path: String, with entry: FileEntry) { files[path] = entry }
}
