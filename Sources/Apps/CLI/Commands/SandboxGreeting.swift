import Cluster
import Messages

/// What a new sandbox says about its world.
struct SandboxGreeting {
  /// A larger cluster's nodes are only counted.
  private static let mostNamedNodes: Int = 4

  let text: Text

  init(_ setup: WorldSetup, _ world: World) {
    let lines: [Text] = setup.laboratory == nil ? Self.cluster(setup) : Self.laboratory(world)
    text = Text(
      lines.map { $0[.english] + "\n" }.joined(), lines.map { $0[.chinese] + "\n" }.joined())
  }

  private static func cluster(_ setup: WorldSetup) -> [Text] {
    let count: Int = setup.nodes.count
    let size: String = count == 1 ? "one node" : "\(count) nodes"
    var lines: [Text] = [Text("A cluster of \(size).", "一个有 \(count) 个节点的集群。")]
    if (1...mostNamedNodes).contains(count) {
      lines = [list(Text("A cluster of \(size)", "一个有 \(count) 个节点的集群"), setup.nodes.map(\.name))]
    }
    if !setup.dockerHosts.isEmpty {
      lines.append(list(Text("Docker hosts", "Docker 主机"), setup.dockerHosts))
    }
    if setup.hasHiddenControlPlane {
      lines.append(
        Text(
          "The control plane is hidden. To see its pods in kube-system, use --world kubeadm.",
          "控制平面不可见。要在 kube-system 中查看它的 Pod，请使用 --world kubeadm。"))
    }
    return lines + [Text("Type kubectl, or help; Ctrl-D leaves.", "输入 kubectl 或 help；Ctrl-D 离开。")]
  }

  private static func laboratory(_ world: World) -> [Text] {
    let (machines, pods) = world.laboratoryHosts
    var lines: [Text] = [
      list(Text("A network without a cluster. Machines", "只有网络，没有集群。机器"), machines)
    ]
    if !pods.isEmpty { lines.append(list(Text("Pods", "Pod"), pods)) }
    let command: String = "on \(pods.first ?? machines.first ?? "HOST") ip addr"
    return lines + [
      Text(
        "Try  \(command),  map,  or help; Ctrl-D leaves.", "可以试试 \(command)、map 或 help；Ctrl-D 离开。")
    ]
  }

  private static func list(_ label: Text, _ names: [String]) -> Text {
    Text(
      "\(label[.english]): \(names.joined(separator: ", ")).",
      "\(label[.chinese])：\(names.joined(separator: "、"))。")
  }
}
