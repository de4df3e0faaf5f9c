import Files
import Messages

// The engine cannot read the real disk, so the client copies the files of bind mounts to it.
extension System {
  private static let sharedFileLimit = Limit(2_000, "files in a bind mount", "个文件（绑定挂载）")
  private static let sharedSizeLimit = Limit(mebibytes: 16, "in a bind mount", "（绑定挂载）")

  /// Copies the files of a container's bind mounts from the real disk to the engine.
  package mutating func shareBindMounts(ofContainer name: String, on machine: String) throws(Halt) {
    guard usesOwnDisk(machine) else { return }
    let world = world
    let answer = tape.perform(at: {
      guard let engine = world.docker.engine(on: Place.workstationName),
        let index = engine.container(name)
      else { return .names([]) }
      return .names(engine.containers[index].mounts.filter(Self.isOnRealDisk).map(\.source))
    })
    if case .names(let sources?) = answer { try share(sources) }
  }

  /// Reads the bind mounts of running containers again, so that a request sees edits made outside.
  mutating func refreshBindMounts() throws(Halt) {
    guard usesOwnDisk("") else { return }
    let world = world
    let answer = tape.perform(at: {
      guard let shared = world.files[DockerDaemon.sharedDisk] else { return .names([]) }
      let running = world.docker.engine(on: Place.workstationName)?.containers.filter(\.isRunning)
      let sources = (running ?? []).flatMap(\.mounts).filter(Self.isOnRealDisk).map(\.source)
      return .names(sources.filter { !shared.all(below: $0).isEmpty })
    })
    if case .names(let sources?) = answer { try share(sources) }
  }

  /// Sends the files below each source that has changed.
  private mutating func share(_ sources: [String]) throws(Halt) {
    for source in sources {
      let files: [TarArchive.Entry] = try readDisk(below: source, isRecursive: true)
      let world = world
      let answer = tape.perform(at: {
        let old = world.files[DockerDaemon.sharedDisk] ?? FileTree()
        return .flag(
          old.all(below: source).count == files.count
            && files.allSatisfy { old[$0.path] == .node($0.node) })
      })
      if case .flag(false) = answer {
        _ = try ask(docker: .shareFiles(files, replacing: [source]), on: "")
      }
    }
  }

  /// Sends the roots of `--mount type=bind` sources to the engine, so that it can check that they
  /// exist.
  package mutating func shareBindSources(of options: DockerCreateOptions, on machine: String)
    throws(Halt)
  {
    guard usesOwnDisk(machine) else { return }
    var files: [TarArchive.Entry] = []
    for mount in options.mounts where !mount.createsSource && Self.isOnRealDisk(mount) {
      files += try readDisk(below: mount.source, isRecursive: false)
    }
    if !files.isEmpty { _ = try ask(docker: .shareFiles(files, replacing: []), on: machine) }
  }

  private func usesOwnDisk(_ machine: String) -> Bool {
    context.place == .workstation && (machine.isEmpty || machine == Place.workstationName)
  }

  private static func isOnRealDisk(_ mount: DockerMount) -> Bool {
    mount.kind == .bind && !mount.isSystemPath && mount.source.hasPrefix("/")
      && mount.source.split(separator: "/").count > 1
  }

  /// Reads breadth first, so that a level takes few waits. Paths are absolute.
  private mutating func readDisk(
    below root: String, isRecursive: Bool
  ) throws(Halt) -> [TarArchive.Entry] {
    var files: [TarArchive.Entry] = []
    var bytes: Int = 0
    // The root is tried as a directory and as a file.
    var pending: ArraySlice<(path: String, isFolder: Bool)> = [(root, true), (root, false)]
    while !pending.isEmpty {
      let batch = pending.prefix(200)
      pending.removeFirst(batch.count)
      let paths = batch.map { World.diskPath($0.path) + ($0.isFolder ? "/" : "") }
      let answers = try traversing(root, for: .copying) { system throws(Halt) in
        try system.diskFiles(paths)
      }
      for (item, answer) in zip(batch, answers) {
        guard let content = answer.fileContent else { continue }
        bytes += FileNode(content).size
        let node = FileNode(item.isFolder ? .folder : content, user: 1000, group: 1000)
        files.append(TarArchive.Entry(item.path, node))
        guard bytes <= Self.sharedSizeLimit.count else { throw refuse(Self.sharedSizeLimit) }
        guard item.isFolder, isRecursive, let text = content.storedText else { continue }
        pending += text.split(separator: "\n").map { line in
          let isFolder = line.hasSuffix("/")
          return (item.path + "/" + line.dropLast(isFolder ? 1 : 0), isFolder)
        }
      }
      // The root does not count.
      guard files.count + pending.count - 1 <= Self.sharedFileLimit.count else {
        throw refuse(Self.sharedFileLimit)
      }
    }
    return try applyingDiskModes(to: files)
  }

  private mutating func applyingDiskModes(
    to files: [TarArchive.Entry]
  ) throws(Halt) -> [TarArchive.Entry] {
    var seen: Set<String> = []
    let folders: [String] = files.filter { $0.path != ShellSession.home }
      .map { FilePath.split($0.path).folder }.filter { seen.insert($0).inserted }
    let modes = Dictionary(uniqueKeysWithValues: zip(folders, try diskModes(in: folders)))
    return files.map { file in
      let (folder, name) = FilePath.split(file.path)
      var node: FileNode = file.node
      node.mode = modes[folder]?[name] ?? node.mode
      return TarArchive.Entry(file.path, node)
    }
  }
}
