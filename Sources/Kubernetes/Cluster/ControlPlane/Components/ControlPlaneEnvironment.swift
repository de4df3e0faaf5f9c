import Files
import Servers
import Simulation

/// The state that the control plane's static pods depend on, and the operations that start and stop its components.
///
/// `set(_:down:cause:)` is reentrant, so read `controlPlane` again after calling it.
protocol ControlPlaneEnvironment {
  var controlPlane: ControlPlane? { get set }
  var kubelets: Kubelets { get set }
  var faults: Faults { get set }
  var api: APIServer { get set }
  var files: Disks { get set }
  var unitLog: UnitLog { get set }
  var limitations: LimitationLog { get set }
  var now: Instant { get }
  var interpreter: any Interpreter { get }

  func listener(on address: String, _ port: UInt16, from place: Place) -> (
    place: Place, port: UInt16
  )?
  func servers(at place: ProcessContext.Place) -> [RunningServer]
  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
  mutating func set(_ component: Component, down isDown: Bool, cause: EventID?)
  mutating func updateReach()
  mutating func setMember(_ index: Int, up isUp: Bool, cause: EventID?)
  mutating func giveUpLease(of component: Component)
  mutating func startServer(at place: ProcessContext.Place, cause: EventID)
  mutating func cancelExit(ofContainer name: String, pod uid: String, on node: String)
}

extension ControlPlaneEnvironment {
  func clusterProgram(at place: Place) -> ClusterProgram? {
    servers(at: place).first?.server as? ClusterProgram
  }

  /// True for an API server whose local etcd runs, but no longer listens where the server connected.
  func hasLostEtcd(_ part: ControlPlane.Part) -> Bool {
    guard let plane = controlPlane,
      let target = clusterProgram(at: plane.place(of: part))?.etcdEndpoint,
      let member = plane.parts.first(where: { $0.container == "etcd" && $0.node == part.node }),
      let etcd = clusterProgram(at: plane.place(of: member))?.etcd,
      !etcd.clients.contains(where: { $0.accepts(target) })
    else { return false }
    return listener(on: "\(target.address)", target.port, from: plane.place(of: part)) == nil
  }

  func staticPodReader(on node: String) -> StaticPodReader {
    StaticPodReader(node: node, files: files, api: api, interpreter: interpreter, now: now)
  }
}
