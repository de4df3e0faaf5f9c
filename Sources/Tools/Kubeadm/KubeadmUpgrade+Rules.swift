import Cluster
import Resources

extension KubeadmUpgrade {
  /// Enforces the version skew policy for an upgrade (`EnforceVersionPolicies`). `--force`
  /// overrides some errors, but not the fatal ones.
  func check(
    _ target: Release, from current: Release, _ nodes: [Object<Node>], isForced: Bool,
    _ system: inout System
  ) throws(Halt) {
    let prefix = "Specified version to upgrade to \"\(target.text)\""
    var fatal: [String] = []
    var skippable: [String] = []
    if target.minor > current.minor + 1 {
      fatal.append("\(prefix) is too high; kubeadm can upgrade only 1 minor version at a time")
    }
    if target.minor < current.minor - 1 {
      fatal.append(
        "Specified version to downgrade to \"\(target.text)\" is too low; kubeadm can downgrade only 1 minor version at a time"
      )
    }
    if target.minor > kubeadmRelease.minor {
      fatal.append(
        "\(prefix) is at least one minor release higher than the kubeadm minor release (\(target.minor) > \(kubeadmRelease.minor)). Such an upgrade is not supported"
      )
    } else if kubeadmRelease < target {
      skippable.append(
        "\(prefix) is higher than the kubeadm version \"\(kubeadmRelease.text)\". Upgrade kubeadm first using the tool you used to install kubeadm"
      )
    }
    if kubeadmRelease.minor > target.minor {
      skippable.append(
        "Kubeadm version \(kubeadmRelease.text) can only be used to upgrade to Kubernetes version 1.\(kubeadmRelease.minor)"
      )
    }
    let outdatedKubelets = nodes.map(\.body.status.nodeInfo.kubeletVersion).filter { version in
      Release(version).map { target.minor > $0.minor + 3 } ?? false
    }
    if !outdatedKubelets.isEmpty {
      skippable.append(
        "There are kubelets in this cluster that are too old that have these versions [\(outdatedKubelets.joined(separator: " "))]"
      )
    }
    func list(_ errors: [String]) -> String { errors.map { "\t- \($0)\n" }.joined() }
    if !fatal.isEmpty || !skippable.isEmpty && !isForced {
      system.explain(
        KubeadmReasons.skew(to: target, from: current, kubeadm: kubeadmRelease, on: system.hostName)
      )
    }
    if !fatal.isEmpty {
      throw Kubeadm.failure(
        "preflight",
        "the version argument is invalid due to these fatal errors:\n\n\(list(fatal))\nPlease fix the misalignments highlighted above and try upgrading again"
      )
    }
    if !skippable.isEmpty, !isForced {
      throw Kubeadm.failure(
        "preflight",
        "the version argument is invalid due to these errors:\n\n\(list(skippable))\nCan be bypassed if you pass the --force flag"
      )
    }
  }
}
