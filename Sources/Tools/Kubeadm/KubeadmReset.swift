import Cluster
import Simulation
import Tree

/// `kubeadm reset`: reverts the changes that `kubeadm init` or `join` made to this machine.
struct KubeadmReset {
  private static let home = "/etc/kubernetes/"
  private static let folders = [home + "manifests", "/var/lib/kubelet", home + "pki"]
  private static let files = [
    "admin.conf", "super-admin.conf", "kubelet.conf", "bootstrap-kubelet.conf",
    "controller-manager.conf", "scheduler.conf",
  ].map { home + $0 }

  func run(_ arguments: [String], _ system: inout System) throws(Halt) -> Int32 {
    if !arguments.contains(where: { ["-f", "--force", "--force=true"].contains($0) }) {
      try confirm(&system)
    }
    system.print("[preflight] Running pre-flight checks")
    if system.simulatedFile(Self.home + "admin.conf")?.isFile == true {
      system.print(Kubeadm.readingConfigMessage("reset"))
      if system.storeHasPeers,
        system.simulatedFile(ControlPlaneFiles.manifestFolder + "/etcd.yaml")?.isFile == true
      {
        try StackedEtcd.leave(&system)
      }
    } else {
      system.warn(
        "removeetcdmember.go:106] [reset] No kubeadm config, using etcd pod spec to get data directory"
      )
    }
    system.print("[reset] Deleted contents of the etcd data directory: /var/lib/etcd")
    system.print("[reset] Stopping the kubelet service")
    try system.set(unit: "kubelet", running: false)
    system.print("[reset] Unmounting mounted directories in \"/var/lib/kubelet\"")
    try system.clearRuntime()
    system.print(
      "[reset] Deleting contents of directories: [\(Self.folders.joined(separator: " "))]")
    system.print("[reset] Deleting files: [\(Self.files.joined(separator: " "))]")
    let paths = Self.folders.map { $0 + "/*" } + Self.files
    _ = try system.run("rm -rf /var/lib/etcd/* " + paths.joined(separator: " "), in: system.context)
    system.print(
      """

      The reset process does not clean CNI configuration. To do so, you must remove /etc/cni/net.d

      The reset process does not reset or clean up iptables rules or IPVS tables.
      If you wish to reset iptables, you must do so manually by using the "iptables" command.

      If your cluster was setup to utilize IPVS, run ipvsadm --clear (or similar)
      to reset your system's IPVS tables.

      The reset process does not clean your kubeconfig files and you must remove them manually.
      Please, check the contents of the $HOME/.kube/config file.
      """)
    return 0
  }

  private func confirm(_ system: inout System) throws(Halt) {
    system.warn(
      "preflight.go:56] [reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted."
    )
    let prompt = "[reset] Are you sure you want to proceed? [y/N]: "
    var answer = try system.readLine(prompt: prompt)
    if answer == nil {
      system.print(prompt, terminator: "")
      answer = system.takeStandardInput().text
    }
    let word = (answer ?? "").split(whereSeparator: \.isWhitespace).first.map(String.init) ?? ""
    if !["y", "yes"].contains(word.lowercased()) {
      throw Kubeadm.failure(
        "preflight", "won't proceed; the user didn't answer (Y|y) in order to continue")
    }
  }

}
