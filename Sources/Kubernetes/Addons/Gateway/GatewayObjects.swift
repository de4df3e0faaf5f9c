import Resources
import Tree

/// The ServiceAccount, Service and Deployment that NGINX Gateway Fabric creates for a Gateway, all
/// named `NAME-nginx` (`internal/controller/provisioner`). The objects that only its agent needs
/// are omitted.
struct GatewayObjects: Sendable {
  let gateway: CustomObject
  /// The controller's release name, such as `nginx-gateway`.
  let instance: String
  /// `spec.kubernetes` of the NginxProxy that the class names.
  let settings: Value
  /// The controller's own version.
  let version: String

  static func name(of gateway: String) -> String { gateway + "-nginx" }
  var key: ObjectKey { ObjectKey(gateway.namespace, Self.name(of: gateway.name)) }

  private var labels: Value {
    [
      "app.kubernetes.io/instance": .string(instance),
      "app.kubernetes.io/managed-by": .string(instance + "-nginx"),
      "app.kubernetes.io/name": .string(key.name),
      "gateway.networking.k8s.io/gateway-name": .string(gateway.name),
    ]
  }

  private var metadata: Value {
    var labels = labels
    let extra = gateway.content[path: ["spec", "infrastructure"]]
    for (name, value) in extra?["labels"]?.object ?? Fields() { labels[name] = value }
    var metadata: Value = [
      "name": .string(key.name), "namespace": .string(key.namespace), "labels": labels,
      "ownerReferences": .array([gateway.controllerReference.tree]),
    ]
    if let annotations = extra?["annotations"] { metadata["annotations"] = annotations }
    return metadata
  }

  /// The listeners' ports, sorted and without duplicates.
  private var ports: [Int64] {
    (gateway.content[path: ["spec", "listeners"]]?.array ?? []).compactMap { $0["port"]?.int }
      .reduce(into: []) { all, port in if !all.contains(port) { all.append(port) } }.sorted()
  }

  var account: Value { ["apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata] }

  var service: Value {
    let serviceSettings = settings["service"]
    let type = serviceSettings?["type"]?.string ?? "LoadBalancer"
    var spec: Value = [
      "type": .string(type), "selector": labels,
      "ports": .array(
        ports.map { port in
          var tree: Value = [
            "name": .string("port-\(port)"), "port": .int(port), "protocol": "TCP",
            "targetPort": .int(port),
          ]
          let node = serviceSettings?["nodePorts"]?.array?.first { $0["listenerPort"]?.int == port }
          if type != "ClusterIP", let number = node?["port"] { tree["nodePort"] = number }
          return tree
        }),
    ]
    if type != "ClusterIP" {
      spec["externalTrafficPolicy"] = serviceSettings?["externalTrafficPolicy"] ?? "Local"
    }
    return ["apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec]
  }

  var deployment: Value {
    let image = settings["deployment"]?["container"]?["image"]
    let repository = image?["repository"]?.string ?? "ghcr.io/nginx/nginx-gateway-fabric/nginx"
    let container: Value = [
      "name": "nginx", "image": .string("\(repository):\(image?["tag"]?.string ?? version)"),
      "imagePullPolicy": image?["pullPolicy"] ?? "IfNotPresent",
      "ports": .array(
        ports.map { ["name": .string("port-\($0)"), "containerPort": .int($0)] }),
      "readinessProbe": ["httpGet": ["path": "/readyz", "port": 8081], "initialDelaySeconds": 3],
    ]
    return [
      "apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
      "spec": [
        "replicas": settings["deployment"]?["replicas"] ?? 1, "selector": ["matchLabels": labels],
        "template": [
          "metadata": ["labels": metadata["labels"] ?? labels],
          "spec": ["serviceAccountName": .string(key.name), "containers": .array([container])],
        ],
      ],
    ]
  }
}
