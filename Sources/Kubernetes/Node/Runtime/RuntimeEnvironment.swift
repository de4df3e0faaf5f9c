import Files
import Messages
import Resources
import Servers
import Simulation
import Store

/// The state that the container runtime works on.
///
/// Runtime operations are reentrant: a signal can end a container, whose owner restarts it within the
/// same event. They therefore take the environment `inout` and reach the runtime's state through it.
package protocol RuntimeEnvironment {
  var runtime: ContainerRuntime { get set }
  var files: Disks { get set }
  var now: Instant { get }
  var limitations: LimitationLog { get set }
  var kubelets: Kubelets { get }

  func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer?
  func servers(at place: ProcessContext.Place) -> [RunningServer]
}

/// The process control that `ContainerLifecycle` needs.
package protocol LifecycleEnvironment: RuntimeEnvironment {
  var registry: ImageRegistry { get }
  var sessions: PagedDictionary<ProcessContext.Place, ShellSession> { get set }

  func programs(at place: ProcessContext.Place) -> [Int]
  @discardableResult mutating func start(_ process: ProcessSpec, cause: EventID?) -> Int
  mutating func signal(_ pid: Int, _ name: String, cause: EventID?) -> Bool
  mutating func freeze(_ pid: Int, _ isFrozen: Bool, cause: EventID?)
  mutating func removePrograms(in place: ProcessContext.Place)
  mutating func endAll(in place: ProcessContext.Place)
  mutating func endFaults(at place: ProcessContext.Place)
  mutating func startServer(at place: ProcessContext.Place, cause: EventID)
  mutating func send(
    _ signal: String, toServer index: Int, at place: ProcessContext.Place, cause: EventID?)
  mutating func serveQueuedRequests(at place: Place, cause: EventID?)
}

/// What `ServerRunner` reads about a container, and where it reports the effects of a server.
package protocol ServerEnvironment: RuntimeEnvironment {
  func variables(at place: ProcessContext.Place) -> StringMap
  func folder(at place: ProcessContext.Place) -> String
  func fileView(at place: ProcessContext.Place) -> FileView
  func networkPeers(of place: ProcessContext.Place) -> [ProcessContext.Place]
  /// Replaces certificates with empty files, because signing them is slow and control plane
  /// components only check that they exist.
  func emptyingCertificates(in view: FileView) -> FileView
  func isFirstProcess(_ server: RunningServer, at place: ProcessContext.Place) -> Bool
  func placeholderTask(at place: ProcessContext.Place, process: Int?) -> PlaceholderServer.Task

  mutating func report(_ limitation: Limitation, at place: ProcessContext.Place, process: Int?)
  /// Performs a request that a server makes to another server.
  mutating func answer(_ question: UpstreamRequest, from place: ProcessContext.Place, depth: Int)
    -> UpstreamResponse
  mutating func writeFiles(_ changes: [FileChange])
  /// Updates the open ports of the container's network namespace to match its servers.
  mutating func wireServers(at place: ProcessContext.Place, cause: EventID?)
  /// Charges microseconds of CPU time to a container.
  mutating func note(work: Int64, at place: ProcessContext.Place)
  /// Applies the memory limit to a new server and times its initialization. Returns false if it was killed.
  mutating func admit(_ server: RunningServer, at place: Place, cause: EventID) -> Bool
  /// Records that an API server is waiting for etcd.
  mutating func awaitStore(at place: ProcessContext.Place)
  /// Handles SIGSTOP and SIGCONT.
  mutating func suspend(container place: Place, _ isSuspended: Bool, cause: EventID?)
  mutating func clusterServerStarted(
    _ server: RunningServer, at place: ProcessContext.Place, cause: EventID)
  mutating func startClusterProgram(_ host: inout ServerHost, at place: ProcessContext.Place)
    throws(ServerHalt) -> ClusterProgram
  func startProxyProgram(_ host: inout ServerHost) throws(ServerHalt) -> any Server
  mutating func serverExited(for pid: Int, _ status: Int32, cause: EventID?)
  mutating func notifyOwner(
    of place: ProcessContext.Place, ended status: Int32, isOutOfMemory: Bool,
    afterMicroseconds delay: Int64, cause: EventID?)
}
