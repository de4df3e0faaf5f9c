// Write operations. Each checks permissions and returns a `FileChange` for the caller to apply.
extension FileView {
  /// Creates or overwrites a file. A new file belongs to the writer, and inherits the group of a
  /// set-group-ID folder.
  package func write(
    _ path: String, _ text: String, _ disks: Disks, as user: FileUser, time: Int64
  ) throws(FileProblem) -> FileChange {
    try write(path, content: .text(text), disks, as: user, time: time)
  }

  package func write(
    _ path: String, content: FileNode.Content, _ disks: Disks, as user: FileUser, time: Int64
  ) throws(FileProblem) -> FileChange {
    let destination = try writeTarget(for: path, disks, as: user)
    // A mount with a size, such as a tmpfs, can fill up.
    if let mount = mount(of: path), let size = mount.size,
      mount.used(disks) + Int64(FileNode(content).size - (destination.old?.fileSize ?? 0)) > size
    {
      throw .noSpace
    }
    guard var node = destination.old else {
      let created = try newNode(content, in: destination.folder, as: user, time: time)
      return .set(destination.spot, .node(created))
    }
    if node.isFolder { throw .isFolder }
    guard user.may(.write, node) else { throw .denied }
    node.content = content
    node.nominalSize = nil
    node.changed = time
    return .set(destination.spot, .node(node))
  }

  /// Creates a folder or a symbolic link. Throws if the path exists.
  package func make(
    _ content: FileNode.Content, at path: String, _ disks: Disks, as user: FileUser, time: Int64
  ) throws(FileProblem) -> FileChange {
    let destination = try writeTarget(for: path, disks, as: user, followsLast: false)
    guard destination.old == nil else { throw .exists }
    return .set(
      destination.spot, .node(try newNode(content, in: destination.folder, as: user, time: time)))
  }

  /// Removes the entry at a path. The caller must empty a folder first.
  package func remove(
    _ path: String, _ disks: Disks, as user: FileUser
  ) throws(FileProblem) -> FileChange {
    let destination = try writeTarget(for: path, disks, as: user, followsLast: false)
    guard let old = destination.old else { throw .missing }
    guard user.may(.write, destination.folder) else { throw .denied }
    // In a sticky folder only the owner of an entry or of the folder may remove the entry.
    if destination.folder.mode & 0o1000 != 0, !user.owns(old), !user.owns(destination.folder) {
      throw .notAllowed
    }
    return .set(destination.spot, .hidden)
  }

  /// Changes owner, group or mode.
  package func change(
    _ path: String, _ disks: Disks, as user: FileUser, _ update: (inout FileNode) -> Void
  ) throws(FileProblem) -> FileChange {
    let destination = try writeTarget(for: path, disks, as: user)
    guard var node = destination.old else { throw .missing }
    let old = node
    update(&node)
    let isOwnGroup =
      node.group == old.group || node.group == user.group || user.groups.contains(node.group)
    let needsChown = node.user != old.user || !isOwnGroup
    guard needsChown ? user.has(.chown) : user.owns(old) else { throw .notAllowed }
    return .set(destination.spot, .node(node))
  }

  private func newNode(
    _ content: FileNode.Content, in folder: FileNode, as user: FileUser, time: Int64
  ) throws(FileProblem) -> FileNode {
    guard user.may(.write, folder) else { throw .denied }
    let isInherited = folder.mode & 0o2000 != 0
    var node = FileNode(
      content, user: user.user, group: isInherited ? folder.group : user.group, changed: time)
    if node.target == nil { node.mode = (node.isFolder ? 0o777 : 0o666) & ~user.umask }
    if isInherited, node.isFolder { node.mode |= 0o2000 }
    return node
  }
}
