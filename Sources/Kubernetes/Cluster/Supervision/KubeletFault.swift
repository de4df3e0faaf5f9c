import Messages

/// Why a kubelet fails to start or to register its node.
struct KubeletFault: Sendable {
  let rule: Reason.Rule
  /// The outer errors that the kubelet wraps around `error`.
  var context: String = ""
  var error: String = ""
  /// True if the kubelet keeps running but cannot reach the API server.
  var isAlive: Bool = false
  /// True if the drop-in has been corrected, but systemd has not read it again.
  var endsWithReload: Bool = false

  /// The whole error message, which follows the source location in the kubelet's log.
  var message: String { context + error }

  /// The program that systemd could not run.
  var missingProgram: String? {
    if case .missing(.program(let program), _) = rule { program } else { nil }
  }

  func reason(on node: String) -> Reason {
    var sentence = Text(
      "The kubelet on \(node) exits at startup: \(error)", "\(node) 上的 kubelet 一启动就退出：\(error)")
    var excerpt = String(error.prefix { $0 != "\"" && $0 != "\n" })
    var fix = Text("Correct that on \(node), then restart the kubelet", "在 \(node) 上改正之后重启 kubelet")
    var settings: [Evidence] = []
    switch rule {
    case _ where endsWithReload:
      excerpt = missingProgram == nil ? excerpt : "Failed to locate executable"
      sentence = Text(
        "The kubelet's drop-in on \(node) has changed, but systemd still uses the old version",
        "\(node) 上 kubelet 的 drop-in 文件已修改，但 systemd 仍在使用旧的内容")
      fix = Text(
        "Run systemctl daemon-reload on \(node), then restart the kubelet",
        "在 \(node) 上运行 systemctl daemon-reload，再重启 kubelet")
    case .missing(.program(let program), _):
      excerpt = "Failed to locate executable " + program
      sentence = Text(
        "systemd starts the kubelet on \(node) as \(program), but the program is /usr/bin/kubelet",
        "systemd 用 \(program) 启动 \(node) 上的 kubelet，但该程序是 /usr/bin/kubelet")
      fix = Text(
        "Correct ExecStart in \(KubeletStartup.dropIn), run systemctl daemon-reload, and restart the kubelet",
        "改正 \(KubeletStartup.dropIn) 中的 ExecStart，运行 systemctl daemon-reload，再重启 kubelet")
      settings = [
        .on(node, "grep ExecStart " + KubeletStartup.dropIn, shows: "ExecStart=" + program),
        .on(node, "which kubelet", shows: "/usr/bin/kubelet"),
      ]
    case .mismatch(.directive(_, let file), let wanted, let actual?):
      excerpt = "Unable to register node with API server"
      sentence = Text(
        "\(file) on \(node) names the server \(wanted), but the API server is at \(actual)",
        "\(node) 上的 \(file) 指定的服务器是 \(wanted)，但 API 服务器位于 \(actual)")
      settings = [
        .on(node, "sudo grep server: " + file, shows: wanted),
        Evidence(
          "kubectl get endpointslices kubernetes -o yaml", shows: "port: \(World.serverPort)"),
      ]
    case .missing(.file(let path), .directive(let key, let file)?):
      fix = Text(
        "Restore the file or correct \(key) in \(file), then restart the kubelet",
        "恢复该文件，或改正 \(file) 中的 \(key)，然后重启 kubelet")
      settings = [.on(node, "sudo grep \(key) \(file)", shows: path)]
    case .missing(.file(let path), _):
      fix = Text(
        "Restore \(path), or run kubeadm init or kubeadm join, which write it",
        "恢复 \(path)，或运行会生成它的 kubeadm init 或 kubeadm join")
    case .invalid(.flag(let flag), _):
      let files: String = "/etc/default/kubelet /var/lib/kubelet/kubeadm-flags.env "
      fix = Text("Remove \(flag), then restart the kubelet", "删除 \(flag)，然后重启 kubelet")
      settings = [.on(node, "sudo grep ARGS " + files + KubeletStartup.dropIn, shows: flag)]
    default: break
    }
    return Reason(
      .component(.kubelet(node)), rule, sentence, fix: fix,
      evidence: [.on(node, "sudo journalctl -u kubelet --no-pager", shows: excerpt)] + settings
    ).blocked(by: .component(.unit("containerd", on: node)))
  }
}
