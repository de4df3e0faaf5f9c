import Charts
import Cluster
import Files
import Tree

/// Reads and writes the files of a chart in a folder.
enum ChartFolder {
  private static let depthLimit: Int = 40

  /// The files below a folder of `Data`.
  static func embedded(_ folder: String) -> [ChartFile] {
    EmbeddedFiles.paths.filter { $0.hasPrefix(folder + "/") }.map {
      ChartFile(path: String($0.dropFirst(folder.count + 1)), content: EmbeddedFiles.text($0) ?? "")
    }
  }

  /// Looks up a path; the disk reports a folder with the error "is a directory".
  static func find(_ path: String, _ system: inout System) throws(Halt) -> FileLookup {
    let found: FileLookup = try system.find(path)
    if case .missing("is a directory") = found { return .folder }
    return found
  }

  static func exists(_ path: String, _ system: inout System) throws(Halt) -> Bool {
    if case .missing = try find(path, &system) { return false }
    return true
  }

  /// Every file below a folder, except for Git's.
  static func read(_ folder: String, _ system: inout System) throws(Halt) -> [ChartFile] {
    var files: [ChartFile] = []
    try collect(folder, "", depth: 0, &files, &system)
    return files
  }

  private static func collect(
    _ folder: String, _ prefix: String, depth: Int, _ files: inout [ChartFile],
    _ system: inout System
  ) throws(Halt) {
    guard depth < depthLimit else { throw .helm("error reading \(prefix): too many levels") }
    let entries: [(name: String, isFolder: Bool)] = try system.entries(in: folder)
    try system.prefetch(entries.filter { !$0.isFolder }.map { folder + "/" + $0.name })
    for (name, isFolder) in entries where name != ".git" {
      try system.spend()
      let path: String = folder + "/" + name
      switch isFolder ? FileLookup.folder : try find(path, &system) {
      case .text(let text): files.append(ChartFile(path: prefix + name, content: text))
      case .folder: try collect(path, prefix + name + "/", depth: depth + 1, &files, &system)
      case .missing(let reason):
        // An unreadable file elsewhere, such as a large image, rarely affects the objects.
        let isNeeded: Bool = [".yaml", ".yml", ".tpl", ".tgz", ".json"].contains(
          where: name.hasSuffix)
        // By convention, `ci` holds values for the chart's own tests.
        if isNeeded, !("/" + prefix).hasSuffix("/ci/") {
          throw .helm("error reading \(prefix + name): \(reason)")
        }
      }
    }
  }

  /// Writes files below a folder, and creates the folders that they need.
  static func write(_ files: [ChartFile], below folder: String, _ system: inout System)
    throws(Halt)
  {
    for file in files {
      let path: String = system.absolute(folder + "/" + file.path)
      let problem: FileProblem? =
        system.makeFolders(FilePath.split(path).folder) ?? system.writeFile(path, file.content)
      if let problem { throw .helm("open \(path): \(problem.text.lowercased())") }
    }
  }

  /// As Go's `filepath.Join`.
  static func joined(_ folder: String, _ name: String) -> String {
    let parts: [Substring] = (folder + "/" + name).split(separator: "/").filter { $0 != "." }
    return (folder.hasPrefix("/") ? "/" : "") + parts.joined(separator: "/")
  }
}
