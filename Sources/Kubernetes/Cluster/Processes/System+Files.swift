import Files
import Messages
import Resources
import Tree

/// The result of looking up a path.
package enum FileLookup: Sendable {
  case text(String)
  case folder
  /// With the reason that the system gave; empty where there simply is nothing.
  case missing(String)
}

/// Like `FileLookup`, without reading a deferred file.
package enum ContentLookup: Sendable {
  case file(FileNode.Content)
  case folder
  case missing(String)
}

/// The state of a path in the world's own files.
package enum KnownFile: Hashable, Sendable {
  case file(FileNode)
  case folder
  /// Not there, whatever the disk outside has.
  case removed

  package var isFile: Bool { self != .folder && self != .removed }
}

/// The result of a file system query.
package enum FileAnswer: Sendable {
  case found(path: String, FileNode)
  case names([String])
  case mounts([Mount])
  case change(FileChange)
  case spot(FileLocation)
  case problem(FileProblem)
  /// Only the disk outside can tell.
  case unknown
}

/// The file tree that a run of a program sees at a place.
struct SeenFiles: Sendable {
  private let place: ProcessContext.Place
  private let account: FileUser?
  private let network: ProcessContext.Place?
  let view: FileView
  let user: FileUser

  init(_ world: World, _ context: ProcessContext) {
    place = context.place
    account = context.account
    network = context.network
    var mounts = world.fileView(at: place).mounts
    // Only programs look there, so the kubelet's own reads do not pay for them.
    if case .host(let name) = place {
      mounts += world.podMounts(on: name, in: Shared(wrappedValue: world))
    }
    if let network, network.machineOfNamespace != nil {
      mounts = world.mounts(mounts, inNamespace: network, on: place)
    }
    view = FileView(mounts)
    let own = world.fileUser(at: place)
    var user = account ?? own
    user.bounds = own.bounds
    self.user = user
  }

  func isOf(_ context: ProcessContext) -> Bool {
    place == context.place && account == context.account && network == context.network
  }
}

extension System {
  package func absolute(_ path: String) -> String {
    FilePath.absolute(path, in: session.folder)
  }

  /// Asks the file tree of the place; the answer stays the same when the program is resumed.
  mutating func ask(
    _ work: (FileView, Disks, FileUser) throws(FileProblem) -> FileAnswer
  ) -> FileAnswer {
    let shared = sharedWorld
    let context = context
    let disks = disks
    let umask = session.umask
    var seen = seenFiles
    let answer = tape.perform(at: {
      let files =
        seen.flatMap { $0.isOf(context) ? $0 : nil } ?? SeenFiles(shared.wrappedValue, context)
      seen = files
      var user = files.user
      user.umask = umask
      do throws(FileProblem) {
        return .files(try work(files.view, disks, user))
      } catch {
        return .files(.problem(error))
      }
    })
    seenFiles = seen
    if case .files(let answer) = answer { return answer }
    preconditionFailure("a file was answered by something else")
  }

  // MARK: Reading

  /// Reads a path: in the world, else on the disk that the session was started on.
  package mutating func find(_ path: String) throws(Halt) -> FileLookup {
    switch try content(at: path) {
    case .file(let content):
      return FileNode(content).text.map { .text($0) } ?? .missing(FileProblem.denied.text)
    case .folder:
      if failure == nil { recordRead(of: absolute(path), .isFolder) }
      return .folder
    case .missing(let reason): return .missing(reason)
    }
  }

  /// Like `find`, for a program that only copies the file or needs to know its type.
  package mutating func content(at path: String) throws(Halt) -> ContentLookup {
    let whole = absolute(path)
    if whole == "/dev/null" { return .file(.text("")) }
    if let text = try readKernelParameter(at: whole) { return .file(.text(text)) }
    switch look(at: whole) {
    case .found(let real, let node):
      report(PathLimitations.abridgedFile(real))
      return node.isFile ? .file(node.content) : .folder
    case .problem(let problem): return .missing(problem == .missing ? "" : problem.text)
    default: break
    }
    if let diskCopy { return diskCopy[whole].map { .file($0) } ?? .missing("") }
    let response: SyscallResult = try diskFile(World.diskPath(whole))
    if let content = response.fileContent { return .file(content) }
    guard case .file(_, let problem) = response else {
      preconditionFailure("a file was answered by something else")
    }
    return problem == "is a directory" ? .folder : .missing(problem)
  }

  /// Like `content(at:)` outside a walk, where the disk would otherwise record the file's text.
  package mutating func probe(_ path: String) throws(Halt) -> ContentLookup {
    try walking(path, for: .copying) { system throws(Halt) in try system.content(at: path) }
  }

  /// The same without the disk; nil where only the disk can tell.
  package mutating func known(_ path: String) -> KnownFile? {
    let whole = absolute(path)
    if whole == "/dev/null" { return .file(FileNode(.text(""))) }
    switch look(at: whole) {
    case .found(_, let node): return node.isFile ? .file(node) : .folder
    case .unknown: return nil
    default: return .removed
    }
  }

  /// The file node at a path, with its owner and mode; `followsLast` says whether a final link is followed.
  package mutating func node(
    at path: String, followsLast: Bool = true
  ) -> Result<FileNode, FileProblem> {
    switch look(at: absolute(path), followsLast: followsLast, isRead: false) {
    case .found(_, let node): .success(node)
    case .problem(let problem): .failure(problem)
    default: .failure(.missing)
    }
  }

  /// The path of a file without links; nil where there is none.
  package mutating func realPath(_ path: String) -> String? {
    if case .found(let real, _) = look(at: absolute(path), isRead: false) { return real }
    return nil
  }

  private mutating func look(
    at path: String, followsLast: Bool = true, isRead: Bool = true
  ) -> FileAnswer {
    let isOutside = context.place == .workstation
    let answer = ask { view, disks, user throws(FileProblem) in
      do throws(FileProblem) {
        let found = try view.find(path, disks, as: user, followsLast: followsLast)
        guard !isRead || found.node.isFolder || user.may(.read, found.node) else { throw .denied }
        return .found(path: found.path, found.node)
      } catch {
        if error == .missing, isOutside, !view.isHidden(path, disks) { return .unknown }
        throw error
      }
    }
    if case .problem(let problem) = answer { recordRead(of: path, problem) }
    switch answer {
    case .problem(.missing):
      let limitation = PathLimitations.kernelFile(path) { names(in: $0) != nil }
      report(limitation)
    case .unknown: break
    default: return answer
    }
    if machineName != nil {
      let limitation: Limitation? = PathLimitations.machineFile(path) {
        names(in: $0)?.isEmpty == false
      }
      report(limitation)
    }
    return answer
  }

  /// A file's text: the world's own, else the disk's.
  package mutating func readFile(_ path: String) throws(Halt) -> String {
    switch try find(path) {
    case .text(let text): return text
    case .folder: throw .failure("error: read \(path): is a directory")
    case .missing(let problem):
      let isMissing = problem.isEmpty || problem == "no such file or directory"
      throw .failure(
        isMissing ? "the path \"\(path)\" does not exist" : problem)
    }
  }

  /// Names in a folder as far as the world knows them, in byte order; nil where it knows no such folder.
  package mutating func names(in path: String) -> [String]? {
    let whole = absolute(path)
    let answer = ask { view, disks, user throws(FileProblem) in
      .names(try view.list(whole, disks, as: user))
    }
    if case .names(let names) = answer { return names }
    return nil
  }

  /// Names in a folder in byte order: the world's own over those of the disk.
  package mutating func entries(
    in path: String
  ) throws(Halt) -> [(name: String, isFolder: Bool)] {
    let whole = absolute(path)
    var entries: [(name: String, isFolder: Bool)] = []
    for name in names(in: whole) ?? [] {
      entries.append((name, known(whole + "/" + name) == .folder))
    }
    guard context.place == .workstation else { return entries }
    let below = World.diskPath(whole)
    guard case .file(let text, _) = try perform(.diskFile(below + (below == "/" ? "" : "/")))
    else { preconditionFailure("a folder was answered by something else") }
    for line in (text ?? "").split(separator: "\n").map(String.init) {
      let name = line.hasSuffix("/") ? String(line.dropLast()) : line
      if entries.contains(where: { $0.name == name }) { continue }
      if case .removed? = known(whole + "/" + name) { continue }
      entries.append((name, line.hasSuffix("/")))
    }
    return entries.sorted { $0.name.precedes($1.name) }
  }

  /// The mounts of the program's machine or container, for `mount` and `df`.
  package mutating func mounts() -> [Mount] {
    if case .mounts(let mounts) = ask({ view, _, _ throws(FileProblem) in .mounts(view.mounts) }) {
      return mounts
    }
    return []
  }

  // MARK: Writing

  /// Writes a file anew; gives back why it cannot be.
  @discardableResult
  package mutating func writeFile(_ path: String, _ text: String) -> FileProblem? {
    writeFile(path, content: .text(text))
  }

  @discardableResult
  package mutating func writeFile(_ path: String, content: FileNode.Content) -> FileProblem? {
    let whole = absolute(path)
    let time = world.now.unixSeconds
    return change(at: whole, content) { view, disks, user throws(FileProblem) in
      try view.write(whole, content: content, disks, as: user, time: time)
    }
  }

  @discardableResult
  package mutating func makeFolder(_ path: String) -> FileProblem? { make(.folder, at: path) }

  /// Makes a folder and those above it, as far as they are not there.
  @discardableResult
  package mutating func makeFolders(_ path: String) -> FileProblem? {
    var folder = ""
    for part in absolute(path).split(separator: "/") {
      folder += "/" + part
      if known(folder) != .folder, let problem = makeFolder(folder) { return problem }
    }
    return nil
  }

  /// Makes a folder or a link where nothing stands.
  package mutating func make(_ content: FileNode.Content, at path: String) -> FileProblem? {
    let whole = absolute(path)
    let time = world.now.unixSeconds
    return change(at: whole, content) { view, disks, user throws(FileProblem) in
      try view.make(content, at: whole, disks, as: user, time: time)
    }
  }

  @discardableResult
  package mutating func removeFile(_ path: String) -> FileProblem? {
    let whole = absolute(path)
    return change(at: whole, nil) { view, disks, user throws(FileProblem) in
      try view.remove(whole, disks, as: user)
    }
  }

  /// Changes owner, group or mode; gives back why it cannot be.
  package mutating func changeNode(
    at path: String, _ work: (inout FileNode) -> Void
  ) -> FileProblem? {
    let whole = absolute(path)
    return change(at: whole, nil) { view, disks, user throws(FileProblem) in
      try view.change(whole, disks, as: user, work)
    }
  }

  package mutating func appendFile(_ path: String, _ text: String) throws(Halt) -> FileProblem? {
    switch try open(path, appending: true) {
    case .success(let spot):
      append(text, to: spot)
      return nil
    case .failure(let problem): return problem
    }
  }

  /// Opens a file to write into it from its beginning, or on from its end.
  package mutating func open(
    _ path: String, appending: Bool
  ) throws(Halt) -> Result<FileLocation, FileProblem> {
    var before = ""
    // Before appending, copy up the existing content from the layer or disk below.
    if appending {
      switch try find(path) {
      case .text(let text): before = text
      case .folder: return .failure(.isFolder)
      case .missing: break
      }
    }
    if let problem = writeFile(path, before) { return .failure(problem) }
    let whole = absolute(path)
    let isOutside = context.place == .workstation
    let answer = ask { view, disks, user throws(FileProblem) in
      do throws(FileProblem) {
        return .spot(try view.place(for: whole, disks, as: user).spot)
      } catch {
        guard isOutside else { throw error }
        return .spot(FileLocation(disk: DiskName.workstation, path: whole))
      }
    }
    switch answer {
    case .spot(let spot): return .success(spot)
    case .problem(let problem): return .failure(problem)
    default: return .failure(.missing)
    }
  }

  /// Where a file lies; nil where there is no folder for it.
  mutating func spot(of path: String) -> FileLocation? {
    let whole = absolute(path)
    let answer = ask { view, disks, _ throws(FileProblem) in
      let (folder, name) = FilePath.split(whole)
      do throws(FileProblem) {
        return .spot(try view.place(for: whole, disks).spot)
      } catch {
        guard error == .readOnly else { throw error }
      }
      // The file can still change through another mount of the same disk.
      let parent = try view.find(folder.isEmpty ? "/" : folder, disks).path
      let real = (try? view.find(whole, disks))?.path ?? FilePath.absolute(name, in: parent)
      guard let mount = view.mount(of: real), let disk = mount.disk else { throw .readOnly }
      return .spot(FileLocation(disk: disk, path: mount.inside(real)))
    }
    if case .spot(let spot) = answer { return spot }
    return nil
  }

  mutating func append(_ text: String, to spot: FileLocation) {
    if isPreview || effort.isSpent { return }
    if case .node(let node)? = disks[spot.disk, spot.path], let before = node.text,
      before.utf8.count + text.utf8.count > 1 << 20
    {
      report(PathLimitations.truncatedFile(FilePath.split(spot.path).name))
    }
    make(.append(spot, text, time: world.now.unixSeconds))
  }

  /// Makes a change that the file tree allows. The workstation's folders are known to the disk outside alone: there a new
  /// file needs none.
  private mutating func change(
    at path: String, _ content: FileNode.Content?,
    _ work: (FileView, Disks, FileUser) throws(FileProblem) -> FileChange
  ) -> FileProblem? {
    if case .text(let text)? = content {
      // A file that is filled with zeros (`dd`, `truncate`) is made much faster than a text.
      effort.spend(bytes: text.utf8.count / (text.utf8.suffix(64).allSatisfy { $0 == 0 } ? 16 : 1))
    }
    if isPreview || effort.isSpent { return nil }
    reportRootRights(at: path, work)
    let isOutside = context.place == .workstation
    let time = world.now.unixSeconds
    let answer = ask { view, disks, user throws(FileProblem) in
      do throws(FileProblem) {
        return .change(try work(view, disks, user))
      } catch {
        guard isOutside, error == .missing else { throw error }
        let entry = content.map {
          FileEntry.node(FileNode($0, user: user.user, group: user.group, changed: time))
        }
        return .change(
          .set(FileLocation(disk: DiskName.workstation, path: path), entry ?? .hidden))
      }
    }
    switch answer {
    case .change(let change):
      make(change)
      if case .open(path, _, _)? = failure?.call { failure = nil }
      return nil
    case .problem(let problem):
      if problem == .missing, content == nil {
        recordRead(of: path, problem)
      } else if problem != .exists {
        record(.write(path, problem, actingUser))
      }
      return problem
    default: return .missing
    }
  }

  /// Notes a change; one that this run makes for the first time is seen from now on.
  mutating func make(_ change: FileChange) {
    if writeCount >= progress.writes {
      disks.make(change)
      writes.append(change)
      if !writtenPlaces.contains(context.place) { writtenPlaces.append(context.place) }
    }
    writeCount += 1
  }
}
