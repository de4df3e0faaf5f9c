import Simulation
import Tree

/// Everything that programs have written, by disk name. A *disk* is any writable store: a machine's
/// file system, a container's writable layer or a volume.
package struct Disks: Sendable {
  private var trees = PagedDictionary<String, FileTree>()

  package init() {}

  package var isEmpty: Bool { trees.isEmpty }
  package subscript(disk: String) -> FileTree? { trees[disk] }

  package subscript(disk: String, path: String) -> FileEntry? {
    get { trees[disk]?[path] }
    set { trees[disk, default: FileTree()][path] = newValue }
  }

  /// The total size in bytes of the files below a folder of a disk.
  package func bytes(below folder: String, of disk: String) -> Int64 {
    trees[disk]?.all(below: folder).reduce(0) { $0 + Int64($1.entry.node?.fileSize ?? 0) }
      ?? 0
  }

  /// Deletes a disk and its contents.
  package mutating func remove(_ disk: String) { trees[disk] = nil }

  /// Discards the disk's entries at and below a path, so that the lower layers show through.
  package mutating func forget(_ path: String, of disk: String) { trees[disk]?.forget(below: path) }

  /// Recreates a folder and its parents where they were deleted. Their former contents stay
  /// deleted.
  package mutating func restoreFolder(_ path: String, of disk: String) {
    var folder: String = ""
    for part in path.split(separator: "/") {
      folder += "/" + part
      if case .hidden? = self[disk, folder] { self[disk, folder] = .node(.folder) }
    }
  }

  /// Discards a non-empty folder of a disk, with its contents.
  package mutating func remove(_ folder: String, of disk: String) {
    if trees[disk]?.names(in: folder).isEmpty == false { trees[disk]?.forget(below: folder) }
  }

  /// Applies a change. Permissions were checked when `FileView` created it.
  package mutating func make(_ change: FileChange) {
    switch change {
    case .set(let location, let entry): self[location.disk, location.path] = entry
    case .append(let location, let bytes, let time):
      guard case .node(var node)? = self[location.disk, location.path], let before = node.bytes
      else {
        return self[location.disk, location.path] = .node(FileNode(.bytes(bytes), changed: time))
      }
      node.content = .bytes(before + bytes)
      node.changed = time
      self[location.disk, location.path] = .node(node)
    }
  }
}

/// A disk and a path on that disk, independent of where the disk is mounted.
package struct FileLocation: Hashable, Sendable {
  package let disk: String
  package let path: String

  package init(disk: String, path: String) {
    self.disk = disk
    self.path = path
  }
}

/// A change that a program makes.
package enum FileChange: Sendable {
  case set(FileLocation, FileEntry)
  /// Appends to a file. `time` is the modification time, in Unix seconds.
  case append(FileLocation, Bytes, time: Int64)
}
