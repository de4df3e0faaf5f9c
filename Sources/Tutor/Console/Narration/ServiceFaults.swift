import Cluster
import Resources

/// The faults that keep a Service's requests from its pods; empty when all is well.
struct ServiceFaults {
  private let service: Object<Service>
  @Shared private var world: World

  init(_ service: Object<Service>, _ world: World) { (self.service, self.world) = (service, world) }

  var lines: [Text] {
    let selector = service.spec.selector
    if service.spec.type == "ExternalName" || selector.isEmpty { return [] }
    let pods = world.api.store.tables[Catalog.pods].sorted().compactMap { $0 as? Object<Pod> }
      .filter { pod in
        pod.namespace == service.namespace && !pod.body.isTerminal
          && Selector(labels: selector).matches(pod.metadata.labels)
      }
    guard !pods.isEmpty else {
      let labels = selector.selectorText
      return [
        Text(
          "no endpoints: no pod in namespace \(service.namespace) has the labels \(labels)",
          "无人应答：命名空间 \(service.namespace) 中没有 Pod 带有标签 \(labels)")
      ]
    }
    let ready = pods.filter(\.isReady)
    guard !ready.isEmpty else {
      return [
        Text(
          "no ready endpoints: none of the \(pods.count) pods that it selects is ready",
          "无人应答：它选中了 \(pods.count) 个 Pod，但没有一个就绪")
      ]
    }
    return service.spec.ports.compactMap { fault(of: $0, ready) }
  }

  /// A port that leads to a name that no container has, or to a number on which nothing listens.
  private func fault(of port: ServicePort, _ pods: [Object<Pod>]) -> Text? {
    switch port.targetPort {
    case .string(let name)?:
      let names = pods.flatMap { $0.spec.containers }.flatMap(\.ports).map(\.name)
      if names.contains(name) { return nil }
      let known = names.filter { !$0.isEmpty }.reduce(into: [String]()) {
        if !$0.contains($1) { $0.append($1) }
      }.joined(separator: ", ")
      return Text(
        "port \(port.port): no container names a port \(name)"
          + (known.isEmpty ? "" : " (there is \(known))"),
        "端口 \(port.port)：没有容器声明名为 \(name) 的端口" + (known.isEmpty ? "" : "（现有 \(known)）"))
    case .int(let number)? where port.protocol == "TCP":
      let open = pods.map { world.listeningPorts(of: $0) }
      // A program that is not modelled as a server may listen on ports that the model cannot see.
      guard let first = open.first,
        open.allSatisfy({ !$0.isEmpty && !$0.contains(UInt16(clamping: number)) })
      else { return nil }
      let known = first.map(String.init).joined(separator: ", ")
      return Text(
        "port \(port.port): connection refused, because nothing in its pods listens on port \(number); they listen on \(known)",
        "端口 \(port.port)：连接被拒绝，因为它的 Pod 中没有程序监听端口 \(number)；程序监听的是 \(known)")
    default: return nil
    }
  }
}
