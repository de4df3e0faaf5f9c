import Cluster
import Console
import Manifest
import Resources
import Tree

extension FuzzKind {
  /// Objects with an extreme value in one field: applied, shown, changed and deleted.
  static func manifests(seed: UInt64) -> FuzzKind {
    let base = Console(.standard)
    let cases = FieldCase.all()
    let texts = ManifestSamples.all.map { $0.yaml() }
    return FuzzKind(
      "manifests", extremes: cases.count, seed: seed, extreme: { cases[$0].text },
      random: { $0.next() }, seeds: texts,
      attempt: { text in
        var console = base
        for line in [
          "kubectl apply -f m.yaml", "kubectl get -f m.yaml -o wide", "kubectl describe -f m.yaml",
          "kubectl rollout restart -f m.yaml", "sleep 100", "kubectl get all,events -A",
          "kubectl delete -f m.yaml --wait=false", "kubectl get pods",
        ] {
          _ = console.run(line) { path in
            path == "m.yaml" ? (text, "") : (nil, "no such file or directory")
          }
        }
        return nil
      })
  }
}

/// One field of one object with one value.
private struct FieldCase {
  let sample: Value
  let path: [String]
  let value: Value

  var text: String {
    var tree = sample
    tree = Self.replacing(path[...], in: tree, with: value)
    return tree.yaml()
  }

  /// Numbers in every numeric field of every sample first, the largest before the others.
  static func all() -> [FieldCase] {
    var found: [(rank: Int, item: FieldCase)] = []
    for sample in ManifestSamples.all {
      guard let type = Catalog.builtIn.first(where: { $0.resource.kind == sample["kind"]?.string })
      else { continue }
      for (path, shape) in leaves(of: type.structure, [], depth: 0) {
        for (rank, value) in values(shape).enumerated() {
          found.append((rank, FieldCase(sample: sample, path: path, value: value)))
        }
      }
    }
    // By rank, and otherwise as they come.
    return (0..<(found.map(\.rank).max() ?? 0) + 1).flatMap { rank in
      found.filter { $0.rank == rank }.map(\.item)
    }
  }

  private static func leaves(
    of structure: Structure, _ path: [String], depth: Int
  ) -> [(path: [String], shape: Shape)] {
    guard depth < 7 else { return [] }
    return structure.fields.flatMap { field -> [(path: [String], shape: Shape)] in
      var path = path + [field.name]
      var shape = field.shape
      var outer: [(path: [String], shape: Shape)] = []
      while true {
        switch shape {
        case .list(let inner):
          outer.append((path, shape))
          path.append("0")
          shape = inner
          continue
        case .map(let inner):
          path.append("a")
          shape = inner
          continue
        case .structure(let make):
          return outer + leaves(of: make(), path, depth: depth + 1)
        default: return outer + [(path, shape)]
        }
      }
    }
  }

  private static func values(_ shape: Shape) -> [Value] {
    switch shape {
    case .int32: [2_147_483_647, 0, -1, -2_147_483_648, 2_147_483_648]
    case .int64: [.int(.max), 0, -1, .int(.min), .decimal("9223372036854775808")]
    case .intOrString: [2_147_483_647, "2147483647%", "100%", 0, "-1%", .int(.max), "%"]
    case .quantity: ["9223372036854775807", "1e1000", "-1", "0", "999999999999999999E", "1n"]
    case .time, .microTime: ["9999-12-31T23:59:59Z", "0001-01-01T00:00:00Z", ""]
    case .string:
      [.string(String(repeating: "x", count: 300)), "\u{1B}[2J\n", "", "9223372036854775807"]
    case .bool: [true, "x"]
    case .list: [[], [.null]]
    case .any, .bytes: [.string("\u{0}"), [[]]]
    case .map, .structure: [.null]
    }
  }

  /// Sets a value below objects and lists, making what is missing.
  private static func replacing(_ path: ArraySlice<String>, in tree: Value, with value: Value)
    -> Value
  {
    guard let step = path.first else { return value }
    if step == "0" {
      var items = tree.array ?? []
      let inner = replacing(path.dropFirst(), in: items.first ?? .null, with: value)
      if items.isEmpty { items = [inner] } else { items[0] = inner }
      return .array(items)
    }
    var members = tree.object ?? Fields()
    members[step] = replacing(path.dropFirst(), in: members[step] ?? .null, with: value)
    return .object(members)
  }
}

/// An object of each kind that a controller or the kubelet works on.
private enum ManifestSamples {
  static let all: [Value] = [
    workload("Deployment", "apps/v1", ["replicas": 2]),
    workload(
      "StatefulSet", "apps/v1", ["replicas": 2, "serviceName": "s", "ordinals": ["start": 1]]),
    workload("DaemonSet", "apps/v1", [:]),
    workload("ReplicaSet", "apps/v1", ["replicas": 2]),
    job, cronJob,
    object("Pod", "v1", pod(["app": "a"])["spec"] ?? .null),
    object("Service", "v1", ["selector": ["app": "a"], "ports": [["port": 80]]]),
    object("PodDisruptionBudget", "policy/v1", ["selector": selector, "minAvailable": 1]),
    object(
      "HorizontalPodAutoscaler", "autoscaling/v2",
      [
        "maxReplicas": 3,
        "scaleTargetRef": ["apiVersion": "apps/v1", "kind": "Deployment", "name": "a"],
      ]),
    object("ResourceQuota", "v1", ["hard": ["pods": "5"]]),
    object("LimitRange", "v1", ["limits": [["type": "Container", "max": ["cpu": "1"]]]]),
    object("Node", "v1", [:]),
    object(
      "PersistentVolumeClaim", "v1",
      ["accessModes": ["ReadWriteOnce"], "resources": ["requests": ["storage": "1Gi"]]]),
  ]

  private static let selector: Value = ["matchLabels": ["app": "a"]]

  private static func object(_ kind: String, _ version: String, _ spec: Value) -> Value {
    [
      "apiVersion": .string(version), "kind": .string(kind), "metadata": ["name": "a"],
      "spec": spec,
    ]
  }

  private static func pod(_ labels: Value, policy: Value = "Always") -> Value {
    [
      "metadata": ["labels": labels],
      "spec": ["containers": [["name": "c", "image": "nginx:1.25"]], "restartPolicy": policy],
    ]
  }

  private static func workload(_ kind: String, _ version: String, _ spec: Value) -> Value {
    var spec = spec
    spec["selector"] = selector
    spec["template"] = pod(["app": "a"])
    return object(kind, version, spec)
  }

  private static let job = object(
    "Job", "batch/v1", ["template": pod(["app": "a"], policy: "Never"), "completions": 2])
  private static let cronJob = object(
    "CronJob", "batch/v1",
    [
      "schedule": "* * * * *",
      "jobTemplate": ["spec": ["template": pod(["app": "a"], policy: "Never")]],
    ])
}
