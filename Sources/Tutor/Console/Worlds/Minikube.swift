import Cluster
import Resources
import Tree

extension WorldSetup {
  /// A cluster as `minikube start` makes it: one node that is control plane and worker at once.
  static var minikube: WorldSetup {
    var setup = KubeadmWorld.setup()
    setup.name = "minikube"
    setup.controlPlane = "minikube"
    var node = setup.nodes[0]
    node.name = "minikube"
    node.cpu = "2"
    node.memory = "4Gi"
    node.address = "192.168.49.2"
    node.taints = []
    node.labels = node.labels.merging([
      "minikube.k8s.io/name": "minikube", "minikube.k8s.io/primary": "true",
      "minikube.k8s.io/version": "v1.35.0",
    ])
    node.staticPods = node.staticPods.map { pod in
      pod.replacing("192.168.56.10", with: "192.168.49.2")
        .replacing("control-plane=", with: "minikube=").replacing(
          "--name=control-plane", with: "--name=minikube")
    }
    node.images? += ["gcr.io/k8s-minikube/storage-provisioner:v5"]
    setup.nodes = [node]
    setup.objects =
      KubeadmWorld.network.map { $0.replacing("192.168.56.10", with: "192.168.49.2") }
      + Addons.metrics(trustsAnyKubelet: true) + Addons.objects(storageProvisioner)
    return setup
  }

  private static let storageProvisioner = """
    apiVersion: v1
    kind: ServiceAccount
    metadata:
      name: storage-provisioner
      namespace: kube-system
      labels: {addonmanager.kubernetes.io/mode: Reconcile}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata:
      name: storage-provisioner
      labels: {addonmanager.kubernetes.io/mode: EnsureExists}
    roleRef:
      apiGroup: rbac.authorization.k8s.io
      kind: ClusterRole
      name: system:persistent-volume-provisioner
    subjects:
    - kind: ServiceAccount
      name: storage-provisioner
      namespace: kube-system
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: storage-provisioner
      namespace: kube-system
      labels:
        integration-test: storage-provisioner
        addonmanager.kubernetes.io/mode: Reconcile
    spec:
      serviceAccountName: storage-provisioner
      hostNetwork: true
      containers:
      - name: storage-provisioner
        image: gcr.io/k8s-minikube/storage-provisioner:v5
        command: [/storage-provisioner]
        imagePullPolicy: IfNotPresent
        volumeMounts:
        - {mountPath: /tmp, name: tmp}
      volumes:
      - name: tmp
        hostPath: {path: /tmp, type: Directory}
    ---
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: standard
      annotations: {storageclass.kubernetes.io/is-default-class: "true"}
      labels: {addonmanager.kubernetes.io/mode: EnsureExists}
    provisioner: k8s.io/minikube-hostpath

    """
}

extension Value {
  /// The same tree with a text replaced wherever it stands.
  func replacing(_ text: String, with other: String) -> Value {
    switch self {
    case .string(let own): return .string(own.replacing(text, with: other))
    case .array(let items): return .array(items.map { $0.replacing(text, with: other) })
    case .object(let fields):
      return .object(Fields(fields.map { ($0.key, $0.value.replacing(text, with: other)) }))
    default: return self
    }
  }
}
