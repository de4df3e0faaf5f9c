import Charts
import Tree

/// One revision of a release. Its JSON is Helm's release record.
struct HelmRelease: Sendable {
  static let secretPrefix: String = "sh.helm.release.v1."
  static let systemLabels: [String] = [
    "name", "owner", "status", "version", "createdAt", "modifiedAt",
  ]
  /// The order of the keys in Helm's structs.
  static let keyOrder: [String: [String]] = [
    "": ["name", "info", "chart", "config", "manifest", "hooks", "version", "namespace"],
    "info": ["first_deployed", "last_deployed", "deleted", "description", "status", "notes"],
    "chart": ["metadata", "lock", "templates", "values", "schema", "files"],
    "metadata": [
      "name", "home", "sources", "version", "description", "keywords", "maintainers", "icon",
      "apiVersion", "condition", "tags", "appVersion", "deprecated", "annotations", "kubeVersion",
    ],
    "templates": ["name"], "files": ["name"],
    "hooks": ["name", "kind", "path", "manifest", "events", "last_run", "weight"],
    "last_run": ["started_at", "completed_at"],
  ]

  var name: String
  var namespace: String
  var revision: Int = 1
  var status: String = "unknown"
  var description: String = ""
  var firstDeployed: Timestamp?
  var lastDeployed: Timestamp?
  var deleted: Timestamp?
  var notes: String = ""
  /// The chart's metadata, default values and files.
  var chart: Value = .emptyObject
  /// The values that the user supplied.
  var config = Fields()
  var manifest: String = ""
  var hooks: [ReleaseHook] = []
  var usesServerSideApply: Bool = true
  /// The labels of its Secret.
  var labels = Fields()
  /// The inputs of its rendering, for `why`. They are not stored in the release record.
  var run: ChartRun?

  /// True for `pending-install`, `pending-upgrade` and `pending-rollback`.
  var isPending: Bool { status.hasPrefix("pending") }
  var secretName: String { "\(Self.secretPrefix)\(name).v\(revision)" }
  var chartName: String { chart.string(at: "metadata", "name") }
  var chartVersion: String { chart.string(at: "metadata", "version") }
  var appVersion: String { chart.string(at: "metadata", "appVersion") }
  var customLabels: Fields {
    Fields(labels.filter { !Self.systemLabels.contains($0.key) }.map { ($0.key, $0.value) })
  }
  var computedValues: Fields {
    ChartValues.coalesced(config, over: chart["values"]?.object ?? Fields())
  }

  mutating func set(_ status: String, _ description: String) {
    self.status = status
    self.description = description
  }

  var tree: Value {
    let info: Value = .omittingEmpty([
      "first_deployed": .time(firstDeployed), "last_deployed": .time(lastDeployed),
      "deleted": .time(deleted), "description": .string(description), "status": .string(status),
      "notes": .string(notes),
    ])
    return .omittingEmpty([
      "name": .string(name), "info": info, "chart": chart, "config": .object(config),
      "manifest": .string(manifest), "hooks": .array(hooks.map(\.tree)),
      "version": .int(Int64(revision)), "namespace": .string(namespace),
      "apply_method": usesServerSideApply ? "ssa" : "csa",
    ])
  }
}

extension HelmRelease {
  init(_ tree: Value) {
    self.init(name: tree.string(at: "name"), namespace: tree.string(at: "namespace"))
    revision = Int(Int32(clamping: tree.int(at: "version")))
    set(tree.string(at: "info", "status"), tree.string(at: "info", "description"))
    firstDeployed = try? Timestamp(parsing: tree.string(at: "info", "first_deployed"))
    lastDeployed = try? Timestamp(parsing: tree.string(at: "info", "last_deployed"))
    deleted = try? Timestamp(parsing: tree.string(at: "info", "deleted"))
    notes = tree.string(at: "info", "notes")
    chart = tree["chart"]?.withFloats ?? .emptyObject
    config = tree["config"]?.withFloats.object ?? Fields()
    manifest = tree.string(at: "manifest")
    hooks = (tree["hooks"]?.array ?? []).map { ReleaseHook(tree: $0) }
    usesServerSideApply = tree.string(at: "apply_method") == "ssa"
  }
}

/// A hook and its last run, as the release record holds them.
struct ReleaseHook: Sendable {
  var tree: Value

  var name: String { tree.string(at: "name") }
  var path: String { tree.string(at: "path") }
  var manifest: String { tree.string(at: "manifest") }
  var weight: Int64 { tree.int(at: "weight") }
  /// As `helm get hooks` prints it.
  var document: String { "---\n# Source: \(path)\n\(manifest)\n" }

  func runs(on event: String) -> Bool { tree["events"]?.array?.contains(.string(event)) == true }

  func isDeleted(on policy: String) -> Bool {
    tree.string(at: "kind") != "CustomResourceDefinition"
      && (tree["delete_policies"]?.array ?? ["before-hook-creation"]).contains(.string(policy))
  }
}

extension ReleaseHook {
  init(_ hook: RenderedHook) {
    tree = .omittingEmpty([
      "name": .string(hook.manifest.name), "kind": .string(hook.manifest.kind),
      "path": .string(hook.manifest.source), "manifest": .string(hook.manifest.text),
      "events": .array(hook.events.map(Value.string)), "last_run": ["phase": ""],
      "weight": .int(Int64(hook.weight)),
      "delete_policies": .array(hook.deletePolicies.map(Value.string)),
    ])
  }
}
