import Cluster
import Machines
import Messages

extension Snapshot {
  /// The table that a node's flanneld holds in memory, one entry per line. A real flanneld never
  /// prints it.
  package func flanneldText(_ node: String) -> Outcome {
    var world = world
    // The network is built on first use, so build it in this copy of the world.
    world.materializeNetwork()
    guard let fabric = world.network?.fabric, let machine = fabric.machine(named: node),
      let table = fabric.flannelTable(on: machine)
    else {
      return .refused(
        Text("flanneld is not running on \(node).", "\(node) 上没有运行 flanneld。")[language], exit: 1)
    }
    let lines = table.map { row in
      "\(row.subnet) -> \(row.node)" + (row.vtep.map { "  VTEP \($0)" } ?? "")
    }
    return Outcome(out: lines.map { $0 + "\n" }.joined())
  }
}
