import Files

// The engine cannot read the real disk, so the client copies the files of bind mounts to it.
extension System {
  private static let mostSharedFiles: Int = 2_000
  private static let mostSharedBytes: Int = 16 << 20

  /// Copies the files of a container's bind mounts from the real disk to the engine. Returns the
  /// sources that are too large to be copied in full.
  package mutating func shareBindMounts(
    ofContainer name: String, on machine: String
  ) throws(Halt) -> [String] {
    guard usesOwnDisk(machine) else { return [] }
    let world = world
    let answer = tape.perform(at: {
      guard let engine = world.docker.engine(on: Place.workstationName),
        let index = engine.container(name)
      else { return .names([]) }
      return .names(engine.containers[index].mounts.filter(Self.isOnRealDisk).map(\.source))
    })
    guard case .names(let all?) = answer else { return [] }
    return try share(all)
  }

  /// Reads the small bind mounts of running containers again, so that a request sees edits made outside.
  mutating func refreshBindMounts() throws(Halt) {
    guard usesOwnDisk("") else { return }
    let world = world
    let answer = tape.perform(at: {
      guard let shared = world.files[DockerDaemon.sharedDisk] else { return .names([]) }
      let running = world.docker.engine(on: Place.workstationName)?.containers.filter(\.isRunning)
      let sources = (running ?? []).flatMap(\.mounts).filter(Self.isOnRealDisk).map(\.source)
      return .names(
        sources.filter { source in
          (1...200).contains(shared.all(below: source).count)
            && world.files.bytes(below: source, of: DockerDaemon.sharedDisk) <= 256 << 10
        })
    })
    if case .names(let sources?) = answer { _ = try share(sources) }
  }

  /// Sends the files below each source that has changed. Returns the sources that were truncated.
  private mutating func share(_ sources: [String]) throws(Halt) -> [String] {
    var truncated: [String] = []
    for source in sources {
      let (files, isComplete) = try readDisk(below: source, isRecursive: true)
      if !isComplete { truncated.append(source) }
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
    return truncated
  }

  /// Sends the roots of `--mount type=bind` sources to the engine, so that it can check that they
  /// exist.
  package mutating func shareBindSources(of options: DockerCreateOptions, on machine: String)
    throws(Halt)
  {
    guard usesOwnDisk(machine) else { return }
    var files: [TarArchive.Entry] = []
    for mount in options.mounts where !mount.createsSource && Self.isOnRealDisk(mount) {
      files += try readDisk(below: mount.source, isRecursive: false).files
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

  /// Reads breadth first, so that the limit cuts off the deepest files. Paths are absolute.
  private mutating func readDisk(
    below root: String, isRecursive: Bool
  ) throws(Halt) -> (files: [TarArchive.Entry], isComplete: Bool) {
    var files: [TarArchive.Entry] = []
    var bytes: Int = 0
    // The root is tried as a directory and as a file.
    var pending: ArraySlice<(path: String, isFolder: Bool)> = [(root, true), (root, false)]
    while !pending.isEmpty, files.count < Self.mostSharedFiles, bytes < Self.mostSharedBytes {
      let batch = pending.prefix(min(200, Self.mostSharedFiles - files.count))
      pending.removeFirst(batch.count)
      let paths = batch.map { World.diskPath($0.path) + ($0.isFolder ? "/" : "") }
      let answers = try walking(root, for: .copying) { system throws(Halt) in
        try system.diskFiles(paths)
      }
      for (item, answer) in zip(batch, answers) {
        guard let content = answer.fileContent else { continue }
        bytes += FileNode(content).size
        let node = FileNode(item.isFolder ? .folder : content, user: 1000, group: 1000)
        files.append(TarArchive.Entry(item.path, node))
        guard item.isFolder, isRecursive, case .text(let text) = content else { continue }
        pending += text.split(separator: "\n").prefix(Self.mostSharedFiles).map { line in
          let isFolder = line.hasSuffix("/")
          return (item.path + "/" + line.dropLast(isFolder ? 1 : 0), isFolder)
        }
      }
    }
    return (try applyingDiskModes(to: files), pending.isEmpty)
  }

  private mutating func applyingDiskModes(
    to files: [TarArchive.Entry]
  ) throws(Halt) -> [TarArchive.Entry] {
    var modes: [String: [String: UInt16]] = [:]
    var result: [TarArchive.Entry] = []
    for file in files {
      let (folder, name) = FilePath.split(file.path)
      // Each directory is one more wait, so only the first ones get their modes.
      if modes[folder] == nil, modes.count < 50, file.path != ShellSession.home {
        modes[folder] = try diskModes(in: folder)
      }
      var node = file.node
      node.mode = modes[folder]?[name] ?? node.mode
      result.append(TarArchive.Entry(file.path, node))
    }
    return result
  }
}
