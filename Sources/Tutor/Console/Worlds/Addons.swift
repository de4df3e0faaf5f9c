import Manifest
import Sites
import Tree

/// Manifests that are applied to a cluster after it was set up.
enum Addons {
  static let images = [
    "registry.k8s.io/metrics-server/metrics-server:v0.8.0",
    "docker.io/rancher/local-path-provisioner:v0.0.31",
  ]

  /// metrics-server; kubelets that sign their own certificates have to be taken at their word.
  static func metrics(trustsAnyKubelet: Bool) -> [Value] {
    objects(Sites.metricsServer(arguments: trustsAnyKubelet ? ["--kubelet-insecure-tls"] : []))
  }

  /// Volumes in folders of the nodes, for every claim that names no class.
  static var localStorage: [Value] { objects(Sites.localPathStorage(isDefault: true)) }

  /// The objects of a manifest.
  static func objects(_ text: String) -> [Value] {
    guard let documents = try? StrictYAML.documents(text) else {
      preconditionFailure("a manifest of an add-on cannot be read")
    }
    return documents.map(\.value)
  }
}
