import Messages
import Tree

/// The file tree that the programs of a machine or container see: its mounts, stacked over one
/// another.
package struct FileView: Sendable {
  /// In the order in which they were mounted; the first is the root.
  package private(set) var mounts: [Mount]

  package init(_ mounts: [Mount]) { self.mounts = mounts }

  /// Adds a mount over the existing ones. Symbolic links in its mount point are followed, as in
  /// runc.
  package mutating func add(_ mount: Mount) {
    var mount = mount
    var current = ""
    for part in mount.point.split(separator: "/") {
      let next = current + "/" + part
      current = linkTarget(at: next).map { FilePath.absolute($0, in: current) } ?? next
    }
    mount.point = current.isEmpty ? "/" : current
    mounts.append(mount)
  }

  /// The target of a symbolic link in the read-only layers. Unlike `node`, this never lists a
  /// folder to test whether it exists.
  private func linkTarget(at path: String) -> String? {
    guard let mount = mount(of: path) else { return nil }
    let inside: String = mount.inside(path)
    for layer in mount.layers {
      if let entry = layer[inside] { return entry.node?.target }
    }
    return path == mount.point ? mount.root.target : nil
  }

  /// The node that a lookup found, and its path with links resolved.
  package struct Found: Sendable {
    package let path: String
    package let node: FileNode
  }

  // MARK: Lookups of resolved paths

  /// The innermost mount that a path belongs to.
  package func mount(of path: String) -> Mount? {
    var best: (index: Int, length: Int)?
    for index in mounts.indices where FilePath.isWithin(path, mounts[index].point) {
      let length = mounts[index].point.utf8.count
      if length >= best?.length ?? 0 { best = (index, length) }
    }
    return best.map { mounts[$0.index] }
  }

  /// The node at a path whose folders are not symbolic links.
  package func node(at path: String, _ disks: Disks) -> FileNode? {
    guard let mount = mount(of: path) else { return nil }
    let inside = mount.inside(path)
    if let disk = mount.disk, let entry = disks[disk, inside] { return entry.node }
    for layer in mount.layers {
      if let entry = layer[inside] { return entry.node }
    }
    if path == mount.point { return mount.root }
    // A folder exists implicitly if it contains an entry or a mount point.
    let isFolder =
      !(mount.disk.flatMap { disks[$0]?.names(in: inside).isEmpty } ?? true)
      || mount.layers.contains { !$0.names(in: inside).isEmpty }
      || mounts.contains { $0.point != path && FilePath.isWithin($0.point, path) }
    return isFolder ? .folder : nil
  }

  /// The names in a folder, in byte order. The path must contain no symbolic links.
  package func names(in path: String, _ disks: Disks) -> [String] {
    guard let mount = mount(of: path) else { return [] }
    let inside = mount.inside(path)
    var names = mount.disk.flatMap { disks[$0]?.names(in: inside) } ?? []
    for layer in mount.layers { names += layer.names(in: inside) }
    for other in mounts where other.point != path && FilePath.isWithin(other.point, path) {
      names.append(
        String(other.point.dropFirst(path == "/" ? 1 : path.count + 1).prefix { $0 != "/" }))
    }
    let prefix = path == "/" ? "/" : path + "/"
    return names.sortedByBytes().reduce(into: []) { if $0.last != $1 { $0.append($1) } }
      .filter { node(at: prefix + $0, disks) != nil }
  }

  /// The suffix of a hidden entry that hides the real disk's files in a folder, like overlayfs's
  /// opaque attribute.
  package static let opaqueMarker: String = "/."

  /// True when a path or one of its ancestors was deleted on the mount's disk.
  package func isHidden(_ path: String, _ disks: Disks) -> Bool {
    guard let mount = mount(of: path), let disk = mount.disk else { return false }
    var inside: String = mount.inside(path)
    var nearest: FileEntry? = nil
    while !inside.isEmpty {
      nearest = nearest ?? disks[disk, inside]
      inside = FilePath.split(inside).folder
      if disks[disk, inside + Self.opaqueMarker] != nil { return true }
    }
    return nearest == .hidden
  }

  // MARK: Lookups with links and permission checks

  /// Resolves an absolute path, as path_resolution(7) describes.
  ///
  /// - Parameter followsLast: false to return a final symbolic link itself, like lstat(2).
  package func find(
    _ path: String, _ disks: Disks, as user: FileUser = .root, followsLast: Bool = true
  ) throws(FileProblem) -> Found {
    var rest = Array(path.split(separator: "/").reversed()).map(String.init)
    var current = "/"
    var links = 0
    var node = node(at: "/", disks) ?? .folder
    while let part = rest.popLast() {
      guard node.isFolder else { throw .notFolder }
      guard user.may(.execute, node) else { throw .denied }
      if part == "." { continue }
      if part == ".." {
        current = FilePath.absolute("..", in: current)
        node = self.node(at: current, disks) ?? .folder
        continue
      }
      let next = (current == "/" ? "" : current) + "/" + part
      guard let found = self.node(at: next, disks) else { throw .missing }
      guard let target = found.target, followsLast || !rest.isEmpty else {
        current = next
        node = found
        continue
      }
      if let entered = magicFolder(at: next, disks) {
        current = next
        node = entered
        continue
      }
      links += 1
      guard links <= 40 else { throw .loop }
      rest += target.split(separator: "/").reversed().map(String.init)
      if target.hasPrefix("/") {
        current = "/"
        node = self.node(at: "/", disks) ?? .folder
      }
    }
    return Found(path: current, node: node)
  }

  /// The folder behind a `/proc` link that leads into another mount namespace, regardless of the
  /// link's text (symlink(7), "Magic links"). The layer provides it as `LINK/.`.
  private func magicFolder(at path: String, _ disks: Disks) -> FileNode? {
    mount(of: path)?.type == "proc" ? node(at: path + "/.", disks) : nil
  }

  /// The deepest nesting of new files, which bounds the recursion of every directory walk.
  package static let depthLimit = Limit(128, "levels of folders", "层目录")

  /// Resolves the destination of a write. Throws if its mount is read-only.
  ///
  /// - Parameter links: the number of symbolic links that were followed so far.
  /// - Returns: the resolved path, its location on a disk, the existing node and the parent folder.
  package func writeTarget(
    for path: String, _ disks: Disks, as user: FileUser = .root, followsLast: Bool = true,
    links: Int = 0
  ) throws(FileProblem) -> (path: String, spot: FileLocation, old: FileNode?, folder: FileNode) {
    guard path.utf8.count(where: { $0 == UInt8(ascii: "/") }) <= Self.depthLimit.count else {
      throw .nameTooLong
    }
    let (folder, name) = FilePath.split(path)
    let parent = try find(folder.isEmpty ? "/" : folder, disks, as: user)
    guard parent.node.isFolder else { throw .notFolder }
    guard user.may(.execute, parent.node) else { throw .denied }
    let resolved = FilePath.absolute(name, in: parent.path)
    let old = node(at: resolved, disks)
    if followsLast, let target = old?.target {
      guard links < 40 else { throw .loop }
      return try writeTarget(
        for: FilePath.absolute(target, in: parent.path), disks, as: user, links: links + 1)
    }
    guard let mount = mount(of: resolved), let disk = mount.disk, !mount.isReadOnly else {
      throw .readOnly
    }
    return (resolved, FileLocation(disk: disk, path: mount.inside(resolved)), old, parent.node)
  }

  /// The names in a folder, in byte order.
  package func list(
    _ path: String, _ disks: Disks, as user: FileUser = .root
  ) throws(FileProblem) -> [String] {
    let found = try find(path, disks, as: user)
    guard found.node.isFolder else { throw .notFolder }
    guard user.may(.read, found.node) else { throw .denied }
    return names(in: found.path, disks)
  }
}

extension FileEntry {
  var node: FileNode? { if case .node(let node) = self { node } else { nil } }
}
