import Cluster
import Files
import Flags
import Tree

/// `docker cp`: files and folders into a container, or out of one.
struct DockerCopyVerb: DockerVerb {
  let path = ["cp"]
  let aliases = [["container", "cp"]]
  let arguments =
    "[OPTIONS] CONTAINER:SRC_PATH DEST_PATH|-\n\tdocker cp [OPTIONS] SRC_PATH|- CONTAINER:DEST_PATH"
  let count = WordCount.exactly(2)
  let flags = [
    FlagSpec("archive", "a", .bool), FlagSpec("follow-link", "L", .bool),
    FlagSpec("quiet", "q", .bool),
  ]

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let source = Self.split(flags.positional[0])
    let target = Self.split(flags.positional[1])
    if source.container != nil, target.container != nil {
      throw .failure("copying between containers is not supported")
    }
    guard let name = source.container ?? target.container else {
      throw .failure("must specify at least one container source")
    }
    let container = try docker.container(name)
    let outside = docker.system.context
    var inside = outside
    inside.place = docker.system.place(of: container)
    // dockerd itself does it, whoever the container runs as.
    inside.account = .root
    let path = source.path
    let folder = docker.system.session.folder
    let entries: [TarArchive.Entry]
    if path == "-", source.container == nil {
      guard let archive = TarArchive(parsing: docker.input) else {
        throw .failure("Error response from daemon: archive/tar: invalid tar header")
      }
      entries = archive.entries
    } else {
      entries = try docker.system.within(source.container == nil ? outside : inside) {
        system throws(Halt) in
        // A container's relative paths start at its root, not at its working directory.
        let whole = FilePath.absolute(path, in: source.container == nil ? folder : "/")
        let resolved = flags.bool("follow-link") ? system.realPath(whole) : nil
        return try system.files(below: resolved ?? whole)
      }
    }
    guard let first = entries.first else {
      throw .failure(
        source.container == nil
          ? "lstat \(docker.system.absolute(path)): no such file or directory"
          : "Error response from daemon: Could not find the file \(path) in container \(name)")
    }
    let base = FilePath.split(FilePath.absolute(path, in: docker.system.session.folder)).name
    if target.path == "-", target.container == nil {
      let top: String = path.hasSuffix("/.") ? "." : base
      let named = entries.map {
        TarArchive.Entry($0.path.isEmpty ? top : top + "/" + $0.path, $0.node)
      }
      docker.system.print(TarArchive(named).text, terminator: "")
      return 0
    }
    let isStream = path == "-" && source.container == nil
    let root = target.container == nil ? folder : ""
    let wanted = target.path.hasPrefix("/") ? target.path : root + "/" + target.path
    let takesContents = isStream || path.hasSuffix("/.") || path == "."
    let keepsOwners = flags.bool("archive")
    let isFolder = first.node.isFolder || isStream
    let shown = target.container.map { "\($0):\(wanted)" } ?? docker.system.absolute(wanted)
    try docker.system.within(target.container == nil ? outside : inside) { system throws(Halt) in
      let place = try Self.place(
        wanted, for: base, isFolder: isFolder, takesContents: takesContents,
        container: target.container, &system)
      if let (path, problem) = system.write(entries, below: place, keepsOwners: keepsOwners) {
        throw .failure(
          problem == .readOnly
            ? "Error response from daemon: container rootfs is marked read-only"
            : "open \(path): \(problem.text.lowercased())")
      }
    }
    // Only a terminal is told how much it was, with the archive around it.
    if docker.system.context.isTerminal, !flags.bool("quiet") {
      let size = Int64(TarArchive(entries).size)
      docker.system.printError("Successfully copied \(DockerUnits.size(size)) to \(shown)")
    }
    return 0
  }

  /// The place for the files: in a folder that is there, or under the name that is given.
  private static func place(
    _ wanted: String, for base: String, isFolder: Bool, takesContents: Bool, container: String?,
    _ system: inout System
  ) throws(Halt) -> String {
    let whole = wanted.hasSuffix("/") && wanted.count > 1 ? String(wanted.dropLast()) : wanted
    switch try system.probe(whole) {
    case .folder: return isFolder && takesContents ? whole : whole + "/" + base
    case .file:
      if isFolder { throw .failure("cannot copy directory") }
      return whole
    case .missing:
      let parent = FilePath.split(system.absolute(whole)).folder
      let hasParent: Bool
      if case .folder = try system.find(parent.isEmpty ? "/" : parent) {
        hasParent = true
      } else {
        hasParent = system.context.place == .workstation && parent == system.session.folder
      }
      guard hasParent else {
        throw .failure(
          container.map {
            "Error response from daemon: Could not find the file \(parent) in container \($0)"
          } ?? "invalid output path: directory \(goQuoted(parent)) does not exist")
      }
      guard isFolder || !wanted.hasSuffix("/") else { throw .failure("no such directory") }
      return whole
    }
  }

  /// `web:/etc/hosts` names a container; a path that begins with a slash or a dot does not.
  private static func split(_ text: String) -> (container: String?, path: String) {
    guard let colon = text.firstIndex(of: ":"), !text.hasPrefix("/"), !text.hasPrefix(".") else {
      return (nil, text)
    }
    return (String(text[..<colon]), String(text[text.index(after: colon)...]))
  }
}

/// `docker diff`: what a container has changed over its image.
struct DiffVerb: DockerVerb {
  let path = ["diff"]
  let aliases = [["container", "diff"]]
  let arguments = "CONTAINER"
  let count = WordCount.exactly(1)

  func run(_ flags: ParsedFlags, _ docker: inout DockerClient) throws(Halt) -> Int32 {
    let container = try docker.container(flags.positional[0])
    let place = docker.system.place(of: container)
    for line in docker.system.changes(at: place) { docker.system.print(line) }
    return 0
  }
}
