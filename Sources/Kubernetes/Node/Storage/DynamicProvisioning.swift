import ClusterAPI
import Controllers
import Files
import Messages
import Resources
import Simulation
import Store
import Tree

/// The state that dynamic provisioning reads and changes.
package protocol ProvisioningEnvironment {
  var provisioners: [Provisioner] { get set }
  var files: Disks { get set }
  var limitations: LimitationLog { get set }
  var api: APIServer { get }
  var kubelets: Kubelets { get }
  var hasCloud: Bool { get }

  mutating func scheduleWake(
    _ wake: TimerReason, ofProvisioner name: String, afterMicroseconds delay: Int64, cause: EventID?
  )
}

/// Creates, expands and reclaims the volumes of claims.
package enum DynamicProvisioning {
  /// Registers the provisioner that a container's program implements, and processes the existing
  /// claims and volumes.
  package static func start(
    _ program: String, at place: ProcessContext.Place, cause: EventID?,
    _ env: inout some ProvisioningEnvironment
  ) {
    guard let provisioner = Provisioner(program: program, at: place) else { return }
    env.provisioners.removeAll { $0.place == place }
    env.provisioners.insert(provisioner, at: 0)
    resync(cause: cause, &env)
  }

  /// A container has ended. Another instance of its provisioner, if there is one, takes over its claims.
  package static func stop(
    at place: ProcessContext.Place, _ env: inout some ProvisioningEnvironment
  ) {
    guard let index = env.provisioners.firstIndex(where: { $0.place == place }) else { return }
    let name: String = env.provisioners.remove(at: index).name
    guard let next = provisioner(named: name, &env) else { return }
    env.provisioners[next].claimsInProgress = []
    env.provisioners[next].isRetryDue = false
    resync(cause: nil, &env)
  }

  /// The ticket of a write to a volume.
  private static let write = Ticket(1)

  /// Schedules a retry after a write that failed transiently.
  package static func receive(
    _ response: Response, _ ticket: Ticket, _ effects: inout Effects,
    _ env: inout some ProvisioningEnvironment
  ) {
    guard ticket == write, response.failure?.isTransient == true,
      let index = provisioner(named: effects.sender.name, &env), !env.provisioners[index].isRetryDue
    else { return }
    env.provisioners[index].isRetryDue = true
    effects.wake(effects.sender, .reconcile, after: .seconds(15), background: true)
  }

  private static func resync(cause: EventID?, _ env: inout some ProvisioningEnvironment) {
    for kind in [Catalog.claims, Catalog.volumes] {
      for record in env.api.store.tables[kind].sorted() { observe(record, cause: cause, &env) }
    }
  }

  /// Returns the index of the named provisioner, or nil if it is not running. The cloud's driver
  /// needs no pod, and is added on first use.
  private static func provisioner(named name: String, _ env: inout some ProvisioningEnvironment)
    -> Int?
  {
    if let index = env.provisioners.firstIndex(where: { $0.name == name }) { return index }
    guard Provisioner.isCloudDriver(name, hasCloud: env.hasCloud) else { return nil }
    env.provisioners.append(Provisioner(name, .cloud))
    return env.provisioners.count - 1
  }

  /// Why the provisioner of a class cannot create a claim's volume, or cannot expand it.
  package static func reason(
    _ claim: Object<PersistentVolumeClaim>, _ storageClass: Object<StorageClass>,
    _ env: some ProvisioningEnvironment
  ) -> Reason? {
    var env = env
    let name: String = VolumeBinder.driver(of: storageClass)
    let running: Provisioner? = provisioner(named: name, &env).map { env.provisioners[$0] }
    var rule: Reason.Rule = .missing(.program(name), namedBy: .field("provisioner"))
    var isOfClass: Bool = claim.status.capacity["storage"] == nil
    var problem = Text("is not running in this cluster", "没有在本集群中运行")
    if let size = claim.status.capacity["storage"] {
      let requested: Quantity = claim.spec.resources.requests["storage"] ?? .zero
      guard running?.disks != .cloud, size < requested else { return nil }
      rule = .exceeded(
        .field("spec.resources.requests.storage"), needed: requested.text, limit: size.text)
      problem = Text("cannot expand a volume beyond its \(size.text)", "无法把 \(size.text) 的卷扩容")
    } else if let running {
      guard let (field, value, _) = running.refusal(of: claim) else { return nil }
      isOfClass = field == "volumeBindingMode"
      if isOfClass, storageClass.volumeBindingMode != value { return nil }
      let setting: String = field + (value.map { " " + $0 } ?? "")
      rule = .invalid(.field(field), value: value)
      problem = Text("does not support \(setting)", "不支持 \(setting)")
    }
    return Reason(
      .init(claim), rule,
      Text(
        "\(claim.title) has class \(storageClass.name), whose provisioner \(name) \(problem.english)",
        "\(claim.title) 使用存储类 \(storageClass.name)，其制备器 \(name) \(problem.chinese)"),
      fix: Text(
        "\(running == nil ? "Run that provisioner" : "Create a claim that it supports"), or use another StorageClass",
        "\(running == nil ? "运行该制备器" : "创建该制备器支持的 PVC")，或改用其他 StorageClass"),
      evidence: [
        .describe(claim, shows: storageClass.name),
        .describe(storageClass, shows: storageClass.provisioner),
      ]
    ).owned(by: isOfClass ? .init(storageClass) : nil)
  }

  /// Reports a limitation if a claim waits for a provisioner that is not simulated.
  private static func noteProvisioner(
    of claim: Object<PersistentVolumeClaim>, _ env: inout some ProvisioningEnvironment
  ) {
    guard claim.spec.volumeName.isEmpty,
      let name = claim.metadata.annotations[VolumeBinder.provisioner],
      ![Provisioner.localPath, Provisioner.minikube].contains(name),
      provisioner(named: name, &env) == nil,
      let note = KubeletLimitations.storageDriver(name)
    else { return }
    env.limitations.report(note)
  }

  /// Notifies the provisioners that a claim, volume or StorageClass has changed, as a watch would.
  package static func observe(
    _ record: any Record, cause: EventID?, _ env: inout some ProvisioningEnvironment
  ) {
    if let claim = record as? Object<PersistentVolumeClaim> {
      scheduleExpansion(of: claim, cause: cause, &env)
      noteProvisioner(of: claim, &env)
      guard claim.spec.volumeName.isEmpty, !claim.metadata.isBeingDeleted,
        let name = claim.metadata.annotations[VolumeBinder.provisioner],
        let index = provisioner(named: name, &env),
        !env.provisioners[index].claimsInProgress.contains(claim.uid),
        let storageClass = storageClass(of: claim, env),
        storageClass.volumeBindingMode != "WaitForFirstConsumer"
          || claim.metadata.annotations[VolumeBinder.selectedNode] != nil
      else { return }
      env.provisioners[index].claimsInProgress.append(claim.uid)
      env.scheduleWake(
        .provision(claim.key, isReady: false), ofProvisioner: name,
        afterMicroseconds: Effects.messageDelay, cause: cause)
    } else if let volume = record as? Object<PersistentVolume> {
      guard volume.status.phase == "Released", !volume.metadata.isBeingDeleted,
        volume.spec.persistentVolumeReclaimPolicy == "Delete",
        let name = volume.metadata.annotations[VolumeAnnotation.provisionedBy],
        provisioner(named: name, &env) != nil
      else { return }
      env.scheduleWake(
        .reclaim(volume.key), ofProvisioner: name, afterMicroseconds: 1_500_000, cause: cause)
    } else if record is Object<StorageClass> {
      // A real provisioner retries a claim whose class is missing.
      for case let claim as Object<PersistentVolumeClaim> in env.api.store.tables[Catalog.claims]
        .sorted()
      where claim.spec.storageClassName == record.name && claim.spec.volumeName.isEmpty {
        observe(claim, cause: cause, &env)
      }
    }
  }

  /// Schedules the expansion of a cloud disk whose bound claim now requests more storage.
  private static func scheduleExpansion(
    of claim: Object<PersistentVolumeClaim>, cause: EventID?,
    _ env: inout some ProvisioningEnvironment
  ) {
    guard claim.status.phase == "Bound", let requested = claim.spec.resources.requests["storage"],
      let volume = env.api.store.get(PersistentVolume.self, ObjectKey("", claim.spec.volumeName)),
      let size = claim.status.capacity["storage"], size < requested,
      let name = volume.metadata.annotations[VolumeAnnotation.provisionedBy],
      let index = provisioner(named: name, &env), env.provisioners[index].disks == .cloud
    else { return }
    env.scheduleWake(
      .expand(claim.key), ofProvisioner: name, afterMicroseconds: 2_000_000, cause: cause)
  }

  private static func expand(
    _ key: ObjectKey, _ index: Int, _ effects: inout Effects, _ env: some ProvisioningEnvironment
  ) {
    guard let claim = env.api.store.get(PersistentVolumeClaim.self, key),
      let requested = claim.spec.resources.requests["storage"]
    else { return }
    let capacity: Value = ["capacity": ["storage": .string(requested.text)]]
    var volumePatch = Request(.patch, Catalog.volumes, name: claim.spec.volumeName)
    volumePatch.body = .tree(["spec": capacity])
    var claimPatch = Request(
      .patch, Catalog.index(of: PersistentVolumeClaim.self), namespace: key.namespace,
      name: key.name)
    claimPatch.subresource = "status"
    claimPatch.body = .tree(["status": capacity])
    for var request in [volumePatch, claimPatch] {
      request.patchType = .merge
      request.user = .component("provisioner")
      request.manager = env.provisioners[index].name
      effects.send(request, write)
    }
  }

  private static func storageClass(
    of claim: Object<PersistentVolumeClaim>, _ env: some ProvisioningEnvironment
  ) -> Object<StorageClass>? {
    env.api.store.get(StorageClass.self, ObjectKey("", claim.spec.storageClassName ?? ""))
  }

  /// Handles a provisioner's timer. Returns false if there was nothing to do.
  package static func wake(
    _ wake: TimerReason, _ name: String, _ effects: inout Effects,
    _ env: inout some ProvisioningEnvironment
  ) -> Bool {
    guard let index = provisioner(named: name, &env) else { return false }
    switch wake {
    case .provision(let key, let isReady): provision(key, isReady: isReady, index, &effects, &env)
    case .reconcile:
      env.provisioners[index].isRetryDue = false
      resync(cause: effects.event, &env)
    case .expand(let key): expand(key, index, &effects, env)
    case .reclaim(let key):
      guard let volume = env.api.store.get(PersistentVolume.self, key),
        volume.status.phase == "Released"
      else { return false }
      if let path = HostPath(volume.spec.hostPath)?.path {
        for node in env.kubelets.names { env.files.forget(path, of: DiskName.host(node)) }
      }
      var request = Request(.delete, Catalog.volumes, name: key.name)
      request.user = .component("provisioner")
      effects.send(request, write)
    default: return false
    }
    return true
  }

  /// Provisions a claim's volume in two steps. The first checks the claim and waits for the disk.
  /// The second, with `isReady`, creates the PersistentVolume.
  private static func provision(
    _ key: ObjectKey, isReady: Bool, _ index: Int, _ effects: inout Effects,
    _ env: inout some ProvisioningEnvironment
  ) {
    guard let claim = env.api.store.get(PersistentVolumeClaim.self, key) else { return }
    guard claim.spec.volumeName.isEmpty, let storageClass = storageClass(of: claim, env) else {
      return env.provisioners[index].claimsInProgress.removeAll { $0 == claim.uid }
    }
    func recordEvent(_ reason: String, _ message: String, isWarning: Bool = false) {
      let draft = EventDraft(object: claim, reason: reason, message: message, isWarning: isWarning)
      env.provisioners[index].recorder.record(draft, &effects)
    }
    guard isReady else {
      recordEvent(
        "Provisioning", "External provisioner is provisioning volume for claim \"\(key.text)\"")
      if let refusal = env.provisioners[index].refusal(of: claim) {
        recordEvent(
          "ProvisioningFailed",
          "failed to provision volume with StorageClass \"\(storageClass.name)\": \(refusal.message)",
          isWarning: true)
        // A real provisioner retries with back-off, but would fail the same way; no retry is scheduled here.
        return
      }
      // Creating and formatting a disk takes time.
      return effects.wake(
        .provisioner(env.provisioners[index].name), .provision(key, isReady: true),
        after: .seconds(env.provisioners[index].disks == .sharedFolders ? 0 : 2))
    }
    env.provisioners[index].claimsInProgress.removeAll { $0 == claim.uid }
    let node =
      claim.metadata.annotations[VolumeBinder.selectedNode] ?? env.kubelets.names.first ?? ""
    var request = Request(.create, Catalog.volumes)
    request.body = .tree(
      env.provisioners[index].volume(
        for: claim, storageClass, on: env.api.store.get(Node.self, ObjectKey("", node))))
    request.user = .component("provisioner")
    request.manager = env.provisioners[index].name
    effects.send(request, write)
    recordEvent("ProvisioningSucceeded", "Successfully provisioned volume pvc-\(claim.uid)")
  }
}
