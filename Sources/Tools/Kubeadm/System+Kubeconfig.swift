import Cluster
import Tree

// The kubeconfig files that kubeadm needs on a node (cmd/kubeadm/app/cmd/util,
// `GetKubeConfigPath`).
extension System {
  private static let adminKubeconfig: String = "/etc/kubernetes/admin.conf"

  /// Requires a kubeconfig for `kubeadm token`, which uses the first file that exists: `KUBECONFIG`
  /// or `~/.kube/config`, then admin.conf. The command always acts as an administrator here, so a
  /// file for any other user produces a note.
  mutating func requireTokenKubeconfig() throws(Halt) {
    let pathsFromEnvironment: [String] =
      session.environment["KUBECONFIG"]?.split(separator: ":").map(String.init) ?? []
    let paths: [String] =
      (pathsFromEnvironment.isEmpty ? [kubeconfigPath] : pathsFromEnvironment) + [
        Self.adminKubeconfig
      ]
    for path in paths {
      guard let text = worldFile(path) else { continue }
      let users: [String] = (document(text)?["users"]?.array ?? []).compactMap {
        $0["name"]?.string
      }
      let administrators: [String] = [
        "kubernetes-admin", "kubernetes-super-admin", installation().minikube?.name ?? "",
      ]
      if users.count != 1 || !users.allSatisfy(administrators.contains) {
        report(KubeadmLimitations.flags["other flags", shownAs: "kubeadm --kubeconfig " + path])
      }
      return
    }
    explain(KubeadmReasons.noAdminKubeconfig(on: hostName))
    throw .exit(1, Self.missing(paths[0]))
  }

  /// Requires admin.conf, which only a control plane node has, for commands such as `kubeadm
  /// upgrade plan`.
  mutating func requireAdminKubeconfig() throws(Halt) {
    guard case .host = context.place, !installation().setup.controlPlane.isEmpty,
      names(in: "/etc/kubernetes")?.contains("admin.conf") != true
    else { return }
    explain(KubeadmReasons.noAdminKubeconfig(on: hostName))
    throw .exit(
      1,
      "couldn't create a Kubernetes client from file \(goQuoted(Self.adminKubeconfig)): "
        + Self.missing(Self.adminKubeconfig))
  }

  private static func missing(_ path: String) -> String {
    "failed to load admin kubeconfig: open \(path): no such file or directory"
      + Kubeadm.stackTraceAdvice
  }
}
