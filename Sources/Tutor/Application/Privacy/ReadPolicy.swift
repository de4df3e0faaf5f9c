import Files
import Platform
import Tree

/// Decides what a session may read from the real disk. Every read by the model passes through `read`.
///
/// A replay takes its files from the transcript, so these rules never change a grade.
struct ReadPolicy {
  typealias Result = (text: String?, problem: String)

  /// The workstation has its own. Other folders of `/usr` and `/var`, such as `/var/www`, hold projects.
  private static let systemFolders: [String] =
    ["/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/run", "/sbin", "/snap", "/sys"]
    + ["bin", "etc", "include", "lib", "lib64", "libexec", "sbin", "share"].flatMap {
      ["/usr/" + $0, "/usr/local/" + $0]
    }
    + ["backups", "cache", "crash", "db", "lib", "lock", "log", "mail", "run", "snap", "spool"].map
  { "/var/" + $0 }
  /// The folders of the workstation's home, which otherwise shows the start folder.
  private static let homeFolders: [String] = [".kube", ".ssh", ".docker"]
  private static let projectFiles: [String] = [
    "compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml", "Dockerfile",
    "kustomization.yaml",
  ]
  private static let missing: Result = (nil, SystemError.notFound.text.english)

  /// True in assignments and exams, which read only the start folder and the allowed paths.
  var isConfined: Bool = false
  var walks = FolderWalks()
  var notices = ReadNotices()

  private let allowed: [String]
  private let start: String = Disk.realPath(".") ?? "/"
  private let home: String = Disk.realPath(Disk.homeFolder) ?? Disk.homeFolder
  /// Built on first use in each line, since the learner can log in somewhere meanwhile.
  private var stores: StoreIndex?
  /// The resolved paths of the files that were read.
  private var known: Set<String> = []
  /// What `save` wrote, by resolved path. It came from the model, so it is no secret.
  private var saved: [String: String] = [:]

  init(allowing allowed: [String]) { self.allowed = allowed }

  mutating func begin(_ line: String, running: [Int]) {
    stores = nil
    walks.begin(line, running: running)
  }

  mutating func noteSaved(_ path: String, _ bytes: [UInt8]) {
    if let real = Disk.realPath(path) { saved[real] = String(fileBytes: bytes) }
  }

  /// Like `Disk.read`, for a path that is absolute or relative to the start folder.
  mutating func read(_ request: String) -> Result {
    if request.hasSuffix("//") { return modes(in: String(request.dropLast(2))) }
    let isListing: Bool = request.hasSuffix("/")
    let path: String = isListing && request != "/" ? String(request.dropLast()) : request
    guard !path.utf8.contains(0) else { return Self.missing }
    let real: String
    do { real = try FileSystem.realPath(path) } catch {
      return isSimulated(path) ? Self.missing : (nil, error.text.english)
    }
    if let text = saved[real], !isListing, Disk.read(real).text == text { return (text, "") }
    // Even an exam may learn that a path such as `/opt` is a folder, in order to write below it.
    if let reason = refusal(of: path, real),
      reason != .confined || isListing || !Disk.isFolder(real)
    {
      return refuse(path, real, reason)
    }
    guard Disk.isFolder(real) || Disk.isRegularFile(real) else {
      return (nil, SystemError.notSupported.text.english)
    }
    let result: Result = Disk.read(isListing && real != "/" ? real + "/" : real)
    guard let text = result.text else { return result }
    if isListing {
      walks.noteListing(of: path)
    } else {
      if let reason = refusal(of: path, real, holding: text) { return refuse(path, real, reason) }
      walks.noteRead(text, at: path)
      known.insert(real)
    }
    if !real.isWithin(start) { notices.add(.outside, isListing && real != "/" ? real + "/" : real) }
    return result
  }

  /// Outside the start folder, only the entries that the command already knows are revealed.
  private mutating func modes(in folder: String) -> Result {
    guard let real = Disk.realPath(folder.isEmpty ? "/" : folder) else { return Self.missing }
    if walks.hasListed(folder) || real.isWithin(start) && refusal(of: folder, real) == nil {
      return Disk.read(real + "//")
    }
    let rows: [Substring] = (Disk.read(real + "//").text ?? "").split(separator: "\n").filter {
      let path: String = real + "/" + $0.drop { $0 != " " }.dropFirst()
      return known.contains(path) || walks.mentions(path) && refusal(of: path, path) == nil
    }
    return (rows.map { $0 + "\n" }.joined(), "")
  }

  private mutating func refuse(_ path: String, _ real: String, _ reason: ReadNotices.Reason)
    -> Result
  {
    let isAsked: Bool = walks.mentions(path)
    // Programs probe for system files that the learner never asked about.
    if reason != .simulated || isAsked && !path.isWithin("/dev") || !path.hasPrefix("/") {
      notices.add(reason, path, allowing: real, isRepeated: isAsked)
    }
    return reason == .simulated ? Self.missing : (nil, FileProblem.denied.text)
  }

  // MARK: Rules

  private mutating func refusal(of path: String, _ real: String) -> ReadNotices.Reason? {
    let grants: [String] = allowed.filter(real.isWithin)
    if isSimulated(path) || isSystem(real) {
      // Allowing `/` or the start folder does not put the real files in place of the simulated ones.
      let isGranted: Bool = grants.contains { grant in
        isSystem(grant) || !isSystem(real) && !start.isWithin(grant)
      }
      return isGranted ? nil : .simulated
    }
    guard grants.isEmpty else { return nil }
    let index: StoreIndex = stores ?? StoreIndex(in: [home, start])
    stores = index
    if Credentials.isPersonal(path: path) || Credentials.isPersonal(path: real)
      || index.contains(real)
    {
      return .credential
    }
    return isConfined && !real.isWithin(start) ? .confined : nil
  }

  private mutating func refusal(of path: String, _ real: String, holding text: String)
    -> ReadNotices.Reason?
  {
    guard !allowed.contains(where: real.isWithin),
      let kind = Credentials.kind(of: text, at: [path, real])
    else { return nil }
    guard kind != .personal, isInProject(real) else { return .credential }
    // Cloud providers hand out SSH keys as `.pem` files too. A TLS key has a certificate beside it.
    if kind == .tlsKey, real.hasSuffix(".pem"), !hasCertificate(in: Disk.folder(of: real)) {
      return .credential
    }
    guard let root = walks.root(of: path) else { return nil }
    guard known.contains(real) || walks.isNamed(path, below: root) else { return .unnamed }
    notices.add(.secret, path)
    return nil
  }

  /// True for a path that the workstation owns, whatever the disk has.
  private func isSimulated(_ path: String) -> Bool {
    path.hasPrefix("/") ? isSystem(path) : Self.homeFolders.contains(where: path.isWithin)
  }

  private func isSystem(_ path: String) -> Bool {
    if ["/usr", "/usr/local", "/var"].contains(path) { return true }
    guard let folder = Self.systemFolders.first(where: path.isWithin) else { return false }
    let isExample: Bool =
      path.hasPrefix("/usr/") && [".yaml", ".yml"].contains(where: path.hasSuffix)
    let projects: [String] = [start, home, "/dev/shm", "/run/media"].filter {
      $0 != folder && $0.isWithin(folder) && folder != "/proc" && folder != "/sys"
    }
    return !isExample && !projects.contains(where: path.isWithin)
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

  private func hasCertificate(in folder: String) -> Bool {
    (Disk.list(folder) ?? []).filter {
      [".crt", ".cer", ".cert", ".csr", ".pem"].contains(where: $0.hasSuffix)
    }
    .prefix(50).map { folder + "/" + $0 }
    .contains {
      Disk.isRegularFile($0) && Disk.read($0).text?.hasBytes("BEGIN CERTIFICATE") == true
    }
  }
}
