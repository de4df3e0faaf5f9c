import Cluster
import Resources
import Tree

/// The labels and the taint of a control plane node (cmd/kubeadm/app/phases/markcontrolplane).
enum ControlPlaneRole {
  private static let labels: [String] = [
    KubeadmUpgrade.controlPlaneLabel, "node.kubernetes.io/exclude-from-external-load-balancers",
  ]

  static func announce(_ machine: WorldSetup.NodeSetup, _ system: inout System) {
    let start: String =
      "[mark-control-plane] Marking the node \(machine.name) as control-plane by adding the "
    system.print(start + "labels: [\(labels.joined(separator: " "))]")
    if !machine.taints.isEmpty {
      system.print(start + "taints [\(KubeadmUpgrade.controlPlaneLabel):NoSchedule]")
    }
  }

  /// Waits for this machine's Node, and adds or removes the control plane labels and taint. The
  /// Node registers with the role that it last had, which may now be wrong.
  static func set(_ isControlPlane: Bool, _ system: inout System) throws(Halt) {
    let name: String = system.hostName
    _ = try system.wait(seconds: 120) { system throws(Halt) in
      guard var node = try system.request(Request(.get, Catalog.nodes, name: name)).record?.tree
      else { return false }
      if (node["metadata"]?["labels"]?[KubeadmUpgrade.controlPlaneLabel] != nil) == isControlPlane {
        return true
      }
      for label in labels { node.set("metadata", "labels", label, to: isControlPlane ? "" : nil) }
      let taint: Value = ["effect": "NoSchedule", "key": .string(KubeadmUpgrade.controlPlaneLabel)]
      let others: [Value] = (node["spec"]?["taints"]?.array ?? []).filter { $0 != taint }
      node.set("spec", "taints", to: .array(others + (isControlPlane ? [taint] : [])))
      var request = Request(.update, Catalog.nodes, name: name)
      request.manager = "kubeadm"
      request.body = .tree(node)
      return try system.request(request).failure == nil
    }
  }
}
