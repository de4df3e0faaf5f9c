import Cluster
import Messages
import Resources
import Tree

extension Investigation {
  /// Explains a status field that is computed from other fields; nil for any other field.
  func computedOrigin(of path: FieldPath, labeled label: String, in record: any Record) -> Origin? {
    if path.names == ["status", "qosClass"], let pod = record as? Object<Pod> {
      return Origin(label, from: .component(Component.apiServer.name, for: nil)).explained(
        by: qualityOfService(of: pod))
    }
    guard path.names == ["status", "disruptionsAllowed"], let status = record.tree["status"],
      let healthy = status["currentHealthy"]?.int, let desired = status["desiredHealthy"]?.int,
      status["disruptionsAllowed"]?.int == max(0, healthy - desired)
    else { return nil }
    return Origin(label, from: .component(Component.controllerManager.name, for: nil)).explained(
      by: Text(
        "it counts the healthy pods (\(healthy)) beyond those that the budget requires (\(desired))",
        "该值是健康 Pod 数（\(healthy)）超出预算要求（\(desired)）的部分"))
  }

  private func qualityOfService(of pod: Object<Pod>) -> Text {
    if pod.podResources != nil {
      return Text(
        "the pod-level requests and limits decide the class", "QoS 类由 Pod 级别的 requests 和 limits 决定")
    }
    if pod.status.qosClass == QualityOfService.bestEffort.rawValue {
      return Text(
        "no container has a CPU or memory request or limit", "没有容器设置 CPU 或内存的 requests 或 limits")
    }
    for container in pod.spec.containers + pod.spec.initContainers {
      for name in ["cpu", "memory"] {
        let limit: Quantity = container.resources.limits[name] ?? .zero
        let request: Quantity = container.resources.requests[name] ?? .zero
        guard request < limit || !(Quantity.zero < limit) else { continue }
        let gap: Text =
          request < limit
          ? Text(
            "requests \(name): \(request.text) with a limit of \(limit.text)",
            "的 \(name) 请求为 \(request.text)，限制为 \(limit.text)")
          : Text("has no \(name) limit", "没有 \(name) 限制")
        return Text(
          "container \(container.name) \(gap.english), and Guaranteed needs equal CPU and memory requests and limits in every container, including init containers",
          "容器 \(container.name) \(gap.chinese)，而 Guaranteed 要求每个容器（包括 Init 容器）的 CPU 和内存请求都等于限制")
      }
    }
    return Text(
      "every container's CPU and memory requests equal its limits, and a request that is not set defaults to the limit",
      "每个容器的 CPU 和内存请求都等于限制；未设置的请求默认等于限制")
  }
}
