import Machines
import Simulation
import Store

/// The read-only state that tells whether a unit, a container or a process is running.
protocol UnitStatusEnvironment: UnitEnvironment {
  var unitLog: UnitLog { get }
  var faults: Faults { get }
  var network: WorldNetwork? { get }
  var processes: PagedArray<Process> { get }

  func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer?
}

extension UnitLog {
  /// The first PID for restarted services. Containers have lower PIDs.
  private static let firstLaterNumber: Int = 40_007

  /// The main PID of a unit from `UnitTable`, now or at an earlier time. Times are compared in
  /// whole seconds, the precision of Kubernetes Events.
  func pid(of unit: MachineUnit, on host: String, at time: Instant? = nil) -> Int {
    let limit: Int64 = time?.unixSeconds ?? .max
    let start: Int? = entries.lastIndex {
      $0.change == .started && $0.unit == unit.name && $0.host == host && $0.at.unixSeconds <= limit
    }
    return start.map { Self.firstLaterNumber + 2 * ProcessNumbers.block * $0 } ?? unit.number
  }
}

/// Derives the current status of units and other components.
enum UnitStatus {
  /// The name of the program that serves in each pod of a network lab.
  static let laboratoryProgram: String = "app"

  /// The services of a machine, whether they run or not.
  static func units(of host: String, _ env: some UnitStatusEnvironment) -> [MachineUnit] {
    UnitTable.units(of: host, env).map { unit in
      var unit = unit
      if let index = env.unitLog.lastIndex(unit.name, on: host) {
        let last = env.unitLog.entries[index]
        unit.isRunning = last.change == .started
        unit.result = last.change.result
        unit.since = last.at
        unit.number = env.unitLog.pid(of: unit, on: host)
        if case .ended(let status) = last.change { unit.exitStatus = status }
      }
      unit.isHung = state(of: unit.component, env) == .hung
      if unit.name == "kubelet", unit.isRunning, env.faults.isDown(unit.component),
        let fault = KubeletStartup.fault(on: host, env), !fault.isAlive
      {
        unit.isRunning = false
        unit.result = "exit-code"
        unit.exitStatus = fault.missingProgram == nil ? 1 : 203
      }
      return unit
    }
  }

  /// The systemd unit of a component, and its machine; nil if the component runs in a container.
  static func unit(of component: Component, _ env: some UnitStatusEnvironment) -> (
    unit: MachineUnit, host: String
  )? {
    let host =
      switch component {
      case .kubelet(let host), .unit(_, let host): host
      case .cloudControllerManager: env.cloudManagerHost ?? World.host
      default: World.host
      }
    return UnitTable.units(of: host, env).first { $0.component == component }.map { ($0, host) }
  }

  /// The current state of a unit, container, process or control plane component.
  static func state(of component: Component, _ env: some UnitStatusEnvironment) -> ComponentState {
    switch component {
    case .unit(let name, let host) where env.isNetworkUnit(name, on: host):
      guard let fabric = env.network?.fabric, let machine = fabric.machine(named: host) else {
        break
      }
      guard let id = fabric.process(named: name, on: machine),
        let process = fabric.processes[id.number]
      else { return .down }
      if process.isHung { return .hung }
      return process.delay > 0 ? .slow : .running
    case .container(let place) where env.runtimeContainer(at: place)?.isRunning != true:
      return .down
    case .process(let pid) where !env.processes[pid].isRunning: return .down
    case .process(let pid) where env.processes[pid].isFrozen: return .hung
    default: break
    }
    return env.faults.state(of: component)
  }
}
