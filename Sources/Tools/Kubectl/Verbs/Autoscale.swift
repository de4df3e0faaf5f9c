import Cluster
import Flags
import Tree

/// `kubectl autoscale`.
struct Autoscale: Verb {
  let path = ["autoscale"]
  let flags =
    FlagSpec.files + FlagSpec.writing
    + [
      FlagSpec("min", nil, .int, default: "-1"), FlagSpec("max", nil, .int, default: "-1"),
      FlagSpec("cpu-percent", nil, .int, default: "-1"), FlagSpec("name"), FlagSpec.saveConfig,
      FlagSpec.record,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.isSet("cpu-percent"), kubectl.release.has(.autoscaleTargets) {
      kubectl.warn(
        "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU)."
      )
    }
    if !flags.isSet("max") { throw .failure("error: required flag(s) \"max\" not set") }
    let dryRun = try kubectl.dryRun(flags)
    let maximum = flags.int("max")
    let minimum = flags.int("min")
    if maximum < 1 {
      throw kubectl.fail("--max=MAXPODS is required and must be at least 1, max: \(maximum)")
    }
    if maximum < minimum {
      throw kubectl.fail(
        "--max=MAXPODS must be larger or equal to --min=MINPODS, max: \(maximum), min: \(minimum)")
    }
    let metrics: [Value] = try self.metrics(flags, kubectl)
    // Objects from files are not fetched: the manifest is enough.
    let (targets, problems) =
      !flags.hasFiles
      ? try kubectl.fetched(flags.positional, flags)
      : (try kubectl.targets(flags.positional, flags), [])
    for target in targets {
      let scalable = [
        "deployments.apps", "replicasets.apps", "statefulsets.apps", "replicationcontrollers",
      ]
      guard scalable.contains(target.resource.groupResource) else {
        let resource = target.resource
        throw kubectl.fail(
          "cannot autoscale a \(resource.kindInGroup): could not find scale subresource for \(resource.group)/\(resource.version), Resource=\(resource.plural) in discovery information"
        )
      }
      var tree = autoscaler(target, flags, metrics, isV1: !kubectl.release.has(.autoscaleV2))
      if kubectl.isNamespaceSet {
        tree.set("metadata", "namespace", to: .string(kubectl.namespace))
      }
      tree = ChangeCause.recorded(tree, flags, self)
      if flags.bool("save-config") {
        tree = LastApplied.saved(kubectl.release.serialized(tree), kubectl.kindType(of: tree))
      }
      if dryRun != .client { tree = try create(tree, flags, &kubectl) }
      try kubectl.reportTyped(tree, dryRun == .client ? "created" : "autoscaled", flags)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// Newer releases retry a failure with `autoscaling/v1` only for `--cpu=N%`, and otherwise hide the server's error.
  private func create(_ tree: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession)
    throws(Halt) -> Value
  {
    let cpu: String = flags.string("cpu")
    let fitsV1: Bool = cpu.hasSuffix("%") && flags.string("memory").isEmpty
    if fitsV1 || !kubectl.release.has(.autoscaleFallbackError) {
      return try kubectl.create(tree, flags, failure: nil)
    }
    let kind: Int = try kubectl.kind(named: "horizontalpodautoscalers.autoscaling")
    let response: Response = try kubectl.request(
      kubectl.write(.create, kind, kubectl.namespace, "", tree, flags))
    if response.failure == nil { return response.tree ?? tree }
    throw kubectl.fail(
      "failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: "
        + (cpu.isEmpty ? "empty input" : "%!w(<nil>)"))
  }

  /// Builds the `autoscaling/v2` metrics from the flags.
  private func metrics(_ flags: ParsedFlags, _ kubectl: KubectlSession) throws(Halt) -> [Value] {
    let percent: Int = flags.int("cpu-percent")
    var cpu: String = flags.string("cpu")
    if percent > 0, !cpu.isEmpty {
      throw kubectl.fail("--cpu-percent and --cpu are mutually exclusive")
    }
    if percent > 0 || percent == 0 && !kubectl.release.has(.autoscaleV2) { cpu = "\(percent)%" }
    var metrics: [Value] = []
    for (name, text, unit) in [("cpu", cpu, "m"), ("memory", flags.string("memory"), "Mi")]
    where !text.isEmpty {
      let target: Value
      if text.hasSuffix("%") {
        guard let share = Int32(text.dropLast()), share >= 0 else {
          throw kubectl.fail("invalid percentage value: \(text.dropLast())")
        }
        target = ["type": "Utilization", "averageUtilization": .int(Int64(share))]
      } else {
        guard let amount = try? Quantity(parsing: Double(text) == nil ? text : text + unit) else {
          throw kubectl.fail("invalid resource \(name) value: \(text)")
        }
        target = ["type": "AverageValue", "averageValue": amount.tree]
      }
      metrics.append(["type": "Resource", "resource": ["name": .string(name), "target": target]])
    }
    return metrics
  }

  private func autoscaler(_ target: Target, _ flags: ParsedFlags, _ metrics: [Value], isV1: Bool)
    -> Value
  {
    let name = flags.string("name")
    var tree = Value.object(
      isV1 ? "autoscaling/v1" : "autoscaling/v2", "HorizontalPodAutoscaler",
      name.isEmpty ? target.name : name)
    var spec: Value = [
      "maxReplicas": .int(Int64(flags.int("max"))),
      "scaleTargetRef": [
        "apiVersion": .string(target.resource.apiVersion), "kind": .string(target.resource.kind),
        "name": .string(target.name),
      ],
    ]
    if flags.int("min") > 0 { spec["minReplicas"] = .int(Int64(flags.int("min"))) }
    let percent = Int64(flags.int("cpu-percent"))
    if percent >= 0, isV1 { spec["targetCPUUtilizationPercentage"] = .int(percent) }
    if !isV1, !metrics.isEmpty { spec["metrics"] = .array(metrics) }
    tree["spec"] = spec
    tree["status"] =
      isV1
      ? ["currentReplicas": 0, "desiredReplicas": 0]
      : ["currentMetrics": .null, "desiredReplicas": 0]
    return tree
  }
}
