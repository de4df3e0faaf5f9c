import Tree

/// The file tree that the programs of a machine or container see: its mounts, stacked over one another.
package struct FileView: Sendable {
  /// In the order in which they were mounted; the first is the root.
  package private(set) var mounts: [Mount]

  package init(_ mounts: [Mount]) { self.mounts = mounts }

  /// Mounts something over what is there; links on the way to its place are followed, as runc does.
  package mutating func add(_ mount: Mount) {
    var mount = mount
    var here = ""
    for part in mount.point.split(separator: "/") {
      let next = here + "/" + part
      here = linkTarget(at: next).map { FilePath.absolute($0, in: here) } ?? next
    }
    mount.point = here.isEmpty ? "/" : here
    mounts.append(mount)
  }

  /// The target of a link in the layers. Unlike `node`, this lists no folder.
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

  // MARK: Without links

  /// The innermost mount that a path belongs to.
  package func mount(of path: String) -> Mount? {
    var best: (index: Int, length: Int)?
    for index in mounts.indices where FilePath.isWithin(path, mounts[index].point) {
      let length = mounts[index].point.utf8.count
      if length >= best?.length ?? 0 { best = (index, length) }
    }
    return best.map { mounts[$0.index] }
  }

  /// The node at a path that has no links on its way.
  package func node(at path: String, _ disks: Disks) -> FileNode? {
    guard let mount = mount(of: path) else { return nil }
    let inside = mount.inside(path)
    if let disk = mount.disk, let entry = disks[disk, inside] { return entry.node }
    for layer in mount.layers {
      if let entry = layer[inside] { return entry.node }
    }
    if path == mount.point { return mount.root }
    let isFolder =
      !(mount.disk.flatMap { disks[$0]?.names(in: inside).isEmpty } ?? true)
      || mount.layers.contains { !$0.names(in: inside).isEmpty }
      || mounts.contains { $0.point != path && FilePath.isWithin($0.point, path) }
    return isFolder ? .folder : nil
  }

  /// Names in a folder without links on its way, in byte order.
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

  /// The suffix of a hidden entry that hides the real disk's files in a folder, like overlayfs's opaque attribute.
  package static let opaqueMarker: String = "/."

  /// True when a path, or a folder on its way, was removed here.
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

  // MARK: As programs ask

  /// Finds the node at an absolute path, as path_resolution(7) has it.
  package func find(
    _ path: String, _ disks: Disks, as who: FileUser = .root, followsLast: Bool = true
  ) throws(FileProblem) -> Found {
    var rest = Array(path.split(separator: "/").reversed()).map(String.init)
    var here = "/"
    var links = 0
    var node = node(at: "/", disks) ?? .folder
    while let part = rest.popLast() {
      guard node.isFolder else { throw .notFolder }
      guard who.may(.pass, node) else { throw .denied }
      if part == "." { continue }
      if part == ".." {
        here = FilePath.absolute("..", in: here)
        node = self.node(at: here, disks) ?? .folder
        continue
      }
      let next = (here == "/" ? "" : here) + "/" + part
      guard let found = self.node(at: next, disks) else { throw .missing }
      guard let target = found.target, followsLast || !rest.isEmpty else {
        here = next
        node = found
        continue
      }
      if let entered = magicFolder(at: next, disks) {
        here = next
        node = entered
        continue
      }
      links += 1
      guard links <= 40 else { throw .loop }
      rest += target.split(separator: "/").reversed().map(String.init)
      if target.hasPrefix("/") {
        here = "/"
        node = self.node(at: "/", disks) ?? .folder
      }
    }
    return Found(path: here, node: node)
  }

  /// The folder behind a link of `/proc` that leads into another mount namespace, whatever its text says (symlink(7),
  /// "Magic links"). The layer provides it as `LINK/.`.
  private func magicFolder(at path: String, _ disks: Disks) -> FileNode? {
    mount(of: path)?.type == "proc" ? node(at: path + "/.", disks) : nil
  }

  /// The deepest nesting of new files, which bounds the recursion of every directory walk.
  private static let depthLimit: Int = 128

  /// Where something new is made or something old is replaced, with what stands there now; links are followed only where
  /// `followsLast` says so.
  package func place(
    for path: String, _ disks: Disks, as who: FileUser = .root, followsLast: Bool = true,
    links: Int = 0
  ) throws(FileProblem) -> (path: String, spot: FileLocation, old: FileNode?, folder: FileNode) {
    guard path.utf8.count(where: { $0 == UInt8(ascii: "/") }) <= Self.depthLimit else {
      throw .nameTooLong
    }
    let (folder, name) = FilePath.split(path)
    let parent = try find(folder.isEmpty ? "/" : folder, disks, as: who)
    guard parent.node.isFolder else { throw .notFolder }
    guard who.may(.pass, parent.node) else { throw .denied }
    let whole = FilePath.absolute(name, in: parent.path)
    let old = node(at: whole, disks)
    if followsLast, let target = old?.target {
      guard links < 40 else { throw .loop }
      return try place(
        for: FilePath.absolute(target, in: parent.path), disks, as: who, links: links + 1)
    }
    guard let mount = mount(of: whole), let disk = mount.disk, !mount.isReadOnly else {
      throw .readOnly
    }
    return (whole, FileLocation(disk: disk, path: mount.inside(whole)), old, parent.node)
  }

  /// The names in a folder, in byte order.
  package func list(
    _ path: String, _ disks: Disks, as who: FileUser = .root
  ) throws(FileProblem) -> [String] {
    let found = try find(path, disks, as: who)
    guard found.node.isFolder else { throw .notFolder }
    guard who.may(.read, found.node) else { throw .denied }
    return names(in: found.path, disks)
  }
}

extension FileEntry {
  var node: FileNode? { if case .node(let node) = self { node } else { nil } }
}
