import Files

/// Collects the files of a new layer over those of an image, as `copy` of tonistiigi/fsutil writes them.
struct LayerWriter {
  private let below: FileView
  private(set) var files = FileTree()
  /// What a missing folder is created as.
  var newFolder: FileNode = .folder

  init(over below: FileView) { self.below = below }

  /// The node at a path that has no links on its way.
  func node(at path: String) -> FileNode? {
    switch files[path] {
    case .node(let node): node
    case .hidden: nil
    case nil: below.node(at: path, Disks())
    }
  }

  /// An absolute path with its links resolved as far as it exists.
  func resolved(_ path: String) -> String {
    var here = "/"
    var links = 0
    var rest = Array(path.split(separator: "/").reversed())
    while let name = rest.popLast() {
      let next = FilePath.absolute(String(name), in: here)
      guard links < 40, let target = node(at: next)?.target else {
        here = next
        continue
      }
      links += 1
      rest += target.split(separator: "/").reversed()
      if target.hasPrefix("/") { here = "/" }
    }
    return here
  }

  /// Creates a folder and its missing parents. Existing ones keep their owners and modes.
  mutating func makeFolders(_ path: String) throws(DockerfileError) {
    var here = ""
    for name in resolved(path).split(separator: "/") {
      here += "/" + name
      switch node(at: here)?.isFolder {
      case nil: files[here] = .node(newFolder)
      case false?: throw DockerfileError("mkdir \(here): not a directory")
      case true?: break
      }
    }
  }

  /// Writes a node into a folder that exists.
  mutating func put(_ new: FileNode, at path: String) throws(DockerfileError) {
    let (folder, name) = FilePath.split(path)
    var place = FilePath.absolute(name, in: resolved(folder))
    if new.isFolder { place = resolved(place) }
    if let old = node(at: place), old.isFolder != new.isFolder {
      throw DockerfileError(
        new.isFolder
          ? "cannot copy to non-directory: \(place)"
          : "cannot replace to directory \(place) with file")
    }
    if place != "/" { files[place] = .node(new) }
  }

  /// Sets an entry whatever is there.
  mutating func replace(_ path: String, with entry: FileEntry) { files[path] = entry }
}
