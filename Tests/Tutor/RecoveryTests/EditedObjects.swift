import Cluster
import Resources

/// The objects that a simulation edits and deletes. They cover what each controller maintains.
struct EditedObjects {
  /// Each object as `KIND/NAME`, with the command that creates it or restores its manifest.
  private(set) var all: [(name: String, line: String)] = []

  static let operatorURL = "https://charts.kubestep.example/website-operator.yaml"

  init(for world: World) {
    addStorage(storageClass: world.all(StorageClass.self).first?.name ?? "local")
    addWorkloads(node: world.kubelets.names.last ?? "")
    addServices(type: world.hasCloud ? "LoadBalancer" : "ClusterIP")
    addPolicies()
    add("kubestep.example/v1", "Website", "site", "spec: {replicas: 1, message: hi}")
    if world.all(CustomResourceDefinition.self).contains(where: { $0.name.hasPrefix("gateways.") })
    {
      addGateway()
    }
  }

  private mutating func add(
    _ version: String, _ kind: String, _ name: String, metadata: String = "", _ fields: String = ""
  ) {
    let line = Workloads.apply(version, kind, name + ", labels: {edited: x}" + metadata, fields)
    all.append(("\(kind.lowercased())/\(name)", line))
  }

  private mutating func addStorage(storageClass: String) {
    let modes = "accessModes: [ReadWriteOnce]"
    let request = "\(modes), resources: {requests: {storage: 1Gi}}"
    for (name, policy) in [("kept", "Retain"), ("scratch", "Delete")] {
      add(
        "v1", "PersistentVolume", name,
        """
        spec: {storageClassName: manual, \(modes), capacity: {storage: 1Gi}, hostPath: {path: /tmp/\(name)},
        persistentVolumeReclaimPolicy: \(policy)}
        """)
    }
    for name in ["first", "second", "third"] {
      add("v1", "PersistentVolumeClaim", name, "spec: {storageClassName: manual, \(request)}")
    }
    add(
      "apps/v1", "StatefulSet", "set",
      """
      spec: {\(Self.template("set", container: "volumeMounts: [{name: data, mountPath: /data}], ")),
      volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: \(storageClass), \(request)}}]}
      """)
    add(
      "v1", "Pod", "user",
      """
      spec: {containers: [{name: main, image: "nginx:1.27"}], volumes: [{name: a, persistentVolumeClaim: {claimName: first}},
      {name: b, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: \(storageClass), \(request)}}}}]}
      """)
  }

  private static func template(_ name: String, pod: String = "", container: String = "") -> String {
    """
    selector: {matchLabels: {part: \(name)}}, template: {metadata: {labels: {part: \(name)}},
    spec: {\(pod)containers: [{\(container)name: main, image: "nginx:1.27"}]}}
    """
  }

  private mutating func addWorkloads(node: String) {
    add("apps/v1", "Deployment", "app", "spec: {replicas: 2, \(Self.template("app"))}")
    let placement = "nodeSelector: {kubernetes.io/hostname: \(node)}, "
    add("apps/v1", "DaemonSet", "daemon", "spec: {\(Self.template("daemon", pod: placement))}")
    add(
      "v1", "ReplicationController", "old",
      #"spec: {template: {metadata: {labels: {part: old}}, spec: {containers: [{name: main, image: "nginx:1.27"}]}}}"#
    )
    add(
      "v1", "Pod", "apart",
      """
      spec: {\(placement)containers: [{name: main, image: "nginx:1.27"}], affinity: {podAntiAffinity:
      {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/os, labelSelector: {matchLabels: {part: daemon}}}]}}}
      """)
    let job = """
      spec: {template: {metadata: {labels: {part: job}}, spec: {restartPolicy: Never,
      containers: [{name: main, image: "nginx:1.27"}]}}}
      """
    add("batch/v1", "Job", "job", job)
    add("batch/v1", "CronJob", "yearly", #"spec: {schedule: "0 0 29 2 *", jobTemplate: {\#(job)}}"#)
  }

  private mutating func addServices(type: String) {
    add("v1", "Service", "app", "spec: {type: \(type), selector: {part: app}, ports: [{port: 80}]}")
    add("v1", "Service", "manual", "spec: {ports: [{port: 80}]}")
    add(
      "v1", "Endpoints", "manual", "subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 80}]}]")
    add(
      "networking.k8s.io/v1", "Ingress", "app",
      "spec: {ingressClassName: nginx, defaultBackend: {service: {name: app, port: {number: 80}}}}")
  }

  private mutating func addPolicies() {
    add(
      "v1", "ResourceQuota", "counts",
      "spec: {hard: {pods: 50, services: 20, count/websites.kubestep.example: 5}}")
    add(
      "policy/v1", "PodDisruptionBudget", "app",
      "spec: {maxUnavailable: 1, selector: {matchLabels: {part: app}}}")
    add("v1", "ServiceAccount", "robot")
    add(
      "v1", "Secret", "robot",
      metadata: ", annotations: {kubernetes.io/service-account.name: robot}",
      "type: kubernetes.io/service-account-token")
    let rbac = "rbac.authorization.k8s.io/v1"
    add(
      rbac, "ClusterRole", "part", #"rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]"#)
    add(
      rbac, "ClusterRole", "whole",
      "aggregationRule: {clusterRoleSelectors: [{matchLabels: {edited: x}}]}")
  }

  private mutating func addGateway() {
    let version = "gateway.networking.k8s.io/v1"
    add(
      version, "Gateway", "edge",
      "spec: {gatewayClassName: nginx, listeners: [{name: http, port: 80, protocol: HTTP}]}")
    add(
      version, "HTTPRoute", "app",
      "spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: app, port: 80}]}]}")
  }
}
