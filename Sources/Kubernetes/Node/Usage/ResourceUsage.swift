import Files
import Resources
import Servers
import Simulation
import Tree

/// The state from which the usage of containers and nodes is derived.
package protocol UsageEnvironment: RuntimeEnvironment {
  var api: APIServer { get }
  var registry: ImageRegistry { get }

  func programs(at place: ProcessContext.Place) -> [Int]
  func status(ofProcess pid: Int) -> ProcessStatus
  func container(at place: ProcessContext.Place) -> ContainerView?
}

/// The CPU, memory and disk usage of containers and nodes. A program uses a small base amount, plus what it asks for.
package enum ResourceUsage {
  /// The memory of a small program such as a shell, in bytes.
  package static let programMemory: Int64 = 1 << 20
  /// The largest simulated hardware. These bounds keep sums and percentages of usage within 64 bits.
  private static let maximumBytes: Int64 = 1 << 50
  private static let maximumCores: Int64 = 8192

  /// The usage of a container's programs: CPU in millicores, memory in bytes.
  package static func usage(of place: ProcessContext.Place, _ env: some UsageEnvironment) -> (
    cpu: Int64, memory: Int64
  ) {
    var cpu: Int64 = 0
    var memory: Int64 = 0
    for pid in env.programs(at: place) {
      let process = env.status(ofProcess: pid)
      cpu += process.cpu
      memory += process.memory + Self.programMemory
    }
    for server in env.servers(at: place) { memory += server.memory }
    return (cpu, memory)
  }

  /// The memory that a container may use: its limit, or all that its machine has.
  package static func memoryLimit(of place: ProcessContext.Place, _ env: some UsageEnvironment)
    -> Int64
  {
    if let limit = env.runtime.standaloneContainer(at: place)?.spec.memory, limit > 0 {
      return min(limit, maximumBytes)
    }
    guard case .container(let node, _, _) = place else { return 64 << 30 }
    if let limit = limit("memory", at: place, env)?.value, limit > 0 {
      return min(limit, maximumBytes)
    }
    return capacity("memory", of: node, env) ?? 8 << 30
  }

  /// Returns a pod container's limit without building a `ContainerView`, which would look up the
  /// image.
  private static func limit(_ resource: String, at place: Place, _ env: some UsageEnvironment)
    -> Quantity?
  {
    guard case .container(let node, let uid, let name) = place,
      let pod = env.kubelets.worker(uid, on: node)?.pod, let spec = pod.spec.container(name)
    else { return nil }
    return pod.limit(resource, of: spec)
  }

  /// The cores or bytes of a node's hardware, which an edit of the Node's status does not change.
  package static func capacity(_ resource: String, of node: String, _ env: some UsageEnvironment)
    -> Int64?
  {
    let machine: Object<Node>? =
      env.kubelets[node]?.reports.machine ?? env.api.store.get(Node.self, ObjectKey("", node))
    guard let amount = machine?.status.capacity[resource] else { return nil }
    return min(max(0, amount.clampedValue), resource == "cpu" ? maximumCores : maximumBytes)
  }

  /// A container's CPU limit in millicores, or nil for no limit.
  package static func processorLimit(of place: ProcessContext.Place, _ env: some UsageEnvironment)
    -> Int64?
  {
    guard let limit = limit("cpu", at: place, env)?.milliValue, limit > 0 else { return nil }
    // Cap the limit at 1,000 cores.
    return min(limit, 1_000_000)
  }

  /// A container's usage in nanocores and bytes, given the nanocores that its servers spend on requests.
  package static func containerUsage(
    at place: ProcessContext.Place, serving: Int64, _ env: some UsageEnvironment
  ) -> (cpu: Int64, memory: Int64) {
    let program: String = env.runtimeContainer(at: place)?.words.first ?? ""
    return containerUsage(at: place, running: program, serving: serving, env)
  }

  /// Like `containerUsage(at:serving:_:)`, for a caller that already knows the container's program.
  package static func containerUsage(
    at place: ProcessContext.Place, running program: String, serving: Int64,
    _ env: some UsageEnvironment
  ) -> (cpu: Int64, memory: Int64) {
    let current = usage(of: place, env)
    var cpu = min(current.cpu, 1_000_000) * 1_000_000 + serving
    var memory = current.memory
    if let idle = IdleUsage.of(program) {
      cpu += idle.cpu * 1_000_000
      memory = max(memory, min(idle.memory << 20, memoryLimit(of: place, env)))
    }
    if let limit = processorLimit(of: place, env) { cpu = min(cpu, limit * 1_000_000) }
    return (cpu, memory)
  }

  /// The usage of a node outside its pods, in nanocores and bytes.
  package static func systemUsage(of node: String, _ env: some UsageEnvironment) -> (
    cpu: Int64, memory: Int64
  ) {
    let hostPrograms = usage(of: .host(node), env)
    return (
      (IdleUsage.node.cpu + min(hostPrograms.cpu, 1_000_000)) * 1_000_000,
      IdleUsage.node.memory << 20 + hostPrograms.memory
    )
  }

  /// The size and usage of a node's disk in bytes. The usage is 2 GiB for the system plus three
  /// times the images' download size, for their packed and unpacked copies.
  package static func diskSpace(of node: String, _ env: some UsageEnvironment) -> (
    size: Int64, used: Int64
  ) {
    let size: Int64 = capacity("ephemeral-storage", of: node, env) ?? 20 << 30
    let images = env.kubelets[node].map { env.registry.bytes(of: $0) } ?? 0
    return (size, min(size, 2 << 30 + 3 * images))
  }
}

extension ImageRegistry {
  /// The total compressed size of a node's images, in bytes.
  package func bytes(of kubelet: Kubelet) -> Int64 {
    kubelet.images.map { $0 }.sortedByBytes().reduce(0) { $0 + (find($1)?.size ?? 0) }
  }
}
