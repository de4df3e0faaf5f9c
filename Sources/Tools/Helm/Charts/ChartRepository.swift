import Charts
import Cluster
import Messages
import Sprig
import Tree
import Wire

/// A simulated chart repository.
///
/// `Data/charts/NAME` has the files that all versions of a chart share, and
/// `Data/charts/NAME-VERSION` has those of one version. Dependencies become subcharts.
struct ChartRepository: Sendable {
  struct Entry: Sendable {
    let metadata: Value

    var name: String { metadata["name"]?.string ?? "" }
    var version: String { metadata["version"]?.string ?? "" }
    var archiveName: String { "\(name)-\(version).tgz" }

    var files: [ChartFile] {
      if name == IngressNginxChart.name { return IngressNginxChart.files(metadata) }
      if let standIn = BitnamiChart.described(by: metadata) { return standIn.files(metadata) }
      let inner: [ChartFile] = (metadata["dependencies"]?.array ?? []).flatMap { dependency in
        let name: String = dependency["name"]?.string ?? ""
        let found: Entry? = ChartRepository.tutor.entry(name, dependency["version"]?.string ?? "")
        return (found?.files ?? []).map {
          ChartFile(path: "charts/\(name)/\($0.path)", content: $0.content)
        }
      }
      return ChartFolder.embedded("charts/\(name)-\(version)")
        + ChartFolder.embedded("charts/" + name) + inner
    }
  }

  let url: String
  /// Sorted by name, and then newest version first.
  let entries: [Entry]
  /// The notes for versions that only the real repository may have.
  var versions: LimitationTable?
  /// The notes for a repository that has only stand-ins for a few of the real one's charts.
  var standIns: LimitationTable?
  /// The URL of a chart's archive, without the scheme.
  let archive: @Sendable (Entry) -> String

  static let tutorURL: String = "https://charts.kubestep.example"
  private static let tutor = ChartRepository(url: tutorURL, entries: tutorEntries) {
    location(of: tutorURL) + "/" + $0.archiveName
  }
  private static let all: [ChartRepository] = [
    tutor, IngressNginxChart.repository, BitnamiChart.repository,
  ]

  private static let tutorEntries: [Entry] = EmbeddedFiles.paths
    .filter { $0.hasPrefix("charts/") && $0.hasSuffix("/Chart.yaml") }
    .compactMap { try? ChartValues.parse(EmbeddedFiles.text($0) ?? "") }
    .map { Entry(metadata: .object($0)) }
    .sorted { left, right in
      guard left.name == right.name, let first = SemanticVersion(left.version),
        let second = SemanticVersion(right.version)
      else { return left.name.precedes(right.name) }
      return second < first
    }

  /// The newest version of a chart that satisfies a constraint.
  func entry(_ name: String, _ constraint: String) -> Entry? {
    entries.first { $0.name == name && Self.satisfies($0.version, constraint) }
  }

  /// The note that this repository's charts are stand-ins.
  var standInNote: Limitation? {
    standIns?["charts"].map {
      Limitation(
        Text("the real Bitnami charts", "真实的 Bitnami Chart"), real: $0.real, instead: $0.instead)
    }
  }

  /// The note for a chart or version that is missing here, if the real repository may have it.
  func limitation(ofMissing name: String, version: String = "") -> Limitation? {
    if let standIns {
      return standIns["charts", shownAs: version.isEmpty ? name : "\(name) \(version)"]
    }
    return entry(name, "") == nil ? nil : versions?["other versions", shownAs: version]
  }

  /// The charts below an `oci://` URL, if they are simulated.
  static func registry(at address: String) -> ChartRepository? {
    [BitnamiChart.registryURL, BitnamiChart.registryURL + "/"].contains(address)
      ? BitnamiChart.repository : nil
  }

  /// An empty constraint allows every version.
  static func satisfies(_ version: String, _ constraint: String) -> Bool {
    if constraint.isEmpty || constraint == version { return true }
    guard let parsed = SemanticVersion(version) else { return false }
    return VersionConstraint(constraint)?.allows(parsed) ?? false
  }

  /// Returns a URL without its scheme and redundant slashes, or an empty string if it is not
  /// HTTP(S).
  private static func location(of address: String) -> String {
    guard address.hasPrefix("https://") || address.hasPrefix("http://") else { return "" }
    return address.split(separator: "/").dropFirst().joined(separator: "/")
  }

  /// Returns the chart whose archive is at a URL.
  static func download(_ address: String, _ system: inout System) throws(Halt) -> Entry {
    let requested: String = location(of: address)
    for repository in all {
      if let entry = repository.entries.first(where: { repository.archive($0) == requested }) {
        system.report(repository.standInNote)
        return entry
      }
      let folder: String = location(of: repository.url) + "/"
      if requested.hasPrefix(folder) {
        system.report(
          repository.standIns?["charts", shownAs: String(requested.dropFirst(folder.count))])
      }
    }
    try requireSimulated(address, &system)
    throw .helm("failed to fetch \(address) : 404 Not Found")
  }

  /// Ends the command with a note unless the URL is within a simulated repository.
  private static func requireSimulated(_ address: String, _ system: inout System) throws(Halt) {
    let url = URLParts(address)
    let scheme: String = url.scheme ?? ""
    let host: String = url.authority
    guard ["http", "https", "oci"].contains(scheme) else {
      throw .helm("could not find protocol handler for: \(scheme)")
    }
    let requested: String = location(of: address)
    guard all.contains(where: { (requested + "/").hasPrefix(location(of: $0.url) + "/") }) else {
      // A host can have both simulated and other repositories.
      let shownLocation: String =
        all.contains { $0.url.hasPrefix("https://\(host)/") } ? requested : host
      let subject: Text =
        scheme == "oci"
        ? Text("charts in OCI registries", "OCI 镜像仓库中的 Chart")
        : Text("the chart repository at \(shownLocation)", "\(shownLocation) 上的 Chart 仓库")
      system.report(Limitation(subject, real: realBehavior, instead: alternative))
      throw .helm("cannot reach \(goQuoted(address))")
    }
  }

  /// The repository at a URL.
  @discardableResult
  static func connect(to address: String, _ system: inout System) throws(Halt) -> ChartRepository {
    if let found = all.first(where: { location(of: $0.url) == location(of: address) }) {
      return found
    }
    try requireSimulated(address, &system)
    let index: String = address + (address.hasSuffix("/") ? "" : "/") + "index.yaml"
    throw .helm(
      "looks like \(goQuoted(address)) is not a valid chart repository or cannot be reached: "
        + "failed to fetch \(index) : 404 Not Found")
  }

  private static let realBehavior = Text(
    "Helm would download from it.", "Helm 会从那里下载内容。")
  private static let alternative = Text(
    "Use a chart in a local folder or .tgz file, or the built-in repository: helm repo add tutor \(tutorURL)",
    "请使用本地目录或 .tgz 文件中的 Chart，或使用内置仓库：helm repo add tutor \(tutorURL)")
}
