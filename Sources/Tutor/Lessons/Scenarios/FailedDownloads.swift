import Messages

/// Tracks the failed downloads of a scenario's dry run. Many only install a tool that is already
/// built in, or fetch something that no step uses, so a download is blamed for a failure only if
/// nothing else explains it.
struct FailedDownloads {
  /// The download locations in the installation guides of Docker, Helm and kubectl.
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

  /// The failed downloads, except those that only install a built-in program.
  private var downloads: [ScenarioNeed] = []
  /// True from a failed download until a command that does not install anything.
  private var isInstalling: Bool = false

  var first: ScenarioNeed? { downloads.first }

  /// Records a line. Returns true if it is a failed download or tries to install one, so that its
  /// failure should not count against the scenario yet.
  ///
  /// - Parameters:
  ///   - address: the URL that the line could not download, if any.
  ///   - stepName: the name of the line's step.
  mutating func absorbs(_ line: String, address: Text?, at stepName: Text) -> Bool {
    let program: Substring = line.split(whereSeparator: \.isWhitespace).first { $0 != "sudo" } ?? ""
    if let address, ["curl", "wget"].contains(program) {
      let isRedundant: Bool = Self.builtInSources.contains { line.contains($0) }
      if !isRedundant { downloads.append(ScenarioNeed(stepName: stepName, subject: address)) }
      isInstalling = true
      return true
    }
    isInstalling = isInstalling && (Self.installers.contains(program) || program.hasPrefix("./"))
    return isInstalling
  }

  /// The download that best explains why a later line failed: the one whose file it names, or else
  /// the latest.
  func cause(ofFailing line: String) -> ScenarioNeed? {
    let named: ScenarioNeed? = downloads.last { download in
      download.subject.english.split(separator: "/").last.map { line.contains($0) } ?? false
    }
    return named ?? downloads.last
  }

  /// Clears the list, after a verify script has shown that the work so far needed none of the
  /// downloads.
  mutating func forget() { downloads = [] }
}
