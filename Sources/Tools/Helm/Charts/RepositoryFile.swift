import Charts
import Cluster
import Files
import Flags
import Tree

/// Helm's repositories.yaml. Only the simulated file is read, because the real one may hold
/// passwords.
struct RepositoryFile {
  var entries: [(name: String, url: String)] = []
  private let path: String

  init(_ flags: ParsedFlags, _ system: inout System) throws(Halt) {
    path = system.absolute(HelmSettings(flags, system)["HELM_REPOSITORY_CONFIG"])
    guard let text = system.worldFile(path) else { return }
    do throws(ChartFailure) {
      entries = (try ChartValues.parse(text)["repositories"]?.array ?? []).map {
        ($0["name"]?.string ?? "", $0["url"]?.string ?? "")
      }
    } catch {
      throw error.prefixed("failed loading file: \(path): ").halt(&system)
    }
  }

  func url(of name: String) -> String? { entries.first { $0.name == name }?.url }

  func save(_ system: inout System) throws(Halt) {
    let rows: [Value] = entries.map {
      [
        "caFile": "", "certFile": "", "insecure_skip_tls_verify": false, "keyFile": "",
        "name": .string($0.name), "pass_credentials_all": false, "password": "",
        "url": .string($0.url), "username": "",
      ]
    }
    let file: Value = [
      "apiVersion": "", "generated": "0001-01-01T00:00:00Z", "repositories": .array(rows),
    ]
    try ChartFolder.write([ChartFile(path: path, content: file.yaml())], below: "", &system)
  }

  /// Prints the output of `helm repo update`. The built-in index never changes, so nothing is
  /// cached.
  static func refresh(_ entries: [(name: String, url: String)], _ system: inout System)
    throws(Halt)
  {
    system.print("Hang tight while we grab the latest from your chart repositories...")
    for (name, url) in entries {
      try ChartRepository.connect(to: url, &system)
      system.print("...Successfully got an update from the \(goQuoted(name)) chart repository")
    }
    system.print("Update Complete. ⎈Happy Helming!⎈")
  }
}
