import Cluster
import Files
import Patterns
import Simulation

/// The files of a folder that a Dockerfile names, without those that `.dockerignore` excludes.
///
/// Files from the real disk are deferred, so copying them records no contents.
struct BuildContext {
  private(set) var files = FileTree()
  private(set) var size: Int = 0
  /// The bytes of the ignore file; 0 if there is none.
  private(set) var ignoreSize: Int = 0
  private(set) var ignoreFile: String?
  /// True if any step reads from the folder.
  let isUsed: Bool
  private(set) var ignored = IgnoreRules([])
  /// Every path in the folders that were listed, whether it was read or not.
  private(set) var listed: [String] = []

  static let fileLimit: Int = 5_000
  private static let depthLimit: Int = 40

  /// Reads what `sources` name. `DOCKERFILE.dockerignore` takes precedence over the folder's `.dockerignore`.
  init(
    folder: String, sources: [String], dockerfile: String?, _ system: inout System
  ) throws(Halt) {
    isUsed = !sources.isEmpty
    for path in [dockerfile, folder + "/"].compactMap({ $0 }) {
      guard case .text(let text) = try system.find(path + ".dockerignore") else { continue }
      ignored = IgnoreRules(file: text)
      ignoreSize = text.utf8.count
      ignoreFile = path + ".dockerignore"
      break
    }
    guard isUsed else { return }
    let start = system.beginPart()
    defer { system.endPart() }
    var reading = system.keptOutcome() as? Reading ?? Reading(sources: sources.map(Self.pattern))
    while let path = reading.open.popLast() {
      try system.walking(folder, for: .building) { system throws(Halt) in
        try read(path, in: folder, &reading, &system)
      }
      system.keep(reading, ofPartFrom: start)
    }
    files = reading.files
    size = reading.size
    listed = reading.listed
    if reading.isTruncated {
      system.report(BuildLimitations.features[BuildLimitations.largeContext])
    }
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

  /// The progress through a folder. A build resumes from it after each read of the disk.
  private struct Reading: Sendable {
    var sources: [PathPattern]
    var files = FileTree()
    var listed: [String] = []
    var size: Int = 0
    var count: Int = 0
    var isTruncated: Bool = false
    /// The folders still to list, the next one last.
    var open: [String] = [""]

    /// True for what a source names, for everything in it, and for the folders that lead to it.
    func wants(_ path: String, isFolder: Bool) -> Bool {
      sources.contains { source in
        let match = source.match(path)
        return match.isWithin || isFolder && match.continuesBelow
      }
    }
  }

  /// A variable can stand for any path, so the pattern ends before it.
  private static func pattern(_ source: String) -> PathPattern {
    let names = FilePath.absolute(source.filter { $0 != "\"" && $0 != "'" }, in: "/")
      .split(separator: "/").prefix { !$0.contains("$") }
    return PathPattern(docker: names.isEmpty ? "**" : names.joined(separator: "/"))
  }

  private func read(
    _ inner: String, in root: String, _ reading: inout Reading, _ system: inout System
  ) throws(Halt) {
    var entries = try system.entries(in: root + inner)
    try system.spend(entries.count * (ignored.count + reading.sources.count))
    if reading.listed.count < 500 { reading.listed += entries.map { inner + "/" + $0.name } }
    entries = entries.filter { name, isFolder in
      let path = inner + "/" + name
      return reading.wants(path, isFolder: isFolder)
        && (!ignored.excludes(path) || isFolder && ignored.mayInclude(below: path))
    }
    let room =
      inner.count(where: { $0 == "/" }) < Self.depthLimit ? Self.fileLimit - reading.count : 0
    if entries.count > room {
      entries = Array(entries.prefix(room))
      reading.isTruncated = true
    }
    reading.count += entries.count
    let isOnDisk = entries.contains { system.known(root + inner + "/" + $0.name) == nil }
    let modes = isOnDisk ? try system.diskModes(in: root + inner) : [:]
    try system.prefetch(entries.filter { !$0.isFolder }.map { root + inner + "/" + $0.name })
    for (name, isFolder) in entries {
      let path = inner + "/" + name
      var node = FileNode(.folder, mode: modes[name])
      if case .success(let known) = system.node(at: root + path, followsLast: false) {
        node = FileNode(known.content, mode: known.mode)
      } else if !isFolder {
        guard case .file(let content) = try system.content(at: root + path) else { continue }
        node = FileNode(content, mode: modes[name])
      }
      if node.isFolder { reading.open.append(path) }
      if let target = node.target.map({ FilePath.absolute($0, in: inner) }),
        !reading.wants(target, isFolder: false)
      {
        // COPY follows a link that it names, so its target has to be read as well.
        reading.sources.append(Self.pattern(target))
        reading.open.append("")
      }
      guard reading.files[path] == nil, !ignored.excludes(path) else { continue }
      reading.files[path] = .node(node)
      reading.size += node.size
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

  /// Everything below a folder that has no links on its way, parents first, by paths that start with `/`.
  func descendants(
    of folder: String, _ system: inout System
  ) throws(Halt) -> [(path: String, node: FileNode)] {
    let prefix = folder == "/" ? "" : folder
    var found: [(path: String, node: FileNode)] = []
    var open = [""]
    while let inner = open.popLast() {
      for name in names(in: inner.isEmpty ? folder : prefix + inner, Disks()) {
        try system.spend(8)
        let path = inner + "/" + name
        guard let node = node(at: prefix + path, Disks()) else { continue }
        found.append((path, node))
        if node.isFolder { open.append(path) }
      }
    }
    return found
  }
}
