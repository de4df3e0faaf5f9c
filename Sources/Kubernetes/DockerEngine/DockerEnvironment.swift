import Files
import Machines
import Messages
import Simulation
import Store

/// What `DockerDaemon`, `DockerNetworking` and `SwarmManager` can use. It excludes Kubernetes.
///
/// A call into the runtime can report a container's exit back to dockerd before it returns, so Docker's
/// state is reached through the environment and is never held across such a call.
package protocol DockerEnvironment {
  var docker: DockerState { get set }
  var registry: ImageRegistry { get set }
  var files: Disks { get set }
  /// The root file system of a machine, without the generated files that retain the world.
  func rootMount(of host: String) -> Mount
  func isDown(_ component: Component) -> Bool
  func isHung(_ component: Component) -> Bool
  mutating func record(_ occurrence: DockerOccurrence, on host: String)
  var now: Instant { get }
  var limitations: LimitationLog { get set }
  mutating func scheduleWake(
    _ wake: DockerWake, on host: String, afterMicroseconds delay: Int64, cause: EventID)

  // MARK: Container runtime

  var runtime: ContainerRuntime { get set }
  func servers(at place: ProcessContext.Place) -> [RunningServer]
  func account(at place: Place, title: Text, inspect: String, logs: String, isPrevious: Bool)
    -> ContainerAccount
  /// Returns an error message if the container cannot start.
  mutating func startContainer(_ spec: ContainerSpec, cause: EventID) -> String?
  @discardableResult
  mutating func signal(container place: ProcessContext.Place, _ name: String, cause: EventID?)
    -> Bool
  mutating func freeze(container place: ProcessContext.Place, _ isFrozen: Bool, cause: EventID?)
  @discardableResult
  mutating func enforceMemoryLimit(at place: Place, cause: EventID) -> Bool
  mutating func remove(container place: ProcessContext.Place)

  // MARK: Clients and health checks

  func status(ofProcess pid: Int) -> ProcessStatus
  /// Standard output, followed by standard error.
  func output(ofProcess pid: Int) -> String
  mutating func start(_ spec: ProcessSpec, cause: EventID?) -> Int
  mutating func kill(_ pid: Int, cause: EventID?)
  mutating func respond(to pid: Int, _ answer: DockerResponse, cause: EventID)

  // MARK: Network

  var fabric: Fabric? { get }
  var machineResolver: String { get }
  var networkSeed: UInt64 { get }
  /// The ports of a machine that is also a node, which dockerd leaves alone.
  func clusterPorts(on host: String) -> [UInt16]
  mutating func materializeNetwork()
  mutating func joinLAN(_ host: String, cause: EventID?)
  mutating func changeFabric(cause: EventID?, _ work: (inout Fabric) -> Void)
}
