import Cluster
import Machines
import Messages
import Narration
import Pictures
import Resources
import Snapshots

/// `map [NAMESPACE|cluster|network|MACHINE…]`: draws a namespace's owners, selectors and pod placement, the
/// cluster's components, or the network topology.
struct MapVerb: ConsoleVerb {
  let names = ["map"]
  let onlyLooks = true
  let summary = Text("draw owners, selectors and pod placement", "画出属主关系、选择器和 Pod 的分布")
  let usage = Text(
    "map [NAMESPACE|cluster|network|MACHINE…]\nDraws the owners, selectors and nodes of a namespace. map cluster draws the cluster's components, and map network draws the machines. In a network lab, name machines to draw only those. Changes since the last map are marked.",
    "map [NAMESPACE|cluster|network|MACHINE…]\n画出命名空间中的属主、选择算符与节点；map cluster 画出集群的各个组件，map network 画出各机器的网络。在网络实验环境中，写上机器名可以只画这些机器。与上次查看相比有变化的会标出。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    if arguments == ["cluster"], !console.world.isLaboratory {
      return console.refusalToShowInternals ?? Outcome(picture: console.snapshot.clusterMap)
    }
    let isOfMachines: Bool =
      console.world.isLaboratory
      && arguments.allSatisfy { console.world.network?.fabric.machine(named: $0) != nil }
    guard arguments.count <= 1 || isOfMachines else {
      return console.usageError(self, Text("map takes one namespace.", "map 只接受一个命名空间。"))
    }
    let scope: String = isOfMachines ? "network" : arguments.first ?? "default"
    var overview: Overview
    if scope == "network" {
      var world = console.world
      world.materializeNetwork()
      overview =
        world.network.map { Overview(of: $0.fabric, containers: world.dockerContainers) }
        ?? Overview()
    } else {
      guard console.world.api.store.get(Namespace.self, ObjectKey("", scope)) != nil else {
        return console.usageError(self, Text("There is no namespace \(scope).", "没有命名空间 \(scope)。"))
      }
      overview = Overview(of: console.world, namespace: scope)
      if arguments.isEmpty { overview.addContainers(of: console.world) }
    }
    let before = console.recordMap(overview, of: scope)
    if console.settings.isTerminal { overview.addHealth(from: console.world, namespace: scope) }
    var drawing = MapText(
      now: overview, before: before, language: console.language,
      isAccessible: console.settings.isAccessible, columns: console.settings.columns)
    if isOfMachines { drawing.roots = arguments }
    let text: TintedText = drawing.text
    guard text.isEmpty else { return Outcome(picture: NameHashes(console.snapshot).dimmed(text)) }
    return Outcome(
      out: Text("Nothing is running in \(scope).\n", "\(scope) 中没有运行任何东西。\n")[console.language])
  }
}

/// The last map of a scope that the learner saw, and the most recent one that differed from it.
struct MapHistory: Sendable {
  let scope: String
  let now: Overview
  let before: Overview?
}

extension Console {
  /// Remembers the current map and returns the one from before the last change. Repeating `map` shows the same marks.
  fileprivate mutating func recordMap(_ overview: Overview, of scope: String) -> Overview? {
    let last = debugger.mapHistory.first { $0.scope == scope }
    var before = last?.now
    if let last, last.now == overview { before = last.before }
    debugger.mapHistory.removeAll { $0.scope == scope }
    debugger.mapHistory.append(MapHistory(scope: scope, now: overview, before: before))
    return before
  }
}
