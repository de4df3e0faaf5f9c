import Messages
import Simulation
import Tree

/// A node's latest resource usage. metrics-server serves it, and it is not stored in etcd.
public struct NodeMetrics: Kind {
  public var timestamp: Time?
  public var window = ""
  public var usage = NamedValues<Quantity>()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "metrics.k8s.io", "v1beta1", "NodeMetrics", plural: "nodes", namespaced: false,
    verbs: ["get", "list"])

  public static let schema = Schema<NodeMetrics>(
    "NodeMetrics", Text("The CPU and memory usage of a node.", "节点的 CPU 和内存用量。")
  ) {
    $0.field(
      "timestamp", \.timestamp, "The end of the measurement window.", "采样时间窗口的结束时间。", always: true)
    $0.field(
      "window", \.window, "The length of the measurement window.", "采样时间窗口的长度。", always: true)
    $0.field(
      "usage", \.usage, "The average CPU usage over the window, and the memory working set.",
      "时间窗口内的平均 CPU 用量和内存工作集大小。", always: true)
  }

  public static let columns: [Column<NodeMetrics>] = [
    .name,
    Column("cpu") { object, _ in (object.usage["cpu"] ?? .zero).text },
    Column("memory") { object, _ in (object.usage["memory"] ?? .zero).text },
    Column("Window") { object, _ in object.window },
  ]
}
