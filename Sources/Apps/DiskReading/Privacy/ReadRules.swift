import AppSupport
import Cluster
import Files
import Platform
import Replay
import Tree

/// Decides what a session's commands may read from the real disk and from uploads.
///
/// A replay takes its files from the transcript, so these rules never change a grade.
package struct ReadRules {
  /// A file's text or a folder's listing, or else nil and the error message.
  package typealias Result = (text: String?, problem: String)

  private static let projectFiles: [String] = [
    "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml", "Dockerfile",
    "kustomization.yaml", "Chart.yaml",
  ]
  private static let searchLimit: Int = 8 << 20
  private static let missing: Result = (nil, SystemError.notFound.text.english)

  /// True in assignments and exams, which read only the start folder and the allowed paths.
  var isConfined: Bool = false
  var course = CourseGuard()
  var traversals = FolderTraversals()
  var notices = ReadNotices()
  var consent = SecretConsent()
  /// Nil if what is read is not recorded now.
  var budget: ReadBudget?
  /// The likely secret of the last read, unless it may be recorded. `isAllowed` is nil until the
  /// learner is asked.
  var unapproved: (secret: SecretConsent.Secret, isAllowed: Bool?)?

  /// The resolved paths of `--allow-read`.
  private let allowed: [String]
  /// The start folder: the working directory in which kubestep was started.
  private let start: String = Disk.realPath(".") ?? "/"
  private let home: String = Disk.realPath(Disk.homeFolder) ?? Disk.homeFolder
  private let simulated = SimulatedPaths()
  private var traversalRules = TraversalRules { Disk.read($0).text }
  /// The bytes that `grep -r` may still search in this line.
  private var searchBudget: Int = searchLimit
  /// Rebuilt on first use in each line, because the learner may have logged in to a service since.
  private var stores: CredentialStoreIndex?
  /// The resolved paths of the files that were read.
  private var readPaths: Set<String> = []
  /// The files that `save` wrote, by resolved path. They came from the simulation, so they hold no
  /// real secrets.
  private var saved: [String: String] = [:]

  init(allowing allowed: [String]) { self.allowed = allowed }

  mutating func begin(_ line: String, running: [Int]) {
    stores = nil
    traversalRules = TraversalRules(read: traversalRules.read)
    searchBudget = Self.searchLimit
    traversals.begin(line, running: running)
  }

  mutating func noteSaved(_ path: String, _ bytes: [UInt8]) {
    if let real = Disk.realPath(path) { saved[real] = bytes.text }
  }

  /// Like `Disk.read`, but subject to the rules.
  ///
  /// - Parameter request: a `DiskQuery`, or a path that is absolute or relative to the start
  ///   folder. A trailing `/` requests a listing, and `//` the modes of a folder's entries.
  mutating func read(_ request: String, in traversal: DiskTraversal?) -> Result {
    if let query = DiskQuery(request: request) { return respond(to: query) }
    if request.hasSuffix("//") { return modes(in: String(request.dropLast(2))) }
    let isListing: Bool = request.hasSuffix("/")
    let path: String = isListing && request != "/" ? String(request.dropLast()) : request
    guard !path.utf8.contains(0) else { return Self.missing }
    let real: String
    do { real = try FileSystem.realPath(path) } catch {
      return simulated.contains(path) ? Self.missing : (nil, error.text.english)
    }
    if let text = saved[real], !isListing, Disk.read(real).text == text { return (text, "") }
    // Even an exam may learn that a path such as `/opt` is a folder, in order to write below it.
    if let reason = refusal(of: path, real),
      reason != .confined || isListing || !Disk.isFolder(real)
    {
      if reason == .simulated, isListing { traversals.noteSimulatedListing(of: path) }
      return refuse(path, real, reason, in: traversal)
    }
    guard Disk.isFolder(real) || Disk.isRegularFile(real) else {
      return (nil, SystemError.notSupported.text.english)
    }
    // List a link to an ancestor folder as empty, because it would make a traversal endless.
    let parents: ArraySlice<String> =
      isListing ? TraversalRules.chain(from: ".", to: path).dropLast() : []
    if parents.contains(where: { Disk.realPath($0)?.isWithin(real) == true }) { return ("", "") }
    if traversal?.purpose.isRecordedAtOnce != false, let allowance = budget?.allowance,
      Disk.isRegularFile(real), Disk.node(real)?.diskSize ?? 0 > allowance
    {
      return refuseBySize(path)
    }
    var result: Result = Disk.read(isListing && real != "/" ? real + "/" : real)
    guard let text = result.text else { return result }
    if isListing {
      traversals.noteListing(of: path)
      result.text = rows(of: text, in: real) { $0.prefix { $0 != "/" } }
    } else {
      let kind: Credentials.Kind? = Credentials.kind(of: text, at: [path, real])
      let isGranted: Bool = allowed.contains(where: real.isWithin)
      if let kind, !isGranted, isPersonal(kind, real, traversal) {
        return refuse(path, real, .credential, in: traversal)
      }
      // `admit` mutates `self`, so it gets a copy of the traversal rules, whose caches are stored back.
      var rules: TraversalRules = traversalRules
      defer { traversalRules = rules }
      if let refusal = admit(text, of: kind, at: path, real, isGranted, traversal, &rules) {
        return refusal
      }
    }
    if !real.isWithin(start) { notices.add(.outside, isListing && real != "/" ? real + "/" : real) }
    return result
  }

  /// Like `read`, for the browser's uploads; nil if the path is not among them. Only the rules for
  /// traversals apply.
  mutating func read(
    _ request: String, in traversal: DiskTraversal?, from uploads: @escaping (String) -> Result?
  )
    -> Result?
  {
    if let query = DiskQuery(request: request) {
      let isStatus: Bool = query.glob.isEmpty
      let folder: String = isStatus ? FolderTraversals.parent(of: query.path) : query.path
      guard let listing = uploads(folder + "/")?.text else { return nil }
      let names: [String] = listing.split(separator: "\n").map { String($0.prefix { $0 != "/" }) }
      let rows: String = query.rows(
        isStatus ? names.filter { $0 == FilePath.split(query.path).name } : names,
        budget: &searchBudget,
        node: { FileNode(uploads(folder + "/" + $0)?.text.map { .text($0) } ?? .folder) },
        text: { uploads(folder + "/" + $0)?.text })
      noteFound(rows, by: query)
      return rows.isEmpty ? nil : (rows, "")
    }
    guard !request.hasSuffix("/"), let text = uploads(request)?.text else {
      return uploads(request)
    }
    var rules = TraversalRules { uploads($0)?.text }
    let kind: Credentials.Kind? =
      Credentials.isPersonal(path: request) ? .personal : Credentials.kind(of: text, at: [request])
    return admit(text, of: kind, at: request, request, false, traversal, &rules) ?? (text, "")
  }

  /// Applies the rules for traversals to a file. Returns the refusal, or nil after recording that the
  /// file was read.
  ///
  /// - Parameters:
  ///   - real: the path with symbolic links resolved.
  ///   - isGranted: true if `--allow-read` covers the file.
  private mutating func admit(
    _ text: String, of kind: Credentials.Kind?, at path: String, _ real: String, _ isGranted: Bool,
    _ request: DiskTraversal?, _ rules: inout TraversalRules
  ) -> Result? {
    let isDeferred: Bool = request?.purpose.defersContents == true
    let traversal: DiskTraversal? = request?.purpose.isNamedSecret == true ? nil : request
    let purpose: DiskTraversal.Purpose? = traversal?.purpose
    let isForChart: Bool = purpose?.isForChart == true
    // `tar cf a.tar *` starts a traversal at each name that the glob found, so use the glob's folder.
    let traversalRoot: String? = (traversal?.root).flatMap {
      traversals.hasFound($0) && !traversals.mentions($0) ? traversals.root(of: $0) : $0
    }
    // These rules apply only to a file that was found in a folder, and not named or read before.
    if let root = traversalRoot ?? traversals.root(of: path), root != path,
      !readPaths.contains(real),
      !traversals.isNamed(path, below: root), traversal != nil || !traversals.isReadByCompose(path)
    {
      // Check a link's target too, so that a link cannot bypass an ignore file.
      let target: String = real.isWithin(start) ? String(real.dropFirst(start.count + 1)) : real
      let isLinked: Bool = target != path && (root == "." ? target != real : target.isWithin(root))
      // Refuse what .dockerignore or .helmignore lists.
      if !isGranted, !isForChart, traversal != nil || traversals.hasFound(path),
        let part = rules.ignoredPart(of: path, below: root, isBuild: purpose == .building)
          ?? (isLinked ? rules.ignoredPart(of: target, below: root, isBuild: false) : nil)
      {
        return refuse(part, part, .ignored, in: traversal)
      }
      // Refuse to copy what Git ignores, unless the command refers to it.
      if !isGranted, purpose == .copying || purpose == .building || traversals.hasFound(path),
        !isForChart, purpose != .reading,
        let part = rules.gitIgnoredPart(of: path, below: root)
          ?? (isLinked ? rules.gitIgnoredPart(of: target, below: root) : nil),
        !rules.admits(path, inIgnored: part, below: root, for: purpose, traversals)
      {
        return refuse(part, part, .ignored, in: traversal)
      }
      // Refuse a secret, unless the command is evidently meant to include it.
      if let kind, !isGranted,
        !rules.admits(kind, at: path, below: root, for: purpose, traversals)
      {
        return refuse(path, real, .unnamed, in: traversal)
      }
    }
    let isRecordedAtOnce: Bool = request?.purpose.isRecordedAtOnce != false
    let secret = SecretConsent.Secret(path: path, real: real)
    if !isGranted, consent.rule != .allow,
      kind != nil || request?.purpose == .secret || Credentials.isSuspectArchive(text, at: path),
      case let isAllowed = consent.allows(secret, holding: text), isAllowed != true
    {
      // The content of a copy is withheld later, when a program reads it.
      unapproved = (secret, isAllowed)
      if isAllowed == false, isRecordedAtOnce {
        return refuse(path, real, .withheld, in: traversal)
      }
      if isRecordedAtOnce { return Self.missing }
    }
    // A copy adds its metadata, of about the size of its path.
    guard budget?.spend(on: isRecordedAtOnce ? text : path, at: path) != false else {
      return refuseBySize(path)
    }
    if purpose == .reading || purpose == .chartData { notices.add(.recorded, path) }
    if kind != nil, !isDeferred { notices.add(.secret, path) }
    if traversal == nil { traversals.noteRead(text, at: path) }
    readPaths.insert(real)
    return nil
  }

  /// Answers a metadata query: the status of one path, or the entries that match a glob.
  private mutating func respond(to query: DiskQuery) -> Result {
    let path: String = query.path
    guard !path.utf8.contains(0), let real = Disk.realPath(path) else { return Self.missing }
    let reason: ReadNotices.Reason? = refusal(of: path, real)
    var budget: Int = searchBudget
    defer { searchBudget = budget }
    // A failed status needs no notice: the simulated program follows it with a read, which gives
    // one.
    if query.glob.isEmpty {
      guard reason == nil || Credentials.versionControlPart(of: path) == path && !isConfined else {
        return Self.missing
      }
      if !real.isWithin(start), !Disk.isFolder(real) { notices.add(.outside, real) }
      return (query.rows(["-"], budget: &budget, node: { _ in Disk.node(real) }) { _ in nil }, "")
    }
    if reason == .simulated { traversals.noteSimulatedListing(of: path) }
    guard reason != .simulated, Disk.isFolder(real) else { return Self.missing }
    if let reason { return refuse(path, real, reason, in: nil) }
    let prefix: String = path == "." ? "" : path + "/"
    let names: [String] = (Disk.list(real) ?? []).filter {
      !simulated.contains(prefix + $0) && isListed($0, in: real)
    }
    let rows: String = query.rows(names, budget: &budget, node: { Disk.node(prefix + $0) }) {
      name in
      guard let file = Disk.realPath(prefix + name) else { return nil }
      guard let reason = refusal(of: prefix + name, file) else { return Disk.read(file).text }
      return refuse(prefix + name, file, reason, in: nil).text
    }
    noteFound(rows, by: query)
    if !rows.isEmpty, !real.isWithin(start) { notices.add(.outside, real + "/") }
    return (rows, "")
  }

  /// Records a query's results as found. A glob with letters, such as `*.env`, names its files
  /// instead.
  private mutating func noteFound(_ rows: String, by query: DiskQuery) {
    guard !query.glob.isEmpty, !query.glob.contains(where: \.isLetter) else { return }
    for (name, _) in DiskQuery.entries(in: rows) {
      traversals.noteFound(query.path == "." ? name : query.path + "/" + name)
    }
  }

  /// Lists the modes of a folder's entries. For an unlisted folder outside the start folder, it
  /// reveals only the entries that the command has read or mentions.
  private mutating func modes(in folder: String) -> Result {
    guard let real = Disk.realPath(folder.isEmpty ? "/" : folder) else { return Self.missing }
    if traversals.hasListed(folder) || real.isWithin(start) && refusal(of: folder, real) == nil {
      let modes: Result = Disk.read(real + "//")
      return (
        modes.text.map { self.rows(of: $0, in: real) { $0.drop { $0 != " " }.dropFirst() } },
        modes.problem
      )
    }
    let rows: [Substring] = (Disk.read(real + "//").text ?? "").split(separator: "\n").filter {
      let path: String = real + "/" + $0.drop { $0 != " " }.dropFirst()
      return readPaths.contains(path) || traversals.mentions(path) && refusal(of: path, path) == nil
    }
    return (rows.map { $0 + "\n" }.joined(), "")
  }

  /// The rows of a listing, without those of the real home's hidden entries.
  private func rows(of listing: String, in folder: String, name: (Substring) -> Substring) -> String
  {
    guard folder == home else { return listing }
    return listing.split(separator: "\n").filter { isListed(String(name($0)), in: folder) }
      .map { $0 + "\n" }.joined()
  }

  private func isListed(_ name: String, in folder: String) -> Bool {
    let path: String = folder + "/" + name
    return !simulated.isHiddenInHome(path) || allowed.contains { $0.isWithin(path) }
  }

  private mutating func refuseBySize(_ path: String) -> Result {
    notices.add(.tooLarge, path, isRepeated: true)
    return (nil, SystemError.fileTooLarge.text.english)
  }

  /// Adds the notice for a refusal, and returns the error that the simulated program sees.
  private mutating func refuse(
    _ path: String, _ real: String, _ reason: ReadNotices.Reason, in traversal: DiskTraversal?
  ) -> Result {
    let isCopy: Bool = traversal?.purpose == .copying || traversal?.purpose == .building
    let problem: String =
      isCopy && traversal?.root != path ? DiskTraversal.omitted : FileProblem.denied.text
    let isAsked: Bool = traversals.mentions(path) || reason == .withheld
    // Programs probe for system files that the learner never asked about.
    if reason != .simulated || isAsked && !path.isWithin("/dev") || !path.hasPrefix("/") {
      notices.add(reason, path, allowing: real, isRepeated: isAsked)
    }
    return reason == .simulated ? Self.missing : (nil, problem)
  }

  // MARK: Rules

  /// Why a path may not be read, judged without its content; nil if it may.
  private mutating func refusal(of path: String, _ real: String) -> ReadNotices.Reason? {
    if course.covers(real) { return .course }
    let grants: [String] = allowed.filter(real.isWithin)
    if simulated.contains(path) || simulated.contains(real) {
      // Allowing `/`, the home folder or the start folder must not replace the simulated files with
      // the real ones.
      let isGranted: Bool = grants.contains { grant in
        simulated.contains(grant)
          || !simulated.isSystem(real) && !start.isWithin(grant) && !home.isWithin(grant)
      }
      return isGranted ? nil : .simulated
    }
    // Allowing a project does not allow its version control history.
    if let repository = repository(holding: real) ?? Credentials.versionControlPart(of: path),
      !grants.contains(where: { $0 == real || $0.isWithin(repository) })
    {
      return .versionControl
    }
    guard grants.isEmpty else { return nil }
    if traversals.isFoundInSimulatedFolder(path) { return .simulated }
    let index: CredentialStoreIndex = stores ?? CredentialStoreIndex(in: [home, start])
    stores = index
    if Credentials.isPersonal(path: path) || Credentials.isPersonal(path: real)
      || index.contains(real)
    {
      return .credential
    }
    return isConfined && !real.isWithin(start) ? .confined : nil
  }

  /// The version control folder or bare Git repository that a resolved path is in.
  private func repository(holding real: String) -> String? {
    if let part = Credentials.versionControlPart(of: real) { return part }
    let folder: String? = (real + "/").firstRange(of: ".git/").map {
      String((real + "/")[..<$0.upperBound].dropLast())
    }
    return folder.flatMap { Disk.isRegularFile($0 + "/HEAD") ? $0 : nil }
  }

  /// True for a secret that is refused even when a command names it.
  private func isPersonal(_ kind: Credentials.Kind, _ real: String, _ traversal: DiskTraversal?)
    -> Bool
  {
    if kind == .manifest || kind == .suspect { return false }
    if kind == .personal { return true }
    if traversal?.purpose.isForChart == true { return false }
    return !isInProject(real) || traversalRules.isSSHKey(kind, at: real)
  }

  /// True in the start folder, and up to one level below a Compose file, Dockerfile or kustomization.
  private func isInProject(_ real: String) -> Bool {
    let folder: String = Disk.folder(of: real)
    return real.isWithin(start)
      || [folder, Disk.folder(of: folder)].contains { project in
        !home.isWithin(project)
          && Self.projectFiles.contains { Disk.isRegularFile(project + "/" + $0) }
      }
  }
}
