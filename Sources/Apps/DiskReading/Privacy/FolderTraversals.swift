import AppSupport
import Files
import Patterns
import Platform

/// Tracks whether a command *names* a file, or only *finds* it by walking a folder. A file is named
/// if the typed line, a Dockerfile, a Compose file or a kustomization spells out its path.
/// `ReadRules` is stricter with files that are only found.
struct FolderTraversals {
  private enum Name: Hashable {
    /// A source of COPY or ADD, relative to the build context.
    case inContext(String)
    /// A word of a Compose file or a kustomization, as an absolute path with the start folder as the root.
    case inProject(String)
    /// A relative path or a pattern anywhere in a Dockerfile.
    case inInstruction(String)
  }

  private var line: String = ""
  /// The folders that this line listed, and, with a trailing slash, the paths that it found.
  private var listed: Set<String> = []
  /// The simulated folders that this line listed.
  private var simulated: Set<String> = []
  /// The listings of commands that outlive their line, by process ID.
  private var unfinished: [Int: Set<String>] = [:]
  /// The paths that are named in typed and edited text.
  private var written: Set<Name> = []
  /// The paths that are named in the files that this line read.
  private var read: Set<Name> = []

  /// - Parameter running: the processes of earlier lines that are still running.
  mutating func begin(_ line: String, running: [Int]) {
    unfinished = Dictionary(
      running.map { ($0, unfinished[$0, default: []].union(listed)) }, uniquingKeysWith: { $1 })
    self.line = line
    listed = []
    simulated = []
    read = []
    noteWritten(line)
  }

  /// Restores the listings of commands from earlier lines. Call it before each read, with the
  /// processes that wait for that read.
  mutating func resume(_ processes: [Int]) {
    for process in processes { listed.formUnion(unfinished[process] ?? []) }
  }

  mutating func noteListing(of folder: String) { listed.insert(folder) }
  mutating func noteSimulatedListing(of folder: String) { simulated.insert(folder) }
  /// Records a path that `ls`, `find` or a bare `*` found.
  mutating func noteFound(_ path: String) { listed.insert(path + "/") }
  func hasFound(_ path: String) -> Bool { listed.contains(path + "/") }
  mutating func noteWritten(_ text: String) { written.formUnion(Self.names(in: text, from: ".")) }

  mutating func noteRead(_ text: String, at path: String) {
    // A file that was only found in a traversal must not authorize reading other files.
    let name: String = FilePath.split("/" + path).name
    let isComposeFile: Bool = name.hasBytes("compose") && line.hasBytes("compose")
    let isBuilt: Bool = name == "Dockerfile" && ["compose", "build"].contains(where: line.hasBytes)
    guard root(of: path) == nil || mentions(path) || isComposeFile || isBuilt else { return }
    // Compose reads the project's .env implicitly.
    let text: String = isComposeFile ? text + " .env" : text
    read.formUnion(Self.names(in: text, from: Self.parent(of: path)))
  }

  func hasListed(_ folder: String) -> Bool { listed.contains(folder) }

  /// True for a path such as `/var/tmp` that the line did not name, but found in a simulated
  /// folder.
  func isFoundInSimulatedFolder(_ path: String) -> Bool {
    simulated.contains(Self.parent(of: path)) && !line.hasBytes(path)
  }

  /// True if the line contains the path's last component.
  func mentions(_ path: String) -> Bool {
    path.split(separator: "/").last.map { line.hasBytes(String($0)) } ?? false
  }

  /// The outermost folder of the traversal that leads to a path; nil if its folder was not listed.
  func root(of path: String) -> String? {
    var root: String? = nil
    var current: String = path
    while current != ".", current != "/", hasFound(current) || hasListed(Self.parent(of: current)) {
      current = Self.parent(of: current)
      root = current
    }
    return root
  }

  /// True if the line, a Dockerfile or a Compose file spells out a path that the traversal from `root` found.
  func isNamed(_ path: String, below root: String) -> Bool {
    Self.words(in: line[...]).contains(path) || isCopied(path, below: root)
      || has(.inProject(FilePath.absolute(path, in: "/")))
  }

  /// True if the line or a Dockerfile has the file's path, a glob for it, or a path in the folder `part`.
  func refers(to path: String, in part: String, below root: String) -> Bool {
    let length: Int = root == "." ? 0 : root.count + 1
    let file: Substring = path.dropFirst(length)
    let folder: Substring = part.dropFirst(length)
    let typed: [Name] = Self.words(in: line[...]).map(Name.inInstruction)
    return (typed + written + read).contains { name in
      guard case .inInstruction(let word) = name else { return false }
      return word == file || word.hasPrefix(folder + "/")
        || word.contains("*") && FilePath.split("/" + word).name.contains(where: \.isLetter)
          && PathPattern(docker: word).match(String(file)).isWithin
    }
  }

  /// True for the `.env` that Compose reads before its Compose file, so before that file can name
  /// it.
  func isReadByCompose(_ path: String) -> Bool {
    path == ".env" && ["docker compose ", "docker-compose "].contains(where: line.hasBytes)
  }

  /// True if a Dockerfile names a file or folder of the build context `root`.
  func isCopied(_ path: String, below root: String) -> Bool {
    let inner: String = root == "." ? path : String(path.dropFirst(root.count + 1))
    return ["", "/", "/.", "/*"].contains { has(.inContext(inner + $0)) }
  }

  /// True if the traversal's command names a folder: as a source of a Dockerfile, or else as its root.
  func names(_ folder: String, below root: String, isBuild: Bool) -> Bool {
    isBuild ? isCopied(folder, below: root) : folder == root
  }

  private func has(_ name: Name) -> Bool { written.contains(name) || read.contains(name) }

  static func parent(of path: String) -> String {
    let folder: String = Disk.folder(of: path)
    return folder.isEmpty ? "." : folder
  }

  /// The paths that a Compose file, a kustomization or a Dockerfile in `folder` may name.
  private static func names(in text: String, from folder: String) -> [Name] {
    guard text.utf8.count < 64 << 10 else { return [] }
    if text.hasBytes("services:") || text.hasBytes("Generator:") {
      let base: String = FilePath.absolute(folder, in: "/")
      return words(in: text[...]).map { .inProject(FilePath.absolute($0, in: base)) }
    }
    guard text.hasBytes("COPY ") || text.hasBytes("ADD ") else { return [] }
    let rows: [Substring] = text.replacing("\\n", with: "\n").split(whereSeparator: \.isNewline)
    return rows.flatMap { row -> [Name] in
      let all: [String] = words(in: row.prefix { !"#>|".contains($0) })
      return all.drop { $0 != "COPY" && $0 != "ADD" }.dropFirst().dropLast().map(Name.inContext)
        + all.filter { $0.contains(where: "./*".contains) }.map(Name.inInstruction)
    }
  }

  private static func words(in text: Substring) -> [String] {
    text.split { $0.isWhitespace || "\"'=:,;|&<>()[]".contains($0) }.map {
      String($0.hasPrefix("./") || $0.hasPrefix("~/") ? $0.dropFirst(2) : $0)
    }
  }
}
