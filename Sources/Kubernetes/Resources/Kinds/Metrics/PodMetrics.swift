import Messages
import Simulation
import Tree

/// The latest resource usage of a pod's containers. metrics-server serves it, and it is not stored
/// in etcd.
public struct PodMetrics: Kind {
  public var timestamp: Time?
  public var window = ""
  public var containers: [ContainerMetrics] = []
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "metrics.k8s.io", "v1beta1", "PodMetrics", plural: "pods", verbs: ["get", "list"])

  public static let schema = Schema<PodMetrics>(
    "PodMetrics", Text("The resource usage of a pod's containers.", "Pod 中各容器的资源用量。")
  ) {
    $0.field(
      "timestamp", \.timestamp, "The end of the measurement window.", "采样时间窗口的结束时间。", always: true)
    $0.field(
      "window", \.window, "The length of the measurement window.", "采样时间窗口的长度。", always: true)
    $0.field(
      "containers", \.containers, "The usage of each container.", "各容器的用量。", always: true)
  }

  /// The pod's usage of a resource, summed over its containers.
  public func total(_ resource: String) -> Quantity {
    containers.reduce(Quantity.zero) { $0 + ($1.usage[resource] ?? .zero) }
  }

  public static let columns: [Column<PodMetrics>] = [
    .name,
    Column("cpu") { object, _ in object.body.total("cpu").text },
    Column("memory") { object, _ in object.body.total("memory").text },
    Column("Window") { object, _ in object.window },
  ]
}

/// The resource usage of one container.
public struct ContainerMetrics: Modeled {
  public var name = ""
  public var usage = NamedValues<Quantity>()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ContainerMetrics>("ContainerMetrics") {
    $0.field("name", \.name, "Name of the container.", "容器名称。", always: true)
    $0.field(
      "usage", \.usage, "The average CPU usage over the window, and the memory working set.",
      "时间窗口内的平均 CPU 用量和内存工作集大小。", always: true)
  }
}
