import Messages
import Simulation
import Tree

/// Classifies API requests and assigns them a priority level, for API Priority and Fairness.
public struct FlowSchema: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "flowcontrol.apiserver.k8s.io", "v1", "FlowSchema", plural: "flowschemas", namespaced: false,
    status: true)
  public static let schema = Schema<FlowSchema>(
    "FlowSchema",
    Text(
      "Classifies API requests into flows and assigns them a priority level, for API Priority and Fairness.",
      "用于 API 优先级和公平性（APF），把 API 请求划分为流并指定优先级。")
  ) {
    $0.field("spec", \.spec, as: .known("FlowSchemaSpec"))
    $0.field("status", \.status, as: .known("FlowSchemaStatus"))
  }
  public static let columns: [Column<FlowSchema>] = [
    .name,
    Column("PriorityLevel") { flow, _ in
      flow.spec["priorityLevelConfiguration"]?["name"]?.string ?? ""
    },
    Column("MatchingPrecedence") { flow, _ in String(flow.spec["matchingPrecedence"]?.int ?? 0) },
    Column("DistinguisherMethod") { flow, _ in
      flow.spec["distinguisherMethod"]?["type"]?.string ?? "<none>"
    },
    .age,
    Column("MissingPL") { flow, _ in
      flow.status["conditions"]?.array?.first { $0["type"]?.string == "Dangling" }?["status"]?
        .string
        ?? "?"
    },
  ]
  public func specDiffers(from old: Self) -> Bool { spec != old.spec }
}

/// A priority level's share of the API server's concurrency.
public struct PriorityLevelConfiguration: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .emptyObject
  public var rest = Fields()
  public init() {}
  public static let resource = Resource(
    "flowcontrol.apiserver.k8s.io", "v1", "PriorityLevelConfiguration",
    plural: "prioritylevelconfigurations", namespaced: false, status: true)
  public static let schema = Schema<PriorityLevelConfiguration>(
    "PriorityLevelConfiguration",
    Text(
      "A priority level for API Priority and Fairness, with its share of the API server's concurrency.",
      "API 优先级和公平性（APF）中的一个优先级，规定其可占用的 API 服务器并发份额。")
  ) {
    $0.field("spec", \.spec, as: .known("PriorityLevelConfigurationSpec"))
    $0.field("status", \.status, as: .known("PriorityLevelConfigurationStatus"))
  }
  public static let columns: [Column<PriorityLevelConfiguration>] = [
    .name,
    Column("Type") { level, _ in level.spec["type"]?.string ?? "" },
    Column("NominalConcurrencyShares") { level, _ in
      level.body.limited(["nominalConcurrencyShares"])
    },
    Column("Queues") { level, _ in level.body.limited(["limitResponse", "queuing", "queues"]) },
    Column("HandSize") { level, _ in level.body.limited(["limitResponse", "queuing", "handSize"]) },
    Column("QueueLengthLimit") { level, _ in
      level.body.limited(["limitResponse", "queuing", "queueLengthLimit"])
    },
    .age,
  ]
  private func limited(_ path: [String]) -> String {
    spec[["limited"] + path]?.int.map { String($0) } ?? "<none>"
  }
  public func specDiffers(from old: Self) -> Bool { spec != old.spec }
}
