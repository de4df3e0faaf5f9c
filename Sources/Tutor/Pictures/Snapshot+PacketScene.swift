import Cluster
import Machines
import Messages
import Narration
import Resources
import Snapshots
import Store
import Tree

// The live view's picture of the network, as JSON. `fabric` is the simulated Linux network, which a
// world builds lazily. `traceWalk` is the packet that the learner is stepping through, and
// `listedTrace` is the one that `trace --list` last printed.
extension Snapshot {
  /// The maximum number of nodes and pods for which a network is built just to draw it.
  private static let drawnNetworkLimit: Int = 1000

  /// The scene as `PacketSceneData` in `types/packet.d.ts`. Null if there is no network or building
  /// it would take too long.
  package var packetScene: Value {
    var cache = SceneCache()
    return packetScene(&cache)
  }

  /// - Parameter pings: requests, of which the one with the longest path is drawn unless a trace is under way.
  /// - Parameter hasOpenTask: true while a task is unsolved, so that a reply is no success and a loss has
  ///   no stated cause.
  package func packetScene(
    _ cache: inout SceneCache, pings: [SentRequest] = [], hasOpenTask: Bool = false
  ) -> Value {
    if let walk = listedTrace ?? traceWalk {
      return [
        "network": NetworkExcerpt(walk.fabric, path: walk.namespaces).tree(
          in: world, hidesCauses: hidesCauses),
        "trace": walk.tree(language, containers: world.dockerContainers),
        "position": .int(Int64(walk.position)),
      ]
    }
    let tables = world.api.store.tables
    let size = tables[Catalog.pods].count + tables[Catalog.nodes].count
    guard world.network != nil || size <= Self.drawnNetworkLimit,
      let network = cache.network(of: world)
    else { return .null }
    var tree: Value = [
      "network": network.tree(in: world, hidesCauses: hidesCauses), "trace": .null,
      "position": .int(0),
    ]
    tree["ping"] = pings.compactMap { path(of: $0, hasOpenTask: hasOpenTask) }
      .max { $0.list(at: ".hops").count < $1.list(at: ".hops").count }
    return tree
  }

  /// Traces a ping by sending it again in a copy of the world, because frames are not recorded.
  /// Returns nil if the result differs from the original's.
  private func path(of ping: SentRequest, hasOpenTask: Bool) -> Value? {
    var copy: World = world
    let size: Int? = ping.arguments.drop { $0 != "-s" }.dropFirst().first.flatMap { Int($0) }
    guard let space = copy.prepareNetwork(for: ping.arguments, at: ping.place, cause: nil),
      let fabric = copy.network?.fabric, let address = ping.stages.address
    else { return nil }
    let trace: Trace = Trace.run(
      fabric, at: copy.now, from: space, to: address, size.map { .sized($0) } ?? .ping)
    let isAnswered: Bool = ping.stages.failure == nil
    guard trace.isAnswered == isAnswered else { return nil }
    let title: String = ping.place.machineName + ": " + ping.arguments.joined(separator: " ")
    var tree: Value = TraceWalk(trace.withoutResolutions, fabric, title: title, destination: nil)
      .tree(language, containers: world.dockerContainers)
    // Later drops follow from the first, as when the error about it is discarded.
    tree["drops"] = .array(Array(tree.list(at: ".drops").prefix(1)))
    if hidesCauses, !isAnswered {
      // The path would give away the cause.
      tree["hops"] = []
      tree["drops"] = []
      tree["count"] = 0
    }
    let drop: Value? = hasOpenTask ? nil : tree.list(at: ".drops").first
    let result: Text = isAnswered ? reply(in: trace, hasOpenTask: hasOpenTask) : loss(at: drop)
    tree["result"] = .string(result[language])
    tree["hasOpenTask"] = .bool(hasOpenTask)
    return tree
  }

  private func reply(in trace: Trace, hasOpenTask: Bool) -> Text {
    if hasOpenTask { return Text("The reply arrives, but the goal isn't met.", "收到了应答，但目标尚未达成。") }
    guard
      let ttl = trace.steps.last?.dissection.layers.last(where: { $0.name == "IPv4" })?.value("TTL")
    else { return Text("The reply arrives.", "收到了应答。") }
    return Text("The reply arrives with TTL \(ttl).", "收到了应答，TTL 为 \(ttl)。")
  }

  /// - Parameter drop: an entry of a trace's `drops`; nil to name no cause.
  private func loss(at drop: Value?) -> Text {
    guard let drop else { return Text("No reply.", "没有应答。") }
    let host: String = drop.text(at: ".host")
    let reason: String = drop.text(at: ".reason")
    return Text("No reply. Dropped on \(host): \(reason).", "没有应答。在 \(host) 被丢弃：\(reason)。")
  }
}
