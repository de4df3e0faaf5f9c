import Messages

/// The downloads of a dry run that failed. Many install a tool that is already here, or fetch
/// something that no step uses, so a download stops a scenario only if nothing else explains it.
struct FailedDownloads {
  /// Where the installation guides of Docker, Helm and kubectl download them from.
  private static let builtInSources: [String] = [
    "get.docker.com", "download.docker.com/", "github.com/docker/compose/releases/",
    "raw.githubusercontent.com/helm/helm/", "raw.githubusercontent.com/kubernetes/helm/",
    "get.helm.sh/", "baltocdn.com/helm/",
    "packages.buildkite.com/helm-linux/", "dl.k8s.io/",
    "storage.googleapis.com/kubernetes-release/",
  ]
  /// The programs that unpack, verify or install a download.
  private static let installers: Set<Substring> = [
    "add-apt-repository", "apt", "apt-get", "apt-key", "bash", "chmod", "cp", "dnf", "dpkg", "echo",
    "gpg", "install", "ln", "mkdir", "mv", "rm", "sh", "sha256sum", "systemctl", "tar", "tee",
    "unzip", "usermod", "yum",
  ]

  /// Without those that only install a program which is built in.
  private var downloads: [ScenarioNeed] = []
  /// True from a failed download until a command that does not install anything.
  private var isInstalling: Bool = false

  var first: ScenarioNeed? { downloads.first }

  /// Returns true if the line is a failed download or tries to install one, which says nothing
  /// about the scenario yet.
  ///
  /// - Parameter address: what the line could not download, if anything.
  mutating func absorbs(_ line: String, address: Text?, at place: Text) -> Bool {
    let program: Substring = line.split(whereSeparator: \.isWhitespace).first { $0 != "sudo" } ?? ""
    if let address, ["curl", "wget"].contains(program) {
      let isRedundant: Bool = Self.builtInSources.contains { line.contains($0) }
      if !isRedundant { downloads.append(ScenarioNeed(place: place, subject: address)) }
      isInstalling = true
      return true
    }
    isInstalling = isInstalling && (Self.installers.contains(program) || program.hasPrefix("./"))
    return isInstalling
  }

  /// The download that best explains why a later line failed: one whose file it names, or the latest.
  func cause(ofFailing line: String) -> ScenarioNeed? {
    let named: ScenarioNeed? = downloads.last { download in
      download.subject.english.split(separator: "/").last.map { line.contains($0) } ?? false
    }
    return named ?? downloads.last
  }

  /// Called when a verify script shows that the work so far needed none of them.
  mutating func forget() { downloads = [] }
}
