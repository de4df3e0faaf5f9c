import Resources
import Tree

/// `/etc/docker/daemon.json`, whose settings have no effect here.
package enum DaemonConfiguration {
  private static let path: String = "/etc/docker/daemon.json"

  package static let limitations = LimitationTable(
    "Docker Engine settings",
    [
      .init(
        [path],
        real: Text(
          "dockerd applies these settings when it starts, and fails if the file is invalid.",
          "真实的 dockerd 会在启动时应用这些设置，文件有误时会启动失败。"),
        instead: Text(
          "The defaults apply here, and images can be pulled without a mirror.",
          "这里使用默认设置，拉取镜像不需要镜像加速器。"))
    ])

  /// Reports the settings of a machine's file when dockerd starts.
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
