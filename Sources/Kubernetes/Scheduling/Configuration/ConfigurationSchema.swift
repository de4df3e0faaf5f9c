import Tree

/// Strict decoding of a KubeSchedulerConfiguration (k8s.io/kube-scheduler/config/v1).
enum ConfigurationSchema {
  private typealias Problem = SchedulerConfiguration.Problem

  private static let kind: String = "KubeSchedulerConfiguration"

  /// The fields of each Go struct as `name:type`. A field without a type is a string; `any` is not
  /// checked.
  private static let structs: [String: String] = [
    kind: """
    apiVersion kind parallelism:int32 leaderElection:LeaderElectionConfiguration \
    clientConnection:ClientConnectionConfiguration enableProfiling:bool \
    enableContentionProfiling:bool percentageOfNodesToScore:int32 podInitialBackoffSeconds:int64 \
    podMaxBackoffSeconds:int64 profiles:[]KubeSchedulerProfile extenders:any \
    delayCacheUntilActive:bool
    """,
    "LeaderElectionConfiguration":
      "leaderElect:bool leaseDuration renewDeadline retryPeriod resourceLock resourceName resourceNamespace",
    "ClientConnectionConfiguration":
      "kubeconfig acceptContentTypes contentType qps:any burst:int32",
    "KubeSchedulerProfile":
      "schedulerName percentageOfNodesToScore:int32 plugins:Plugins pluginConfig:[]PluginConfig",
    "Plugins": (SchedulingProfile.extensionPoints + ["multiPoint"]).map { $0 + ":PluginSet" }
      .joined(separator: " "),
    "PluginSet": "enabled:[]Plugin disabled:[]Plugin", "Plugin": "name weight:int32",
    "PluginConfig": "name args:any",
    "NodeResourcesFitArgs":
      "apiVersion kind ignoredResources:any ignoredResourceGroups:any scoringStrategy:ScoringStrategy",
    "ScoringStrategy":
      "type resources:[]ResourceSpec requestedToCapacityRatio:RequestedToCapacityRatioParam",
    "ResourceSpec": "name weight:int64",
    "RequestedToCapacityRatioParam": "shape:[]UtilizationShapePoint",
    "UtilizationShapePoint": "utilization:int32 score:int32",
  ]

  static func check(_ tree: Value, text: String) throws(SchedulerConfiguration.Problem) {
    guard let declaredKind = tree["kind"]?.string else {
      throw Problem("Object 'Kind' is missing in '\(text)'")
    }
    guard let version = tree["apiVersion"]?.string else {
      throw Problem("Object 'apiVersion' is missing in '\(text)'")
    }
    guard declaredKind == kind, version == "kubescheduler.config.k8s.io/v1" else {
      throw Problem(
        "no kind \(goQuoted(declaredKind)) is registered for version \(goQuoted(version)) in scheme \"pkg/scheduler/apis/config/scheme/scheme.go:30\""
      )
    }
    var unknown = try unknownFields(in: tree, kind, path: "")
    for (index, profile) in (tree["profiles"]?.array ?? []).enumerated() {
      for (entryIndex, entry) in (profile["pluginConfig"]?.array ?? []).enumerated()
      where entry["name"]?.string == NodeResourcesFit.name {
        let found = try unknownFields(in: entry["args"] ?? .null, "NodeResourcesFitArgs", path: "")
        if found.isEmpty { continue }
        unknown.append(
          "decoding .profiles[\(index)].pluginConfig[\(entryIndex)]: strict decoding error: decoding args for plugin NodeResourcesFit: strict decoding error: "
            + found.joined(separator: ", "))
      }
    }
    if !unknown.isEmpty {
      throw Problem("strict decoding error: " + unknown.joined(separator: ", "))
    }
  }

  /// A message for each unknown field. Throws for a value of the wrong type.
  private static func unknownFields(in value: Value, _ type: String, path: String)
    throws(Problem) -> [String]
  {
    var unknown: [String] = []
    switch (value, type) {
    case (.null, _), (_, "any"), (.string, "string"), (.bool, "bool"), (.int, "int32"),
      (.int, "int64"):
      break
    case (.array(let items), _) where type.hasPrefix("[]"):
      for (index, item) in items.enumerated() {
        unknown += try unknownFields(in: item, String(type.dropFirst(2)), path: "\(path)[\(index)]")
      }
    case (.object(let fields), _) where structs[type] != nil:
      let known = (structs[type] ?? "").split(separator: " ").map { $0.split(separator: ":") }
      for (key, member) in fields {
        let path = path.isEmpty ? key : path + "." + key
        guard let field = known.first(where: { $0[0] == key }) else {
          unknown.append("unknown field \(goQuoted(path))")
          continue
        }
        let type = field.count > 1 ? String(field[1]) : "string"
        unknown += try unknownFields(in: member, type, path: path)
      }
    default:
      let found =
        switch value {
        case .object: "object"
        case .array: "array"
        case .string: "string"
        case .bool: "bool"
        default: "number"
        }
      throw Problem("json: cannot unmarshal \(found) into Go struct field \(path) of type \(type)")
    }
    return unknown
  }
}
