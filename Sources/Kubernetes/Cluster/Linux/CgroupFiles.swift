import Files
import Simulation
import Tree

/// `/sys/fs/cgroup` (cgroup v2). A container sees its own group as the root; a machine sees all of its groups.
enum CgroupFiles {
  static func tree(at place: ProcessContext.Place, _ env: some ProcessTableSource) -> FileTree {
    let table = ProcessTable.entries(at: place, env)
    if case .container = place {
      return FileTree(files(in: "", of: table.filter { $0.isolation.container == place }, env))
    }
    let groups = Dictionary(grouping: table, by: \.isolation.cgroup)
    return FileTree(
      groups.keys.sortedByBytes().filter { $0 != "/" }.flatMap {
        files(in: $0, of: groups[$0] ?? [], env)
      })
  }

  private static func files(
    in folder: String, of members: [ProcessEntry], _ env: some ProcessTableSource
  ) -> [(String, FileNode)] {
    let limits = members.first?.isolation.container.map { Self.limits(of: $0, env) } ?? Limits()
    let texts = [
      ("cgroup.controllers", "cpuset cpu io memory hugetlb pids rdma misc"),
      ("cgroup.procs", members.map { String($0.number) }.joined(separator: "\n")),
      ("cpu.max", (limits.cpu > 0 ? String(max(1000, limits.cpu *| 100)) : "max") + " 100000"),
      ("cpu.stat", processorStatistics(of: members, limit: limits.cpu, env)),
      ("cpu.weight", String(limits.weight)),
      ("memory.current", String(members.reduce(0) { $0 +| $1.memory })),
      ("memory.max", limits.memory > 0 ? String(limits.memory / 4096 * 4096) : "max"),
      ("pids.current", String(members.count)),
    ]
    return texts.map { (folder + "/" + $0, FileNode(.text($1 + "\n"))) }
  }

  /// The text of `cpu.stat`, counting only processes that still run. A period is 100 ms.
  private static func processorStatistics(
    of members: [ProcessEntry], limit: Int64, _ env: some ProcessTableSource
  ) -> String {
    let busy = members.filter { $0.cpu > 0 }.map {
      (milliseconds: (env.now - $0.startedAt).count, entry: $0)
    }
    let used = busy.reduce(0) { $0 +| $1.milliseconds *| $1.entry.cpu }
    let waited = busy.reduce(0) { $0 +| $1.milliseconds *| $1.entry.throttled }
    let periods = limit > 0 ? (busy.map(\.milliseconds).max() ?? 0) / 100 : 0
    return
      "usage_usec \(used)\nuser_usec \(used)\nsystem_usec 0\nnr_periods \(periods)\nnr_throttled \(waited > 0 ? periods : 0)\nthrottled_usec \(waited)"
  }

  /// Divides a container's CPU limit among its processes in proportion to their demand, if they
  /// exceed it.
  static func throttle(
    _ entries: inout [ProcessEntry], at place: ProcessContext.Place, _ env: some ProcessTableSource
  ) {
    let demand = entries.reduce(0) { $0 +| $1.cpu }
    guard demand > 0, case let limit = limits(of: place, env).cpu, limit > 0, demand > limit else {
      return
    }
    for index in entries.indices {
      let share = entries[index].cpu.multiplied(by: limit, dividedBy: demand)
      entries[index].throttled = entries[index].cpu - share
      entries[index].cpu = share
    }
  }

  /// A cgroup's CPU limit in millicores and memory limit in bytes, each zero if unlimited, and its
  /// `cpu.weight`.
  private struct Limits {
    var cpu: Int64 = 0
    var memory: Int64 = 0
    var weight: Int64 = 100
  }

  private static func limits(
    of place: ProcessContext.Place, _ env: some ProcessTableSource
  ) -> Limits {
    if case .container(let host, "", let id) = place, let engine = env.docker.engine(on: host),
      let index = engine.container(id)
    {
      let limits = engine.containers[index].limits
      return Limits(cpu: limits.cpu, memory: limits.memory)
    }
    guard let container = env.container(at: place) else { return Limits() }
    let resources = container.spec.resources
    // The kubelet's `MilliCPUToShares`, then runc 1.2's `ConvertCPUSharesToCgroupV2Value`.
    let shares = max(2, min(256_000, resources.requests["cpu"]?.milliValue ?? 0) *| 1024 / 1000)
    return Limits(
      cpu: container.limit("cpu")?.milliValue ?? 0, memory: container.limit("memory")?.value ?? 0,
      weight: 1 + (shares - 2) * 9999 / 262_142)
  }
}
