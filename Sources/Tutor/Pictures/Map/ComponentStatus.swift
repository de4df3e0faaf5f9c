import Cluster
import Machines
import Messages
import Narration
import Resources
import Simulation

/// A cluster component and its condition, as `map cluster` and the web view show it.
struct ComponentStatus {
  enum Condition {
    case running, down, hung, slow, waitsForLease, standsBy, leads
    /// A kubelet whose machine is not a node yet.
    case waitsForJoin
    /// An etcd member that runs, but does not reach the others.
    case cannotVote

    /// Empty for a component that is running normally.
    var text: Text {
      switch self {
      case .running: Text("", "")
      case .down: Text("down", "已停止")
      case .hung: Text("hangs", "已挂起")
      case .slow: Text("slow", "变慢")
      case .waitsForLease: Text("waits for its Lease", "等待 Lease")
      case .standsBy: Text("stands by", "待命")
      case .leads: Text("leads", "领导者")
      case .waitsForJoin: Text("not joined", "尚未加入")
      case .cannotVote: Text("cannot vote", "无法投票")
      }
    }

    var health: Health {
      switch self {
      case .running, .leads, .standsBy: .ok
      case .slow, .waitsForLease, .waitsForJoin: .pending
      case .down, .hung, .cannotVote: .down
      }
    }
  }

  let name: String
  /// Nil if the machine has no such process.
  let component: Component?
  let condition: Condition
}

/// Reads the condition of a cluster's components from a world.
struct ClusterStatus {
  private let sharedWorld: Shared<World>
  var world: World { _read { yield sharedWorld.wrappedValue } }
  /// Not every cluster runs flanneld: there are other pod networks.
  private let hasFlannel: Bool
  /// The number of nodes that are searched for flanneld.
  private static let sampledNodes: Int = 12

  static let cutOff = Text("cut off", "网络中断")

  init(_ world: World) {
    sharedWorld = Shared(wrappedValue: world)
    hasFlannel = world.kubelets.names.prefix(Self.sampledNodes).contains { node in
      // Check the systemd units first, because they are quicker to list than all programs.
      world.units(of: node).contains { $0.name == "flanneld" }
        || !world.components(named: "flanneld", on: node).isEmpty
    }
  }

  func condition(of component: Component) -> ComponentStatus.Condition {
    switch world.state(of: component) {
    case .down: isIdleKubelet(component) ? .waitsForJoin : .down
    case .hung: .hung
    case .slow: .slow
    case .running: isLostMember(component) ? .cannotVote : .running
    }
  }

  private func isIdleKubelet(_ component: Component) -> Bool {
    guard case .kubelet = component else { return false }
    return world.outage(of: component)?.severity == .remark
  }

  private func isLostMember(_ component: Component) -> Bool {
    guard case .etcd(let index) = component, world.etcd.members.count > 1 else { return false }
    return world.etcd.members.indices.contains(index) && !world.etcd.members[index].isUp
  }

  /// The condition of the scheduler or a controller manager, with its leader election.
  func election(of component: Component) -> ComponentStatus.Condition {
    let elector =
      switch component {
      case .scheduler: world.scheduler.elector
      case .cloudControllerManager: world.cloudManager?.elector
      default: world.controllers.elector
      }
    let waits = world.faults.state(of: component) == .running && elector?.isLeading == false
    return waits ? .waitsForLease : condition(of: component)
  }

  var etcdMembers: [ComponentStatus] {
    world.etcd.members.enumerated().map { index, member in
      ComponentStatus(
        name: world.etcd.members.count == 1 ? "etcd" : member.name, component: .etcd(index),
        condition: condition(of: .etcd(index)))
    }
  }

  /// Returns the static pods of a control plane node. Leader status is shown only if there are
  /// several such nodes.
  func controlPlane(on node: String) -> [ComponentStatus] {
    world.controlPlaneParts(on: node).map { name, component in
      var condition = standing(name, component)
      if condition == .leads, world.controlPlaneNodes.count == 1 { condition = .running }
      return ComponentStatus(name: name, component: component, condition: condition)
    }
  }

  /// Returns a control plane component's condition, including whether it leads or stands by.
  private func standing(_ name: String, _ component: Component) -> ComponentStatus.Condition {
    guard world.faults.state(of: component) == .running, !isLostMember(component) else {
      return condition(of: component)
    }
    switch component {
    case .standby where name != "kube-apiserver": return .standsBy
    case .scheduler, .controllerManager:
      let election = election(of: component)
      return election == .running ? .leads : election
    case .etcd(let member) where world.etcd.leader == member: return .leads
    default: return .running
    }
  }

  /// The kubelet, the runtime and the network agents of a node.
  func agents(on node: String) -> [ComponentStatus] {
    processes(["kubelet", "containerd", "kube-proxy"] + (hasFlannel ? ["flanneld"] : []), on: node)
  }

  /// A machine's processes by name; one that is missing is down.
  func processes(_ names: [String], on machine: String) -> [ComponentStatus] {
    let units = world.units(of: machine)
    // Listing all programs visits every container, so do it only if a name is not a systemd unit.
    let areUnits = names.allSatisfy { name in units.contains { $0.name == name } }
    let programs = areUnits ? [] : world.namedPrograms(on: machine)
    return names.map { name in
      let component =
        units.first { $0.name == name }?.component
        ?? programs.first { $0.names.contains(name) }?.component
      return ComponentStatus(
        name: name, component: component, condition: component.map(condition) ?? .down)
    }
  }
}

extension World {
  private func machine(named name: String) -> Machine? {
    let fabric: Fabric? = network?.fabric
    return fabric?.machine(named: name).flatMap { fabric?.machines[$0.index] }
  }

  /// True if a machine is cut off, other than by a partition.
  func isUnplugged(_ name: String) -> Bool {
    machine(named: name).map { !$0.isPlugged } ?? faults.cutOff.contains(name)
  }

  /// Why a machine cannot reach the others; nil if it can.
  func networkFault(of name: String) -> Text? {
    let machine: Machine? = machine(named: name)
    if machine?.isPlugged == false { return Text("unplugged", "网线已拔出") }
    if machine?.group ?? 0 != 0 { return Text("partitioned", "网络分区") }
    return faults.cutOff.contains(name) ? ClusterStatus.cutOff : nil
  }
}
