import Cluster
import Tree

extension WorldSetup {
  /// Changes the number and names of a base world's machines. Each name takes the role of the
  /// machine at its index, and additional machines are copies of the last worker.
  ///
  /// - Parameter names: at least one for each machine of the control plane. Nil keeps a name.
  package mutating func setNodes(_ names: [String?]) {
    var worker: NodeSetup = nodes.last ?? NodeSetup("")
    if controlPlanes.contains(worker.name) {
      worker.staticPods = []
      worker.taints = []
      worker.labels = [:]
    }
    nodes = Array(nodes.prefix(names.count))
    var taken = Set<String>(nodes.map(\.name))
    while nodes.count < names.count {
      worker.name = (1...).lazy.map { "node-\($0)" }.first { !taken.contains($0) } ?? ""
      taken.insert(worker.name)
      let bytes: [Substring] = worker.address.split(separator: ".")
      if let last = bytes.last.flatMap({ Int($0) }) {
        worker.address = bytes.dropLast().joined(separator: ".") + ".\(last + 1)"
      }
      nodes.append(worker)
    }
    // Without workers, pods must be able to run on the control plane.
    if nodes.count == controlPlanes.count {
      for index in nodes.indices { nodes[index].taints = [] }
    }
    let renamed = [String: String](zip(nodes, names).map { ($0.name, $1 ?? $0.name) }) { first, _ in
      first
    }
    controlPlane = renamed[controlPlane] ?? controlPlane
    for index in nodes.indices {
      nodes[index].name = names[index] ?? nodes[index].name
      nodes[index].staticPods = nodes[index].staticPods.map {
        Self.renamingMembers(in: $0, renamed)
      }
    }
  }

  /// Renames the members in etcd's flags, which are named after their machines.
  private static func renamingMembers(in value: Value, _ names: [String: String]) -> Value {
    switch value {
    case .array(let items): return .array(items.map { renamingMembers(in: $0, names) })
    case .object(let fields):
      return .object(Fields(fields.map { ($0.key, renamingMembers(in: $0.value, names)) }))
    case .string(let text):
      guard let flag = ["--name=", "--initial-cluster="].first(where: text.hasPrefix) else {
        return value
      }
      let members: [String] = text.dropFirst(flag.count).split(separator: ",").map { member in
        let name = String(member.prefix { $0 != "=" })
        return (names[name] ?? name) + member.dropFirst(name.count)
      }
      return .string(flag + members.joined(separator: ","))
    default: return value
    }
  }
}
