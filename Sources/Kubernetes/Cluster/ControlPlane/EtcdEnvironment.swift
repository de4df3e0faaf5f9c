import Files
import Simulation

/// The state that etcd works on, and where it reports its effects.
protocol EtcdEnvironment: OccurrenceRecorder {
  var etcd: Etcd { get set }
  /// Its store holds the keys that are API objects, and the revision.
  var api: APIServer { get set }
  var storeAccess: StoreAccess { get set }
  var storeWatchers: [Int] { get set }
  var snapshots: [StoreSnapshot] { get set }
  var files: Disks { get set }
  var sideEffectCount: Int { get set }
  var now: Instant { get }
  var controlPlane: ControlPlane? { get }
  var isManaged: Bool { get }
  var processes: PagedArray<Process> { get }

  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
  mutating func resolve(_ pid: Int, _ answer: SyscallResult, cause: EventID)
  mutating func announce(since historyIndex: Int, cause: EventID, background: Bool)
  mutating func exit(_ component: Component, _ status: Int32, cause: EventID?)
  mutating func answerWaiting(cause: EventID?)
  mutating func writeEtcdLog(_ lines: [EtcdLog.Line])
  /// Called after a restore, with the index of its first change in the store's history.
  mutating func storeWasRestored(since index: Int)
}

extension EtcdEnvironment {
  var keyspace: Keyspace { Keyspace(etcd: etcd, api: api) }
  var etcdLog: EtcdLog { EtcdLog(etcd: etcd, now: now) }
}
