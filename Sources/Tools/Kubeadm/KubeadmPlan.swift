import Cluster
import Resources
import Simulation
import Tree

/// `kubeadm upgrade plan`: lists the releases that the cluster can be upgraded to.
struct KubeadmPlan {
  /// The release of the installed kubeadm.
  let kubeadmRelease: Release

  func run(_ system: inout System) throws(Halt) -> Int32 {
    system.print("[preflight] Running pre-flight checks.")
    system.print(Kubeadm.readingConfigMessage("upgrade/config"))
    system.print("[upgrade] Running cluster health checks")
    let nodes = try system.nodes()
    let current = try system.clusterRelease()
    system.print("[upgrade] Fetching available versions to upgrade to")
    system.print("[upgrade/versions] Cluster version: \(current.text.dropFirst())")
    system.print("[upgrade/versions] kubeadm version: \(kubeadmRelease.text)")
    let newest: Release = system.worldRelease.stable
    if newest.minor > kubeadmRelease.minor {
      let time = Timestamp(microseconds: system.now().microseconds).klogText
      system.printError(
        "I\(time)   30391 version.go:261] remote version is much newer: \(newest.text); falling back to: stable-1.\(kubeadmRelease.minor)"
      )
    }
    system.print("[upgrade/versions] Target version: \(kubeadmRelease.lastOfSeries.text)")
    system.print(
      "[upgrade/versions] Latest version in the \(current.series) series: \(current.lastOfSeries.text)"
    )
    var offers: [(target: Release, description: String)] = []
    if current < current.lastOfSeries {
      offers.append((current.lastOfSeries, "version in the \(current.series) series"))
    }
    if kubeadmRelease.minor > current.minor {
      offers.append((kubeadmRelease.lastOfSeries, "stable version"))
    }
    for offer in offers {
      system.print("")
      try show(offer, from: current, nodes, &system)
    }
    return 0
  }

  private func show(
    _ offer: (target: Release, description: String), from current: Release,
    _ nodes: [Object<Node>], _ system: inout System
  ) throws(Halt) {
    let target = offer.target
    let header = ["COMPONENT", "NODE", "CURRENT", "TARGET"]
    let kubelets = nodes.map {
      ["kubelet", $0.name, $0.body.status.nodeInfo.kubeletVersion, target.text]
    }
    system.print(
      "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':\n\(Kubeadm.table([header] + kubelets))\n\nUpgrade to the latest \(offer.description):\n"
    )
    let controlPlaneNodes = nodes.filter {
      $0.metadata.labels[KubeadmUpgrade.controlPlaneLabel] != nil
    }.map(
      \.name)
    var rows = [header]
    for component in KubeadmUpgrade.components {
      rows += controlPlaneNodes.map { [component, $0, current.text, target.text] }
    }
    rows.append(["kube-proxy", "", String(current.text.dropFirst()), target.text])
    rows.append(["CoreDNS", "", current.coreDNS, target.coreDNS])
    rows += controlPlaneNodes.map { ["etcd", $0, current.etcd, target.etcd] }
    system.print(Kubeadm.table(rows))
    system.print(
      "\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply \(target.text)\n"
    )
    if kubeadmRelease != target {
      system.print(
        "Note: Before you can perform this upgrade, you have to update kubeadm to \(target.text).\n"
      )
    }
    system.print(String(repeating: "_", count: 69) + "\n")
  }
}
