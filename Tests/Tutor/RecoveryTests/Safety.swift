import Cluster
import Resources
import Store

/// What a real system guarantees even during faults. It sees every write, and the machines after every line.
struct Safety {
  private var revision: Int64
  private var eventCount: Int
  /// The UIDs of the objects that were deleted, or whose deletion has begun.
  private var deleted: Set<String> = []
  /// The ConfigMaps whose creation a command saw acknowledged. No script deletes one.
  private var acknowledged: [Object<ConfigMap>] = []

  init(_ world: World) {
    revision = world.api.store.revision
    eventCount = world.journal.count
  }

  mutating func check(_ world: World) throws(Violation) {
    let store = world.api.store
    try require(store.revision >= revision, "the revision never falls", "\(store.revision)")
    for number in eventCount..<world.journal.count {
      guard case .response(let response, .process, _)? = world.journal[number]?.signal.body,
        response.isCreated, let map = response.record as? Object<ConfigMap>
      else { continue }
      acknowledged.append(map)
    }
    for number in revision..<store.revision {
      if let change = store.change(number + 1), change.kind != Catalog.leases { try check(change) }
    }
    revision = store.revision
    eventCount = world.journal.count
    for map in acknowledged {
      try require(
        store.get(ConfigMap.self, map.key)?.uid == map.uid, "etcd keeps an acknowledged write",
        map.name)
    }
    try requireDistinct(
      world.all(PersistentVolumeClaim.self).map(\.spec.volumeName), "a volume has one claim")
    try requireDistinct(
      world.all(Service.self).map(\.spec.clusterIP).filter { $0 != "None" },
      "no two Services share an address")
    try require(
      world.etcd.leader == nil || world.etcd.hasQuorum, "etcd has a leader only with a quorum", "")
    try checkMachines(world)
  }

  private mutating func check(_ change: Change) throws(Violation) {
    let record = change.record
    let name = change.key.text
    if change.new == nil || record.isBeingDeleted { deleted.insert(record.uid) }
    guard let old = change.old else { return }
    guard let new = change.new else {
      if let set = old as? Object<ReplicaSet>, set.spec.replicas != 0, set.namespace == "default",
        let owner = set.metadata.controllerUID
      {
        try require(deleted.contains(owner), "only an object without an owner is collected", name)
      }
      return
    }
    try require(
      !old.isBeingDeleted
        || new.isBeingDeleted
          && new.metadata.finalizers.allSatisfy(old.metadata.finalizers.contains),
      "a deletion is never undone", name)
    switch (old, new) {
    case (let old as Object<Pod>, let new as Object<Pod>):
      try require(
        ["", new.spec.nodeName].contains(old.spec.nodeName), "a pod keeps its node", name)
      try require(
        !old.body.isTerminal || new.body.isTerminal, "a finished pod stays finished", name)
      try require(
        old.metadata.labels.allSatisfy { new.metadata.labels[$0.key] != nil },
        "no component undoes a user's label", name)
    case (let old as Object<PersistentVolumeClaim>, let new as Object<PersistentVolumeClaim>):
      try require(
        ["", new.spec.volumeName].contains(old.spec.volumeName), "a claim keeps its volume", name)
    case (let old as Object<PersistentVolume>, let new as Object<PersistentVolume>):
      try require(
        old.status.phase != "Bound" || old.spec.claimRef?.uid == new.spec.claimRef?.uid,
        "a bound volume keeps its claim", name)
    case (let old as Object<Job>, let new as Object<Job>):
      try require(
        new.status.succeeded >= old.status.succeeded && new.status.failed >= old.status.failed,
        "a Job's counts never fall", name)
    default: break
    }
  }

  /// A status can be stale, so this reads the sandboxes and containers themselves.
  private func checkMachines(_ world: World) throws(Violation) {
    let workers = world.kubelets.names.flatMap { world.kubelets[$0]?.workers.values ?? [] }
    try requireDistinct(
      workers.filter { !$0.hasNoLiveContainers && !$0.pod.spec.hostNetwork }.map(\.address),
      "no two live pods share an address")
    for engine in world.dockers {
      try requireDistinct(
        engine.containers.flatMap(\.endpoints).map(\.address), "no two containers share an address")
      for container in engine.containers {
        let limit = ["once": 0, "stopped": 0, "failing": 2][container.name] ?? .max
        try require(container.restarts <= limit, "Docker follows a restart policy", container.name)
      }
    }
  }

  private func requireDistinct(_ values: [String], _ rule: String) throws(Violation) {
    var seen: Set<String> = []
    for value in values where !value.isEmpty {
      try require(seen.insert(value).inserted, rule, value)
    }
  }
}
