import Charts
import Cluster
import Messages
import Sprig
import Tree

/// The built-in chart repository, which is the only one that is simulated.
///
/// `Data/charts/NAME` has the files that all versions of a chart share, and
/// `Data/charts/NAME-VERSION` has those of one version. Dependencies become subcharts.
enum ChartRepository {
  struct Entry: Sendable {
    let metadata: Value

    var name: String { metadata["name"]?.string ?? "" }
    var version: String { metadata["version"]?.string ?? "" }
    var archiveName: String { "\(name)-\(version).tgz" }

    var files: [ChartFile] {
      let inner: [ChartFile] = (metadata["dependencies"]?.array ?? []).flatMap { dependency in
        let name: String = dependency["name"]?.string ?? ""
        let found: Entry? = ChartRepository.entry(name, dependency["version"]?.string ?? "")
        return (found?.files ?? []).map {
          ChartFile(path: "charts/\(name)/\($0.path)", content: $0.content)
        }
      }
      return ChartFolder.embedded("charts/\(name)-\(version)")
        + ChartFolder.embedded("charts/" + name) + inner
    }
  }

  static let url: String = "https://charts.kubestep.example"

  /// By name, and the newest version first.
  static let entries: [Entry] = EmbeddedFiles.paths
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
  static func entry(_ name: String, _ constraint: String) -> Entry? {
    entries.first { $0.name == name && satisfies($0.version, constraint) }
  }

  /// An empty constraint allows every version.
  static func satisfies(_ version: String, _ constraint: String) -> Bool {
    if constraint.isEmpty || constraint == version { return true }
    guard let parsed = SemanticVersion(version) else { return false }
    return VersionConstraint(constraint)?.allows(parsed) ?? false
  }

  /// The path of a URL on this repository's host. Any other host ends the command with a note.
  static func path(of address: String, _ system: inout System) throws(Halt) -> String {
    let scheme: Substring = address.contains("://") ? address.prefix { $0 != ":" } : ""
    guard ["http", "https", "oci"].contains(scheme) else {
      throw .helm("could not find protocol handler for: \(scheme)")
    }
    let rest: Substring = address.dropFirst(scheme.count + 3)
    let host: Substring = rest.prefix { $0 != "/" }
    guard scheme != "oci", "https://" + host == url else {
      let subject: Text =
        scheme == "oci"
        ? Text("charts in OCI registries", "OCI 镜像仓库中的 Chart")
        : Text("the chart repository at \(host)", "\(host) 上的 Chart 仓库")
      system.report(Limitation(subject, real: download, instead: alternative))
      throw .helm("cannot reach \(goQuoted(address))")
    }
    return rest.dropFirst(host.count).split(separator: "/").joined(separator: "/")
  }

  /// Fails unless the URL is this repository's.
  static func connect(to address: String, _ system: inout System) throws(Halt) {
    if try path(of: address, &system).isEmpty { return }
    let index: String = address + (address.hasSuffix("/") ? "" : "/") + "index.yaml"
    throw .helm(
      "looks like \(goQuoted(address)) is not a valid chart repository or cannot be reached: "
        + "failed to fetch \(index) : 404 Not Found")
  }

  private static let download = Text(
    "Helm would download from it.", "Helm 会从那里下载内容。")
  private static let alternative = Text(
    "Use a chart in a local folder or .tgz file, or the built-in repository: helm repo add tutor \(url)",
    "请使用本地目录或 .tgz 文件中的 Chart，或使用内置仓库：helm repo add tutor \(url)")
}
