import Cluster
import Files
import Simulation

/// The files that a build takes from the folder on which it was started: those that its Dockerfile names, without what
/// `.dockerignore` names. No other file is read, for what is read stands in the session's recording.
struct BuildContext {
  /// By path below the folder, in byte order.
  private(set) var files: [(path: String, node: FileNode)] = []
  private var ignored: [String] = []
  /// The bytes of `.dockerignore`; 0 where there is none.
  private(set) var ignoreSize = 0
  /// The names in the paths that the Dockerfile's steps read; none for the folder itself.
  private let sources: [[Substring]]

  /// Reads what `sources` name, paths as COPY has them.
  init(folder: String, sources: [String], _ system: inout System) throws(Halt) {
    self.sources = sources.map { Self.path(of: $0).split(separator: "/") }
    if case .text(let text) = try system.find(folder + "/.dockerignore") {
      ignoreSize = text.utf8.count
      ignored = text.split(separator: "\n").map { $0.trimmed }.filter {
        !$0.isEmpty && !$0.hasPrefix("#")
      }
    }
    if isUsed { try take(folder, &system) }
  }

  /// How far the reading of a folder has come.
  private struct Reading: Sendable {
    var files = PagedArray<(path: String, node: FileNode)>()
    /// The stack of paths still to visit, the next one last.
    var open: [(path: String, isFolder: Bool, depth: Int)] = [("", true, 0)]
  }

  /// Reads a folder's files, those of inner folders where these stand. Each answer runs the build again, which then goes on
  /// behind the files that it has.
  private mutating func take(_ folder: String, _ system: inout System) throws(Halt) {
    let start = system.beginPart()
    defer { system.endPart() }
    var reading = system.keptOutcome() as? Reading ?? Reading()
    while let next = reading.open.popLast() {
      let path = next.path.isEmpty ? folder : folder + "/" + next.path
      if next.isFolder {
        if !next.path.isEmpty { reading.files.append((next.path, .folder)) }
        // A context is a project's folder, not a disk.
        guard next.depth < 20, reading.files.count < 5_000 else { continue }
        for entry in try system.entries(in: path).reversed() {
          let inner = next.path.isEmpty ? entry.name : next.path + "/" + entry.name
          if isWanted(inner), !isIgnored(inner) {
            reading.open.append((inner, entry.isFolder, next.depth + 1))
          }
        }
      } else if reading.files.count < 5_000, case .text(let text) = try system.find(path) {
        reading.files.append((next.path, FileNode(.text(text))))
      }
      system.keep(reading, ofPartFrom: start)
    }
    files = Array(reading.files)
  }

  /// True for what a source names, for all that is in it, and for the folders on the way there.
  private func isWanted(_ path: String) -> Bool {
    let names = path.split(separator: "/").map(String.init)
    return sources.contains { source in
      for (pattern, name) in zip(source, names) {
        // A variable can stand for anything, and `**` for any number of folders.
        if pattern.contains("$") || pattern.contains("**") { return true }
        if !FilePattern.matches(String(pattern), name) { return false }
      }
      return true
    }
  }

  private func isIgnored(_ path: String) -> Bool {
    var result = false
    for rule in ignored {
      let isException = rule.hasPrefix("!")
      let pattern = rule.drop { $0 == "!" || $0 == "/" }
      let trimmed = pattern.hasSuffix("/") ? pattern.dropLast() : pattern
      if FilePattern.matches(String(trimmed), path) || path.hasPrefix(trimmed + "/") {
        result = !isException
      }
    }
    return result
  }

  /// True when any step reads from the folder.
  var isUsed: Bool { !sources.isEmpty }
  var size: Int { files.reduce(0) { $0 + $1.node.size } }

  /// The files that a source of COPY names, each with its path at the destination; that of a folder itself is empty.
  func find(_ source: String) -> [(path: String, node: FileNode)] {
    let path = Self.path(of: source)
    return path.isEmpty ? [("", .folder)] + files : Self.select(files, path)
  }

  /// A source as a path below the folder; empty for the folder itself.
  private static func path(of source: String) -> String {
    var name = source
    while name.hasPrefix("./") || name.hasPrefix("/") {
      name = String(name.drop { $0 == "." }.dropFirst())
    }
    if name == "." { return "" }
    if name.hasSuffix("/") { name.removeLast() }
    return name
  }

  /// A folder gives what is in it, a file itself; a pattern gives every file that fits.
  static func select(
    _ files: [(path: String, node: FileNode)], _ name: String
  ) -> [(path: String, node: FileNode)] {
    if let file = files.first(where: { $0.path == name }) {
      guard file.node.isFolder else { return [(FilePath.split("/" + name).name, file.node)] }
      return [("", file.node)]
        + files.filter { $0.path.hasPrefix(name + "/") }
        .map { (String($0.path.dropFirst(name.count + 1)), $0.node) }
    }
    return files.filter { FilePattern.matches(name, $0.path) && !$0.node.isFolder }
      .map { (FilePath.split("/" + $0.path).name, $0.node) }
  }
}
