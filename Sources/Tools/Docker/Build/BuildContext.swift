import Cluster
import Files
import Messages
import Patterns
import Simulation

/// The files that a build reads from its context folder: those that the Dockerfile's steps name,
/// minus those that `.dockerignore` excludes.
///
/// Files from the real disk are deferred: the transcript records their contents only when something
/// reads them, which copying does not.
struct BuildContext {
  private(set) var files = FileTree()
  private(set) var size: Int = 0
  /// The size in bytes of the ignore file; 0 if there is none.
  private(set) var ignoreSize: Int = 0
  private(set) var ignoreFile: String?
  /// True if any step reads from the folder.
  let isUsed: Bool
  private(set) var ignored = IgnoreRules([])
  /// The paths seen in the listed folders, read or not, for suggesting a misspelled source.
  /// Recording stops once there are 500.
  private(set) var listed: [String] = []

  private static let fileLimit = Limit(
    5_000, "files in a build context. List folders such as node_modules in .dockerignore",
    "个文件（构建上下文）。请把 node_modules 等目录写入 .dockerignore")

  /// Reads the files that match the `sources` patterns. `DOCKERFILE.dockerignore` takes precedence
  /// over the folder's `.dockerignore`.
  init(
    folder: String, sources: [String], dockerfile: String?, _ system: inout System
  ) throws(Halt) {
    isUsed = !sources.isEmpty
    for path in [dockerfile, folder + "/"].compactMap({ $0 }) {
      guard let text = try system.find(path + ".dockerignore").text else { continue }
      ignored = IgnoreRules(file: text)
      ignoreSize = text.utf8.count
      ignoreFile = path + ".dockerignore"
      break
    }
    guard isUsed else { return }
    // The command reruns from its start after each wait for the disk. `keep` memoizes the traversal so
    // far, and `keptOutcome` returns it on the rerun.
    let start = system.beginPart()
    defer { system.endPart() }
    var traversal =
      system.keptOutcome() as? Traversal ?? Traversal(sources: sources.map(Self.pattern))
    while let path = traversal.pendingFolders.popLast() {
      try system.traversing(folder, for: .building) { system throws(Halt) in
        try read(path, in: folder, &traversal, &system)
      }
      system.keep(traversal, ofPartFrom: start)
    }
    files = traversal.files
    size = traversal.size
    listed = traversal.listed
  }

  /// The files of an archive on standard input. BuildKit applies no `.dockerignore` to these.
  init(_ archive: TarArchive) {
    isUsed = true
    for entry in archive.entries {
      let path: String = FilePath.absolute(entry.path, in: "/")
      guard path.count > 1 else { continue }
      files[path] = .node(FileNode(entry.node.content, mode: entry.node.mode))
      size += entry.node.size
    }
  }

  /// The state of the traversal through the context folder. It is saved after each folder, so that a
  /// build resumes from it after waiting for the disk.
  private struct Traversal: Sendable {
    var sources: [PathPattern]
    var files = FileTree()
    var listed: [String] = []
    var size: Int = 0
    var count: Int = 0
    /// A stack of the folders that remain to be listed.
    var pendingFolders: [String] = [""]

    /// True if the path matches a source, is inside one, or is a folder on the way to one.
    func wants(_ path: String, isFolder: Bool) -> Bool {
      sources.contains { source in
        let match = source.match(path)
        return match.isWithin || isFolder && match.continuesBelow
      }
    }
  }

  /// The pattern for a source path. A variable could expand to anything, so the pattern is cut off
  /// before the first component that has one.
  private static func pattern(_ source: String) -> PathPattern {
    let names = FilePath.absolute(source.filter { $0 != "\"" && $0 != "'" }, in: "/")
      .split(separator: "/").prefix { !$0.contains("$") }
    return PathPattern(docker: names.isEmpty ? "**" : names.joined(separator: "/"))
  }

  /// Lists the folder at `root + relativePath`, reads its needed files, and queues its subfolders.
  private func read(
    _ relativePath: String, in root: String, _ traversal: inout Traversal, _ system: inout System
  ) throws(Halt) {
    var entries = try system.entries(in: root + relativePath)
    try system.spend(entries.count * (ignored.count + traversal.sources.count))
    if traversal.listed.count < 500 {
      traversal.listed += entries.map { relativePath + "/" + $0.name }
    }
    entries = entries.filter { name, isFolder in
      let path = relativePath + "/" + name
      return traversal.wants(path, isFolder: isFolder)
        && (!ignored.excludes(path) || isFolder && ignored.mayInclude(below: path))
    }
    guard relativePath.count(where: { $0 == "/" }) < FileView.depthLimit.count else {
      throw system.refuse(FileView.depthLimit)
    }
    traversal.count += entries.count
    guard traversal.count <= Self.fileLimit.count else { throw system.refuse(Self.fileLimit) }
    let isOnDisk = entries.contains {
      system.simulatedFile(root + relativePath + "/" + $0.name) == nil
    }
    let modes = isOnDisk ? try system.diskModes(in: root + relativePath) : [:]
    try system.prefetch(entries.filter { !$0.isFolder }.map { root + relativePath + "/" + $0.name })
    for (name, isFolder) in entries {
      let path = relativePath + "/" + name
      // A file of the simulated file system takes precedence over the real disk.
      var node = FileNode(.folder, mode: modes[name])
      if case .success(let known) = system.node(at: root + path, followsLast: false) {
        node = FileNode(known.content, mode: known.mode)
      } else if !isFolder {
        guard case .file(let content) = try system.content(at: root + path) else { continue }
        node = FileNode(content, mode: modes[name])
      }
      if node.isFolder { traversal.pendingFolders.append(path) }
      if let target = node.target.map({ FilePath.absolute($0, in: relativePath) }),
        !traversal.wants(target, isFolder: false)
      {
        // COPY follows a symbolic link that is its source, so walk again to read the target.
        traversal.sources.append(Self.pattern(target))
        traversal.pendingFolders.append("")
      }
      guard traversal.files[path] == nil, !ignored.excludes(path) else { continue }
      traversal.files[path] = .node(node)
      traversal.size += node.size
    }
  }
}

extension FileView {
  /// A view of one tree of files.
  init(_ files: FileTree) {
    var root = Mount("/", source: "", type: "")
    root.layers = [files]
    self.init([root])
  }

  /// Lists everything below a folder, parents first, by relative paths that start with `/`. The
  /// folder's own path must contain no symbolic links.
  func descendants(
    of folder: String, _ system: inout System
  ) throws(Halt) -> [(path: String, node: FileNode)] {
    let prefix = folder == "/" ? "" : folder
    var found: [(path: String, node: FileNode)] = []
    var pendingFolders = [""]
    while let relativePath = pendingFolders.popLast() {
      for name in names(in: relativePath.isEmpty ? folder : prefix + relativePath, Disks()) {
        try system.spend(8)
        let path = relativePath + "/" + name
        guard let node = node(at: prefix + path, Disks()) else { continue }
        found.append((path, node))
        if node.isFolder { pendingFolders.append(path) }
      }
    }
    return found
  }
}
