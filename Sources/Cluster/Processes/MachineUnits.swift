import Machines
import Resources
import Simulation

/// A service of a machine's supervisor, as `systemctl` shows it.
package struct MachineUnit: Hashable, Sendable {
  package let name: String
  package let description: String
  package let command: String
  /// The number of its process, the same at every start.
  package let number: Int
  package let memory: Int64
  package var isRunning = true
  package var isHung = false
  /// It ends whenever it is started, and the supervisor tries again.
  package var isFailing = false
  package var since = Instant.zero
}

/// The supervisor's own log of actions on a machine's services.
struct UnitLog: Sendable {
  struct Entry: Sendable {
    let host: String
    let unit: String
    let at: Instant
    let isStart: Bool
  }
  private(set) var entries: [Entry] = []
  /// A line of a service's log that no event tells of.
  struct Line: Sendable {
    let host: String
    let unit: String
    let at: Instant
    let text: String
    /// True when the line is printed as it is, without the program's name as a prefix.
    let isWhole: Bool
  }
  private(set) var lines: [Line] = []

  mutating func say(
    _ text: String, unit: String, host: String, at: Instant, isWhole: Bool = false
  ) {
    lines.append(Line(host: host, unit: unit, at: at, text: text, isWhole: isWhole))
  }

  mutating func note(_ entry: Entry) { entries.append(entry) }

  func last(_ unit: String, on host: String) -> Entry? {
    entries.last { $0.unit == unit && $0.host == host }
  }
}

// kubelet, containerd and what else runs on every node without being a container.
extension World {
  /// The services of a node, whether they run or not.
  package func units(of host: String) -> [MachineUnit] {
    guard kubelets[host] != nil else { return [] }
    return standingUnits.map { unit in
      var unit = unit
      if let last = unitLog.last(unit.name, on: host) {
        unit.isRunning = last.isStart
        unit.since = last.at
      }
      if unit.name == "kubelet" {
        unit.isRunning = !faults.isDown(.kubelet(host))
        unit.isHung = faults.isHung(.kubelet(host))
        if !unit.isRunning, unitLog.last(unit.name, on: host)?.isStart == true,
          let fault = kubeletFault(on: host)
        {
          (unit.isRunning, unit.isFailing) = (fault.isAlive, !fault.isAlive)
        }
      }
      if unit.name == "flanneld", let fabric = network?.fabric,
        let machine = fabric.machine(named: host)
      {
        let process = fabric.process(named: unit.name, on: machine)
        unit.isRunning = process != nil
        unit.isHung = process.flatMap { fabric.processes[$0.number]?.isHung } ?? false
      }
      return unit
    }
  }

  /// The services that every node of this world is made with.
  var standingUnits: [MachineUnit] {
    let config = "/var/lib/kubelet/config.yaml"
    var units = [
      MachineUnit(
        name: "containerd", description: "containerd container runtime",
        command: "/usr/bin/containerd", number: 612, memory: 48 << 20),
      MachineUnit(
        name: "cron", description: "Regular background program processing daemon",
        command: "/usr/sbin/cron -f", number: 538, memory: 2 << 20),
      MachineUnit(
        name: "kubelet", description: "kubelet: The Kubernetes Node Agent",
        command:
          "/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=\(config)",
        number: 741, memory: 84 << 20),
      MachineUnit(
        name: "ssh", description: "OpenBSD Secure Shell server",
        command: "sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups", number: 587,
        memory: 8 << 20),
      MachineUnit(
        name: "systemd-journald", description: "Journal Service",
        command: "/lib/systemd/systemd-journald", number: 241, memory: 16 << 20),
    ]
    if controlPlane == nil {
      units.append(
        MachineUnit(
          name: "flanneld", description: "flanneld overlay network",
          command: "/opt/bin/flanneld --ip-masq --kube-subnet-mgr", number: 655, memory: 14 << 20))
    }
    return units
  }

  /// Starts or stops a service; false where the machine has none of the name.
  @discardableResult
  mutating func set(unit name: String, on host: String, running: Bool, cause: EventID?) -> Bool {
    guard let unit = units(of: host).first(where: { $0.name == name }) else { return false }
    if unit.isRunning == running { return true }
    switch name {
    case "kubelet": inflict(running ? .start : .stop, on: .kubelet(host))
    case "containerd": kubelets.setRuntime(of: host, isDown: !running)
    case "flanneld": apply(running ? .start(name, host: host) : .stop(name, host: host))
    default: break
    }
    unitLog.note(UnitLog.Entry(host: host, unit: name, at: now, isStart: running))
    return true
  }

  /// SIGKILL to a service: the supervisor starts it again.
  mutating func crash(unit name: String, on host: String, cause: EventID?) {
    guard units(of: host).contains(where: { $0.name == name && $0.isRunning }) else { return }
    if name == "flanneld" {
      apply(.crash(name, host: host))
    } else if name == "kubelet" {
      inflict(.crash, on: .kubelet(host))
    } else {
      set(unit: name, on: host, running: false, cause: cause)
      set(unit: name, on: host, running: true, cause: cause)
    }
  }
}
