import Cluster
import Tree

// The kubeconfig files that kubeadm needs on a node (cmd/kubeadm/app/cmd/util, `GetKubeConfigPath`).
extension System {
  private static let adminKubeconfig: String = "/etc/kubernetes/admin.conf"

  /// `kubeadm token` uses the first file that exists: `KUBECONFIG` or `~/.kube/config`, then admin.conf.
  mutating func requireTokenKubeconfig() throws(Halt) {
    let own: [String] =
      session.environment["KUBECONFIG"]?.split(separator: ":").map(String.init) ?? []
    let paths: [String] = (own.isEmpty ? [kubeconfigPath] : own) + [Self.adminKubeconfig]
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

  /// `kubeadm upgrade plan` and `apply` use admin.conf, which only a control plane has.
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
