import Messages
import Tree

/// `/etc/docker/daemon.json`, whose settings have no effect here.
package enum DaemonConfiguration {
  private static let path: String = "/etc/docker/daemon.json"

  package static let limitations = LimitationTable(
    "Docker Engine settings", in: .docker, values: ["path": path])

  /// Reports, when dockerd starts, that the settings in a machine's file are not simulated.
  static func report(on host: String, _ env: inout some DockerEnvironment) {
    guard case .node(let file)? = env.files[DiskName.machine(host), path], let text = file.text,
      !text.allSatisfy(\.isWhitespace)
    else { return }
    let keys = (try? Value(json: text))?.object?.names
    if keys?.isEmpty == true { return }
    let shown = path + (keys.map { " (" + $0.joined(separator: ", ") + ")" } ?? "")
    if let limitation = limitations[path, shownAs: shown] { env.limitations.report(limitation) }
  }
}
