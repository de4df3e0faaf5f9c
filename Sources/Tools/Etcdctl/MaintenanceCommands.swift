import Cluster
import Flags

/// `etcdctl compaction REVISION`. Cobra also accepts the prefix `compact`.
struct CompactionCommand: EtcdCommand {
  let path: [String]
  let flags = [FlagSpec("physical", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard flags.arguments.count == 1 else {
      throw .exit(128, "Error: compaction command needs 1 argument")
    }
    guard let revision = Int64(flags.arguments[0]) else {
      throw .exit(1, "Error: strconv.ParseInt: parsing \"\(flags.arguments[0])\": invalid syntax")
    }
    guard case .done = try system.store(.compact(revision)) else { throw EtcdFlags.timeoutError }
    system.print("compacted revision \(revision)")
    return 0
  }
}

/// `etcdctl defrag`. The simulated database has no free pages, so its size does not change.
struct DefragCommand: EtcdCommand {
  let path = ["defrag"]
  let flags = [FlagSpec("cluster", nil, .bool)]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let endpoints = flags.endpoints(try system.store(.members), system)
    for (name, member) in endpoints {
      if member == nil {
        system.printError("Failed to defragment etcd member[\(name)] (context deadline exceeded)")
      } else {
        system.print("Finished defragmenting etcd member[\(name)]")
      }
    }
    return endpoints.contains { $0.member == nil } ? 1 : 0
  }
}

/// `etcdctl alarm list`. The simulated store has no quota, so there are never any alarms.
struct AlarmListCommand: EtcdCommand {
  let path = ["alarm", "list"]

  func run(_ flags: EtcdFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    guard case .healthy = try system.store(.health) else { throw EtcdFlags.timeoutError }
    return 0
  }
}
