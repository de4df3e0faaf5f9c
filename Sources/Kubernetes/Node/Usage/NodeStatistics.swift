import Resources
import Simulation
import Store
import Tree

/// The CPU and memory usage of one cgroup.
package struct CgroupUsage: Sendable {
  package var nanocores: Int64 = 0
  /// CPU time since the start, of the containers and programs that are still running.
  var microseconds: Int64 = 0
  /// The working set in bytes.
  package var memory: Int64 = 0

  package static let zero = CgroupUsage()

  package static func + (left: CgroupUsage, right: CgroupUsage) -> CgroupUsage {
    CgroupUsage(
      nanocores: left.nanocores +| right.nanocores,
      microseconds: left.microseconds +| right.microseconds, memory: left.memory +| right.memory)
  }
}

/// What a kubelet's cAdvisor measures at one moment.
package struct NodeStatistics: Sendable {
  package struct ContainerEntry: Sendable {
    package let name: String
    let image: String
    let id: String
    let cgroup: String
    let startedAt: Instant
    package let usage: CgroupUsage
    /// In millicores and bytes.
    let cpuLimit: Int64?
    let memoryLimit: Int64?
  }

  package struct PodEntry: Sendable {
    package let pod: Object<Pod>
    /// The running containers; never empty.
    package let containers: [ContainerEntry]

    var usage: CgroupUsage { containers.map(\.usage).reduce(CgroupUsage(), +) }
  }

  package let name: String
  let now: Instant
  let cores: Int64
  let memoryCapacity: Int64
  let disk: (size: Int64, used: Int64)
  /// The node's processes outside of pods.
  let system: CgroupUsage
  package let pods: [PodEntry]

  package var usage: CgroupUsage { pods.map(\.usage).reduce(system, +) }
}

extension NodeStatistics {
  package static func measure(_ node: String, _ env: some UsageEnvironment) -> NodeStatistics {
    let workers = env.kubelets[node]?.workers.values ?? []
    let pods = workers.compactMap { worker -> PodEntry? in
      let running = worker.allContainers.filter(\.hasProcesses)
      if running.isEmpty { return nil }
      return PodEntry(
        pod: worker.pod, containers: running.map { entry(of: $0, in: worker, on: node, env) })
    }
    let capacity = env.api.store.get(Node.self, ObjectKey("", node))?.status.capacity
    let system = ResourceUsage.systemUsage(of: node, env)
    let time = IdleUsage.node.cpu *| env.now.milliseconds +| programTime(at: .host(node), env)
    return NodeStatistics(
      name: node, now: env.now, cores: capacity?["cpu"]?.value ?? 0,
      memoryCapacity: capacity?["memory"]?.value ?? 0, disk: ResourceUsage.diskSpace(of: node, env),
      system: CgroupUsage(nanocores: system.cpu, microseconds: time, memory: system.memory),
      pods: pods.sorted { $0.pod.key < $1.pod.key })
  }

  private static func entry(
    of container: ContainerWorker, in worker: PodWorker, on node: String,
    _ env: some UsageEnvironment
  ) -> ContainerEntry {
    let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: container.name)
    let quota = env.runtime.cpuQuotas[place] ?? CPUQuota()
    let serving = min(quota.rate(at: env.now.microseconds), 1_000_000_000) * 1_000
    let current = ResourceUsage.containerUsage(at: place, serving: serving, env)
    let startedAt = container.startedAt ?? env.now
    let age = (env.now - startedAt).count
    let idleMillicores = IdleUsage.of(env.runtimeContainer(at: place)?.words.first ?? "")?.cpu ?? 0
    let limit = ResourceUsage.processorLimit(of: place, env)
    let time = idleMillicores *| age +| quota.total +| programTime(at: place, env)
    let id = container.containerID.replacing("containerd://", with: "")
    return ContainerEntry(
      name: container.name, image: ImageName(container.image).normalized, id: id,
      cgroup: worker.cgroup(of: id), startedAt: startedAt,
      usage: CgroupUsage(
        nanocores: current.cpu, microseconds: limit.map { min(time, $0 *| age) } ?? time,
        memory: current.memory),
      cpuLimit: limit,
      memoryLimit: env.container(at: place)?.spec.resources.limits["memory"]?.value)
  }

  /// The CPU time of the running programs in microseconds: millicores times milliseconds.
  private static func programTime(at place: ProcessContext.Place, _ env: some UsageEnvironment)
    -> Int64
  {
    env.programs(at: place).map(env.status).reduce(0) { total, process in
      total +| process.cpu *| (env.now - process.startedAt).count
    }
  }
}
