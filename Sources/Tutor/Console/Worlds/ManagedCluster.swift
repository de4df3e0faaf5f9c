import Cluster
import Resources
import Tree

extension WorldSetup {
  /// A cluster as Google's service runs it: nodes in two zones, and a control plane that is not the customer's to see.
  static var managed: WorldSetup {
    var setup = WorldSetup()
    setup.name = "gke"
    setup.age = 300
    setup.hasCloud = true
    setup.nodes = ["6k2p", "q8xd", "z4vn"].enumerated().map { number, end in
      var node = NodeSetup("gke-demo-default-pool-7c1f9a3e-" + end)
      node.address = "10.128.0.\(11 + number)"
      node.cpu = "2"
      node.memory = "8Gi"
      node.images = ImageRegistry.preloaded + Addons.images
      node.labels = [
        "cloud.google.com/gke-nodepool": "default-pool",
        "node.kubernetes.io/instance-type": "e2-standard-2",
        "topology.kubernetes.io/region": "europe-west1",
        "topology.kubernetes.io/zone": number == 2 ? "europe-west1-c" : "europe-west1-b",
      ]
      return node
    }
    setup.objects =
      KubeadmWorld.names + Addons.metrics(trustsAnyKubelet: false) + Addons.objects(diskClasses)
    return setup
  }

  private static let diskClasses = """
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: premium-rwo
      labels: {addonmanager.kubernetes.io/mode: EnsureExists}
    provisioner: pd.csi.storage.gke.io
    parameters: {type: pd-ssd}
    allowVolumeExpansion: true
    reclaimPolicy: Delete
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: standard-rwo
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      labels: {addonmanager.kubernetes.io/mode: EnsureExists}
    provisioner: pd.csi.storage.gke.io
    parameters: {type: pd-balanced}
    allowVolumeExpansion: true
    reclaimPolicy: Delete
    volumeBindingMode: WaitForFirstConsumer

    """
}
