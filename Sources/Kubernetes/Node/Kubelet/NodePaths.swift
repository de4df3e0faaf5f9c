import Resources

/// The paths of the kubelet's and the runtime's files on a node.
package enum NodePaths {
  package static let kubeletConfig: String = "/var/lib/kubelet/config.yaml"
  package static let containerdConfig: String = "/etc/containerd/config.toml"

  static func podFolder(_ uid: String) -> String { "/var/lib/kubelet/pods/" + uid }

  static func emptyFolder(_ volume: Volume, of uid: String) -> String {
    podFolder(uid) + "/volumes/kubernetes.io~empty-dir/" + volume.name
  }
}
