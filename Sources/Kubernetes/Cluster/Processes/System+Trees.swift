import Files

// Whole folders, as `tar` and `docker cp` read and write them.
extension System {
  /// The file or folder at a path with all that is below it, by paths within it (its own is empty); none where there is
  /// nothing.
  package mutating func files(below path: String) throws(Halt) -> [TarArchive.Entry] {
    let whole = absolute(path)
    var found: [TarArchive.Entry] = []
    let (folder, name) = FilePath.split(whole)
    let mode = known(whole) == nil ? try diskModes(in: folder)[name] : nil
    try walking(whole, for: .copying) { system throws(Halt) in
      try system.collect(whole, "", &found, depth: 0, mode: mode)
    }
    return found
  }

  private mutating func collect(
    _ path: String, _ inside: String, _ found: inout [TarArchive.Entry], depth: Int, mode: UInt16?
  ) throws(Halt) {
    guard depth < 40, found.count < 20_000 else { return }
    try spend()
    let node: FileNode
    if case .success(let known) = self.node(at: path, followsLast: false) {
      node = known
    } else {
      // On the learner's machine it may lie on the disk outside.
      switch try content(at: path) {
      case .file(let content): node = FileNode(content, mode: mode)
      case .folder: node = FileNode(.folder, mode: mode)
      case .missing(DiskWalk.omitted): return
      case .missing:
        guard context.place == .workstation, try !entries(in: path).isEmpty else { return }
        node = FileNode(.folder, mode: mode)
      }
    }
    found.append(TarArchive.Entry(inside, node))
    guard node.isFolder else { return }
    let children = try entries(in: path)
    let modes = try diskModes(in: path)
    try prefetch(children.filter { !$0.isFolder }.prefix(20_000).map { path + "/" + $0.name })
    for entry in children {
      let next = (path == "/" ? "" : path) + "/" + entry.name
      try collect(
        next, inside.isEmpty ? entry.name : inside + "/" + entry.name, &found, depth: depth + 1,
        mode: modes[entry.name])
    }
  }

  /// Puts files under a path; those that are there already are written anew. Gives back what went wrong, and where.
  package mutating func write(
    _ entries: [TarArchive.Entry], below path: String, keepsOwners: Bool, keepsModes: Bool = false
  ) -> (path: String, problem: FileProblem)? {
    let whole = absolute(path)
    for entry in entries {
      let place = entry.path.isEmpty ? whole : (whole == "/" ? "" : whole) + "/" + entry.path
      let keepsMode: Bool = keepsModes && realPath(place) != nil
      let problem: FileProblem? =
        switch entry.node.content {
        case .text, .deferred: writeFile(place, content: entry.node.content)
        case .folder: makeFolder(place)
        case .link: make(entry.node.content, at: place)
        }
      if let problem, problem != .exists { return (place, problem) }
      if case .link = entry.node.content { continue }
      _ = changeNode(at: place) { node in
        if !keepsMode { node.mode = entry.node.mode }
        if keepsOwners {
          node.user = entry.node.user
          node.group = entry.node.group
        }
      }
    }
    return nil
  }
}
