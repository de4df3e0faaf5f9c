import Files
import Tree

/// The names and metadata of some files on the real disk, by absolute path. It has no contents.
package struct DiskSurvey: Sendable {
  /// The files that were too large to search, by absolute path.
  package fileprivate(set) var unsearched: [String] = []
  fileprivate var nodes: [String: Result<FileNode, FileProblem>] = [:]
  fileprivate var names: [String: [String]] = [:]

  package init() {}
}

// Listings and metadata that include the real disk, for commands such as ls, find and rm. The
// simulated workstation is an overlay on the learner's real files: what the simulation wrote or
// removed (`simulatedFile`) wins. Each read of the real disk suspends the program until the driver
// answers, so a command first collects what it needs in a `DiskSurvey`.
extension System {
  /// Looks up paths on the real disk, and lists the folders among them to `depth` levels.
  package mutating func survey(
    _ paths: [String], depth: Int = 0, matching glob: String = DiskQuery.everything,
    search: String = "", skipping isSkipped: (String) -> Bool = { _ in false }
  ) throws(Halt) -> DiskSurvey {
    var disk = DiskSurvey()
    guard context.place == .workstation else { return disk }
    let roots: [String] = paths.filter { !$0.isEmpty }.map(absolute)
    let unknown: [String] = roots.filter { simulatedFile($0) == nil }
    for (path, rows) in zip(unknown, try responses(unknown, glob: "", search: "")) {
      if let entry = DiskQuery.entries(in: rows).first {
        disk.nodes[path] = .success(entry.node)
        continue
      }
      // A read gives the reason, and older transcripts and saved files have only that.
      switch try find(path) {
      case .bytes(let bytes): disk.nodes[path] = .success(FileNode(.bytes(bytes)))
      case .folder: disk.nodes[path] = .success(.folder)
      case .missing(let reason):
        if reason == FileProblem.denied.text { disk.nodes[path] = .failure(.denied) }
      }
    }
    var folders: [String] = roots.filter { (try? node(at: $0, or: disk).get())?.isFolder == true }
    for level in 0..<depth {
      if folders.isEmpty { break }
      guard level < FileView.depthLimit.count else { throw refuse(FileView.depthLimit) }
      folders = try list(folders, into: &disk, matching: glob, search: search)
        .filter { !isSkipped($0) && simulatedFile($0) != .removed }
    }
    return disk
  }

  /// Adds the matching entries of some folders with a single wait, and returns the subfolders.
  @discardableResult
  package mutating func list(
    _ folders: [String], into disk: inout DiskSurvey, matching glob: String, search: String = ""
  ) throws(Halt) -> [String] {
    guard context.place == .workstation else { return [] }
    // Top-level directories such as `/tmp` are simulated, so the real ones are not listed.
    let all: [String] = folders.map(absolute).filter { $0.dropFirst().contains("/") }
    var pending: ArraySlice<String> = all[...]
    var subfolders: [String] = []
    while !pending.isEmpty {
      guard disk.nodes.count <= DiskQuery.entryLimit.count else {
        throw refuse(DiskQuery.entryLimit)
      }
      let batch: [String] = Array(pending.prefix(100))
      pending.removeFirst(batch.count)
      for (folder, rows) in zip(batch, try responses(batch, glob: glob, search: search)) {
        guard !DiskQuery.isTruncated(rows) else { throw refuse(DiskQuery.entryLimit) }
        disk.unsearched += DiskQuery.unsearched(in: rows).map { folder + "/" + $0 }
        for (name, node) in DiskQuery.entries(in: rows) {
          disk.nodes[folder + "/" + name] = .success(node)
          disk.names[folder, default: []].append(name)
          // A link to a folder has size 0, and traversals do not follow it.
          if node.isFolder, node.diskSize != 0 { subfolders.append(folder + "/" + name) }
        }
      }
    }
    return subfolders
  }

  /// Like `node(at:followsLast:)`. A node from the disk has a size but no text.
  package mutating func node(
    at path: String, followsLast: Bool = true, or disk: DiskSurvey
  ) -> Result<FileNode, FileProblem> {
    let simulated: Result<FileNode, FileProblem> = node(at: path, followsLast: followsLast)
    guard case .failure(.missing) = simulated, let found = disk.nodes[absolute(path)],
      simulatedFile(path) == nil
    else { return simulated }
    return found
  }

  /// Like `names(in:)`, with the disk's entries that have not been removed.
  package mutating func names(in path: String, or disk: DiskSurvey) -> [String]? {
    let absolutePath: String = absolute(path)
    let simulated: [String]? = names(in: path)
    guard let found = disk.names[absolutePath] else {
      return simulated ?? ((try? disk.nodes[absolutePath]?.get())?.isFolder == true ? [] : nil)
    }
    let present: [String] = found.filter { simulatedFile(absolutePath + "/" + $0) != .removed }
    return Array(Set(present + (simulated ?? []))).sortedByBytes()
  }

  /// Keeps the disk's files out of a removed folder, even if it is created again.
  package mutating func hideDisk(below folder: String) {
    guard context.place == .workstation, !isPreview, !effort.isSpent else { return }
    let path: String = absolute(folder) + FileView.opaqueMarker
    make(.set(FileLocation(disk: DiskName.workstation, path: path), .hidden))
  }

  /// Asks the driver about several paths at once. Returns each one's rows, or "" if it has none.
  private mutating func responses(_ paths: [String], glob: String, search: String) throws(Halt)
    -> [String]
  {
    let requests: [String] = paths.map {
      DiskQuery(path: World.diskPath($0), glob: glob, search: search).request
    }
    return try diskFiles(requests).map { if case .file(let text?, _) = $0 { text } else { "" } }
  }
}
