import Cluster
import Messages
import Narration
import Pictures
import Snapshots
import Tree

/// Produces the demonstration on the course's web page, in which a small cluster loses a node and
/// replaces that node's pod.
@MainActor
package enum NodeFailureReplay {
  package static let nodes: [String] = ["node-1", "node-2", "node-3"]
  /// A cache of the results of `simulate`, by node name.
  private static var failures: [String: [Console]] = [:]

  private static let healthy: Console = {
    var setup: WorldSetup = .standard
    setup.hasCloud = true
    var console = Console(setup)
    run("kubectl create deployment web --image=nginx:1.27 --replicas=3", in: &console)
    run("kubectl expose deployment web --port=80 --type=LoadBalancer", in: &console)
    run("sleep 30", in: &console)
    // Stops just after a heartbeat, so that the time until NotReady is close to the grace period.
    run("sleep 6", in: &console)
    return console
  }()

  private static func run(_ line: String, in console: inout Console) {
    let noFiles = { (_: String) -> (text: String?, problem: String) in (nil, "") }
    _ = console.run(line, readFile: noFiles)
  }

  /// The console before the failure, and at the first change of each kind to the node or the app.
  private static func simulate(unplugging node: String) -> [Console] {
    var console: Console = healthy
    var stops: [Console] = [console]
    console.beginChanges()
    run("unplug " + node, in: &console)
    _ = console.move(byChanges: -console.snapshot.changes.count)
    var kinds: [VisibleChange.Kind] = [.fault, .notReady, .evicted, .bound, .ready]
    repeat {
      if let change = console.snapshot.shownChange, change.kind == kinds.first,
        change.kind == .fault || change.subject.name == node
          || change.subject.name.hasPrefix("web-")
      {
        stops.append(console)
        kinds.removeFirst()
      }
    } while !kinds.isEmpty && console.move(byChanges: 1).exit == 0
    return stops
  }

  /// A list of `ReplayStop` in `Web/Data/js/types/course.d.ts`; nil for an unknown node.
  package static func tree(unplugging chosen: String?, in language: Language) -> Value? {
    let node: String = chosen ?? nodes[1]
    guard nodes.contains(node) else { return nil }
    let stops: [Console] = failures[node] ?? simulate(unplugging: node)
    failures[node] = stops
    let failure: VisibleChange? = stops.dropFirst().first?.snapshot.shownChange
    return .array(
      stops.map { stop in
        var console: Console = stop
        console.language = language
        var focus: Focus = Focus(Framing(words: ["nodes", "plain"]))
        focus.stage.subjects = []
        focus.stage.service = "Service default/web"
        var tree: Value = .emptyObject
        Illustrator(console.snapshot, focus.at(console.snapshot.shownChange)).graph.write(to: &tree)
        guard let change = console.snapshot.shownChange, let failure else { return tree }
        tree["kind"] = .string(change.kind.rawValue)
        tree["subject"] = .string(change.subject.name)
        tree["time"] = .string(Snapshot.elapsed(from: failure.at, to: change.at))
        return tree
      })
  }
}
