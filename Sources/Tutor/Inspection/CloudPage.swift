import Cluster
import Messages
import Snapshots

extension Snapshot {
  /// The cloud controller manager's state, and what each of its controllers has created in the cloud.
  func cloudText() -> String {
    guard let manager = world.cloudManager, let cloud = manager.cloud else { return "" }
    let nodes = cloud.instances.count
    let routes = cloud.routes.count
    let count = cloud.loadBalancers.count
    let lines =
      [
        Text("cloud-node-controller: instances: \(nodes)", "cloud-node-controller：\(nodes) 台虚拟机"),
        Text("node-route-controller: routes: \(routes)", "node-route-controller：\(routes) 条路由"),
        Text(
          "service-lb-controller: load balancers: \(count)",
          "service-lb-controller：\(count) 个负载均衡器"),
      ] + cloud.loadBalancers.map(\.summary)
    return pageHeading(.cloudControllerManager, manager.elector)
      + watches(of: .cloudControllerManager)
      + lines.map { $0[language] + "\n" }.joined()
  }
}

extension Cloud.LoadBalancer {
  fileprivate var summary: Text {
    guard let address else {
      return Text("  \(service.text): provisioning", "  \(service.text)：创建中")
    }
    let backends = nodes.prefix(5).joined(separator: " ") + (nodes.count > 5 ? " …" : "")
    return Text(
      "  \(service.text): \(isInternal ? "internal" : "external") \(address), backends: \(backends)",
      "  \(service.text)：\(isInternal ? "内网" : "公网") \(address)，后端：\(backends)")
  }
}
