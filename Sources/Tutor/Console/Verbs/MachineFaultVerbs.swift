import Cluster
import Messages
import Simulation
import Snapshots
import Timeline

/// `unplug HOST`: disconnects a machine from the network.
struct UnplugVerb: ConsoleVerb {
  let names = ["unplug"]
  let arguments: TutorCommand.Arguments = .machines
  let summary = Text("disconnect a machine from the network", "拔掉一台机器的网线")
  let usage = Text(
    "unplug HOST\nDrops all traffic to and from the machine until you run plug.",
    "unplug HOST\n在 plug 之前没有帧进出。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.breakMachines(arguments, self, 1...1) { .unplug($0[0]) }
  }
}

/// `plug HOST`: reconnects an unplugged machine.
struct PlugVerb: ConsoleVerb {
  let names = ["plug"]
  let arguments: TutorCommand.Arguments = .machines
  let summary = Text("reconnect a machine to the network", "插回一台机器的网线")
  let usage = Text("plug HOST\nReconnects an unplugged machine.", "plug HOST\n网线重新插上。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.breakMachines(arguments, self, 1...1) { .plug($0[0]) }
  }
}

/// `partition HOST…`: lets the named machines reach only each other.
struct PartitionVerb: ConsoleVerb {
  let names = ["partition"]
  let arguments: TutorCommand.Arguments = .machines
  let summary = Text("isolate machines from the rest of the network", "把一些机器与其他机器隔开")
  let usage = Text(
    "partition HOST…\nLets these machines reach only each other until you run heal.",
    "partition HOST…\n在 heal 之前，这些机器只能互相通信。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.breakMachines(arguments, self, 1...5_000) { .partition($0) }
  }
}

/// `heal`: removes all partitions.
struct HealVerb: ConsoleVerb {
  let names = ["heal"]
  let summary = Text("remove all network partitions", "取消隔离")
  let usage = Text("heal\nRemoves all network partitions.", "heal\n所有机器重新互通。")

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    console.breakMachines(arguments, self, 0...0) { _ in .heal }
  }
}

extension Console {
  /// Parses a decimal number of seconds, such as `0.5`, into microseconds. The whole part may be at
  /// most 3600.
  static func microseconds(_ text: String) -> Int64? {
    // `Int64` parses `-0` as 0, so the range check below would miss the sign of `-0.5`.
    guard !text.contains("-") else { return nil }
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count <= 2, let whole = Int64(parts[0]), (0...3_600).contains(whole) else {
      return nil
    }
    guard parts.count == 2 else { return whole * 1_000_000 }
    let digits = parts[1].prefix(6)
    guard digits.first?.isNumber == true,
      let part = Int64(digits + String(repeating: "0", count: 6 - digits.count))
    else { return nil }
    return whole * 1_000_000 + part
  }

  mutating func inject(_ fault: MachineFault) -> Outcome {
    debugger.undoLimit = min(debugger.undoLimit, timeline.position)
    timeline.inject(.machineFault(fault))
    if !settings.isManual { running.activity = .settling(latest: world.now + Self.settlingTime) }
    return Outcome(out: Self.sentence(fault)[language] + "\n")
  }

  /// Checks that the arguments name machines, and injects the fault that `fault` builds from them.
  /// - Parameter counts: the allowed number of arguments.
  mutating func breakMachines(
    _ arguments: [String], _ verb: any ConsoleVerb, _ counts: ClosedRange<Int>,
    _ fault: ([String]) -> MachineFault
  ) -> Outcome {
    let unknown = arguments.first { !world.hasMachine($0) }
    guard counts.contains(arguments.count), unknown == nil else {
      let invalid = unknown ?? arguments.joined(separator: " ")
      let command = verb.names[0]
      return usageError(
        verb,
        invalid.isEmpty
          ? Text("\(command) takes a machine.", "\(command) 需要指定机器。")
          : Text("\(invalid) is not a machine.", "\(invalid) 不是机器。"))
    }
    return inject(fault(arguments))
  }

  private static func sentence(_ fault: MachineFault) -> Text {
    switch fault {
    case .unplug(let host): Text("\(host) is unplugged", "\(host) 的网线已拔掉")
    case .plug(let host): Text("\(host) is plugged in", "\(host) 的网线已插上")
    case .partition(let hosts):
      Text("\(hosts.joined(separator: ", ")): partitioned", "\(hosts.joined(separator: "、"))：已隔离")
    case .heal: Text("all partitions are removed", "所有机器重新互通")
    }
  }
}
