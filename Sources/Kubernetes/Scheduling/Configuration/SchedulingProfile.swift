import Messages
import Tree

/// One entry of `profiles`: the plugins that schedule the pods with its `schedulerName`.
///
/// After `expandMultiPointPlugins` in pkg/scheduler/framework/runtime/framework.go, v1.32.
struct SchedulingProfile: Hashable, Sendable {
  let name: String
  private(set) var filters: [String] = []
  /// The weight of each enabled score plugin, by name.
  private(set) var weights: [String: Int64] = [:]
  private(set) var preempts: Bool = true
  /// Nil for the default, LeastAllocated on CPU and memory.
  private(set) var strategy: ScoringStrategy?
  /// `percentageOfNodesToScore`; 0 selects the adaptive default.
  let percentage: Int
  /// The valid settings that are not simulated.
  private(set) var ignored: [String] = []

  static let extensionPoints: [String] = [
    "preFilter", "filter", "postFilter", "reserve", "preScore", "score", "preBind", "bind",
    "postBind", "permit", "preEnqueue", "queueSort",
  ]

  /// The default plugins, with their extension points and score weights.
  private static let plugins: [(name: String, points: [String], weight: Int64)] = {
    let filter = ["preFilter", "filter"]
    let score = ["preScore", "score"]
    return [
      (SchedulingGates.name, ["preEnqueue"], 1), ("PrioritySort", ["queueSort"], 1),
      ("NodeUnschedulable", ["filter"], 1), ("NodeName", ["filter"], 1),
      (TaintToleration.name, ["filter"] + score, TaintToleration.weight),
      (NodeAffinity.name, filter + score, NodeAffinity.weight), (NodePorts.name, filter, 1),
      (NodeResourcesFit.name, filter + score, NodeResourcesFit.weight),
      (VolumeRestrictions.name, filter, 1), (NodeVolumeLimits.name, filter, 1),
      (VolumeBinding.name, filter + score + ["reserve", "preBind"], 1),
      (VolumeZone.name, filter, 1),
      (PodTopologySpread.name, filter + score, PodTopologySpread.weight),
      (InterPodAffinity.name, filter + score, InterPodAffinity.weight),
      (Preemption.name, ["postFilter", "preEnqueue"], 1),
      (BalancedAllocation.name, score, BalancedAllocation.weight),
      (ImageLocality.name, ["score"], ImageLocality.weight), ("DefaultBinder", ["bind"], 1),
    ]
  }()

  init(_ name: String, _ tree: Value, percentage: Int64) throws(SchedulerConfiguration.Problem) {
    self.name = name
    self.percentage = Int(tree["percentageOfNodesToScore"]?.int ?? percentage)
    var enabled: [String: [String: Int64]] = [:]
    for point in Self.extensionPoints {
      enabled[point] = try Self.enabled(at: point, tree["plugins"])
    }
    let profile = "for profile with scheduler name \(goQuoted(name))"
    if enabled["queueSort"]?.isEmpty == true {
      throw .init("only one queue sort plugin required \(profile), but got 0")
    }
    if enabled["bind"]?.isEmpty == true {
      throw .init("at least one bind plugin is needed \(profile)")
    }
    filters = Self.plugins.map(\.name).filter { enabled["filter"]?[$0] != nil }
    weights = enabled["score"] ?? [:]
    preempts = enabled["postFilter"]?.isEmpty == false
    for plugin in Self.plugins {
      let missing = plugin.points.filter { enabled[$0]?[plugin.name] == nil }
      // Disabling a filter, a score or preemption is simulated. Disabling another extension point
      // is not, unless that only skips the preparation for a disabled one.
      let unsupported = missing.first { point in
        switch point {
        case "filter", "score", "postFilter": false
        case "preFilter": !missing.contains("filter") || plugin.name.contains("Volume")
        case "preScore": !missing.contains("score")
        default: plugin.name != Preemption.name
        }
      }
      if let unsupported { ignored.append("plugins.\(unsupported).disabled: \(plugin.name)") }
    }
    for entry in tree["pluginConfig"]?.array ?? [] { try read(arguments: entry) }
  }

  /// The plugins at an extension point, with their weights. Settings for the point override those
  /// for `multiPoint`.
  private static func enabled(at point: String, _ settings: Value?)
    throws(SchedulerConfiguration.Problem) -> [String: Int64]
  {
    let type = point.prefix(1).uppercased() + point.dropFirst() + "Plugin"
    var found: [String: Int64] = [:]
    for plugin in plugins where plugin.points.contains(point) { found[plugin.name] = plugin.weight }
    for section in ["multiPoint", point] {
      for entry in settings?[section]?["disabled"]?.array ?? [] {
        let name = entry["name"]?.string ?? ""
        if name == "*" { found = [:] } else { found[name] = nil }
      }
      for entry in settings?[section]?["enabled"]?.array ?? [] {
        let name = entry["name"]?.string ?? ""
        guard let plugin = plugins.first(where: { $0.name == name }) else {
          throw .init("\(type) \(goQuoted(name)) does not exist")
        }
        if plugin.points.contains(point) {
          // The bound keeps sums of scores within 32 bits.
          let limit = Limit(1_000_000, "for a weight", "（权重）")
          let weight: Int64 = entry["weight"]?.int ?? 0
          guard weight.magnitude <= limit.count else { throw .init(limit.text.english) }
          found[name] = weight == 0 ? 1 : weight
        } else if section == point {
          throw .init("plugin \(goQuoted(name)) does not extend \(type) plugin")
        }
      }
    }
    return found
  }

  private mutating func read(arguments entry: Value) throws(SchedulerConfiguration.Problem) {
    let plugin = entry["name"]?.string ?? ""
    for (key, value) in entry["args"]?.object ?? Fields()
    where key != "kind" && key != "apiVersion" && !value.isNull {
      guard plugin == NodeResourcesFit.name, key == "scoringStrategy" else {
        ignored.append("pluginConfig: \(plugin).\(key)")
        continue
      }
      do throws(SchedulerConfiguration.Problem) {
        strategy = try Self.strategy(value)
      } catch {
        throw .init("initializing plugin \(goQuoted(plugin)): " + error.message)
      }
    }
  }

  /// After `ValidateNodeResourcesFitArgs`.
  private static func strategy(_ tree: Value) throws(SchedulerConfiguration.Problem)
    -> ScoringStrategy
  {
    var resources: [ScoringStrategy.Resource] = []
    for (index, entry) in (tree["resources"]?.array ?? []).enumerated() {
      let name = entry["name"]?.string ?? ""
      let weight = entry["weight"]?.int ?? 0
      guard (0...100).contains(weight) else {
        throw .init(
          "resources[\(index)].weight: Invalid value: \(weight): resource weight of \(name) not in valid range (0, 100]"
        )
      }
      resources.append(.init(name: name, weight: max(weight, 1)))
    }
    if resources.isEmpty { resources = ["cpu", "memory"].map { .init(name: $0, weight: 1) } }
    switch tree["type"]?.string ?? "" {
    case "LeastAllocated": return ScoringStrategy(kind: .leastAllocated, resources: resources)
    case "MostAllocated": return ScoringStrategy(kind: .mostAllocated, resources: resources)
    case "RequestedToCapacityRatio":
      let points = try shape(tree["requestedToCapacityRatio"]?["shape"]?.array ?? [])
      return ScoringStrategy(kind: .ratio(points), resources: resources)
    case let other:
      throw .init(
        "scoringStrategy.type: Unsupported value: \(goQuoted(other)): supported values: \"LeastAllocated\", \"MostAllocated\", \"RequestedToCapacityRatio\""
      )
    }
  }

  private static func shape(_ entries: [Value]) throws(SchedulerConfiguration.Problem)
    -> [ScoringStrategy.Point]
  {
    if entries.isEmpty {
      throw .init("shape: Required value: at least one point must be specified")
    }
    var points: [ScoringStrategy.Point] = []
    for (index, entry) in entries.enumerated() {
      let utilization = entry["utilization"]?.int ?? 0
      let score = entry["score"]?.int ?? 0
      for (key, value, limit) in [("utilization", utilization, 100), ("score", score, 10)]
      where value < 0 || value > limit {
        throw .init(
          "shape[\(index)].\(key): Invalid value: \(value): not in valid range [0, \(limit)]")
      }
      if let last = points.last, last.utilization >= utilization {
        throw .init(
          "shape[\(index)].utilization: Invalid value: \(utilization): utilization values must be sorted in increasing order"
        )
      }
      points.append(.init(utilization: utilization, score: score * 10))
    }
    return points
  }
}

// A pod without a profile is scheduled with the default plugins.
extension PodDemand.Content {
  func runsFilter(_ plugin: String) -> Bool { profile?.filters.contains(plugin) ?? true }

  /// The weight of a score plugin; 0 if it is disabled.
  func weight(of plugin: String, default defaultWeight: Int64) -> Int64 {
    profile == nil ? defaultWeight : profile?.weights[plugin] ?? 0
  }
}
