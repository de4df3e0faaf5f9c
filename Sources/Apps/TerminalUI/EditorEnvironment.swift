import AppSupport
import Messages
import Platform

/// The environment of the user's editor. The editor runs outside the simulation, so a command that
/// it starts (`:!kubectl apply -f %`) would otherwise reach a real cluster or Docker engine.
///
/// There are three safeguards, because an editor's configuration can override any one of them:
/// `SHELL` only prints a message, so do the clients on `PATH`, and the clients' environment
/// variables point to nonexistent endpoints.
enum EditorEnvironment {
  private static let clients: [String] = [
    "crictl", "ctr", "docker", "docker-compose", "etcdctl", "gcloud", "helm", "k", "k9s", "kind",
    "kubeadm", "kubectl", "minikube", "nerdctl", "oc", "podman", "scp", "ssh", "systemctl",
  ]
  /// Prefixes of the variables that select a server, a context, credentials or a shell.
  private static let removedPrefixes: [String] = [
    "BUILDX_", "CONTAINER_", "DOCKER_", "ESHELL", "ETCDCTL_", "HELM_KUBE", "KUBERNETES_",
  ]
  /// Without a current context, kubectl would fall back to localhost:8080.
  private static let kubeconfig: String = """
    apiVersion: v1
    kind: Config
    current-context: none
    contexts: [{name: none, context: {cluster: none}}]
    clusters: [{name: none, cluster: {server: "http://close-the-editor.kubestep.invalid"}}]

    """
  private static let refusal = Text(
    "kubestep: commands are disabled in the editor, because they would run on your real computer. Save the file, close the editor, and run the command at the kubestep prompt.",
    "kubestep: 编辑器中不能执行命令，因为命令会在你的真实计算机上运行。请保存文件并退出编辑器，再到 kubestep 提示符下执行。")
  private static let pause = Text("Press Enter to return to the editor.", "按回车键返回编辑器。")

  /// Writes the stub shell, clients and kubeconfig into an empty folder, and returns the editor's
  /// environment variables.
  static func make(
    in folder: String, from inherited: [String: String], _ language: Language
  ) throws(SystemError) -> [String: String] {
    // An editor redraws the screen as soon as an interactive shell (`:sh`) exits.
    let script: String = """
      #!/bin/sh
      echo '\(refusal[language])' >&2
      if [ "${0##*/}" = shell ] && [ $# = 0 ] && [ -t 0 ]; then
        echo '\(pause[language])' >&2
        read -r line
      fi
      exit 1

      """
    let shell: String = folder + "/shell"
    try AtomicFile.write(script, to: shell)
    try AtomicFile.write(kubeconfig, to: folder + "/kubeconfig")
    try FileSystem.setPermissions(shell, 0o700)
    for client in clients { try FileSystem.makeSymbolicLink(folder + "/" + client, to: "shell") }
    var variables: [String: String] = inherited.filter { variable in
      !removedPrefixes.contains { variable.key.hasPrefix($0) }
    }
    variables["SHELL"] = shell
    variables["PATH"] = folder + ":" + (inherited["PATH"] ?? "/usr/bin:/bin")
    variables["KUBECONFIG"] = folder + "/kubeconfig"
    for name in ["CLOUDSDK_CONFIG", "DOCKER_CONFIG", "MINIKUBE_HOME"] { variables[name] = folder }
    let socket: String = folder + "/none.sock"
    variables["CONTAINERD_ADDRESS"] = socket
    for name in [
      "BUILDKIT_HOST", "CONTAINER_HOST", "CONTAINER_RUNTIME_ENDPOINT", "DOCKER_HOST",
      "ETCDCTL_ENDPOINTS",
    ] {
      variables[name] = "unix://" + socket
    }
    return variables
  }
}
