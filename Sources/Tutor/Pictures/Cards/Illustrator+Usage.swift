import Cluster
import Resources
import Simulation
import Snapshots
import Tree

// Resource usage for the card of a pod or a container in a picture. A `Card.Fact` is one detail
// line, and `wants` tells whether the picture asks for it.
extension Illustrator {
  /// The CPU that the Metrics API reports, and the memory in use against the limit or the request.
  func usage(of containers: [Container], in pod: Object<Pod>) -> [Card.Fact] {
    // Usage exists only for the present, not for a picture rebuilt from the store's history.
    guard revision == snapshot.world.api.store.revision else { return [] }
    var facts: [Card.Fact] = []
    if wants(.metrics), case .pods(let pods) = world.api.podMetrics {
      let cpu: Quantity? = pods.first { $0.key == pod.key }?.containers
        .filter { containers.map(\.name).contains($0.name) }
        .reduce(.zero) { $0 + ($1.usage["cpu"] ?? .zero) }
      let text: String = cpu.map { "\($0.milliValue)m" } ?? say("unknown", "未知")
      facts.append(Card.Fact(label: say("cpu usage", "cpu 用量"), text: text))
    }
    guard wants(.memory) else { return facts }
    let used: Int64 = containers.map {
      let place = Place.container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: $0.name)
      return ResourceUsage.containerUsage(at: place, serving: 0, world).memory >> 20
    }.reduce(0, +)
    let limits: [Quantity] = containers.compactMap { $0.resources.limits["memory"] }
    let isLimited: Bool = limits.count == containers.count
    let bounds = isLimited ? limits : containers.compactMap { $0.resources.requests["memory"] }
    let bound: Int64 = bounds.map { $0.clampedValue >> 20 }.reduce(0, +)
    let label = isLimited ? say("used/limit", "用量/限制") : say("used/request", "用量/请求")
    let meter: [Int] = bound > 0 ? [Int(used.percent(of: bound))] : []
    return facts + [Card.Fact(label: label, text: "\(used)/\(bound)Mi", meter: meter)]
  }
}
