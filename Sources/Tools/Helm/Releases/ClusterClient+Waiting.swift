import Cluster
import Kubectl
import Simulation
import Tree

// Waits for objects, and runs hooks, for the commands that change a release.
//
// A simulated program runs again from its start after each API response, and `once` caches a
// finished step across those runs. `recovered()` returns a Helm error's message, but rethrows the
// `Halt` that only suspends the program.
extension ClusterClient {
  /// Waits until each object is ready or has failed. Throws on any failure or on timeout.
  mutating func wait(for objects: [Target], timeout: GoDuration, _ readiness: (Value) -> Readiness)
    throws(Halt)
  {
    let deadline: Instant? = deadline(timeout)
    var problems: [String] = []
    var hasTimedOut: Bool = false
    for object in objects where !object.name.isEmpty {
      // Nil means that the object does not exist. After a timeout, the rest are only checked once.
      let state: Readiness? = try once { cluster throws(Halt) in
        let live: Value? = try cluster.get(object)
        var state: Readiness? = live.map(readiness)
        if state?.isSettled == true || hasTimedOut { return state }
        let watch: WatchID = try cluster.session.watch(
          object, since: live?.string(at: "metadata", "resourceVersion") ?? "")
        while state?.isSettled != true,
          let event = try cluster.session.system.nextEvent(watch, until: deadline)
        {
          state = event.type == .deleted ? nil : readiness(event.record.tree)
        }
        return state
      }
      if state?.isSettled != true { hasTimedOut = true }
      if let detail = state == nil
        ? "status: NotFound, message: Resource not found" : state?.errorDetail
      {
        session.system.explain(blockedBy: object.subject)
        problems.append("\(Self.title(object)) not ready. \(detail)")
      }
    }
    if hasTimedOut { problems.append("context deadline exceeded") }
    if !problems.isEmpty { throw .helm(problems.joined(separator: "\n")) }
  }

  /// Waits for the objects if `--wait` is in effect.
  mutating func wait(for objects: [Target], _ options: ReleaseOptions) throws(Halt) {
    guard options.waits else { return }
    try wait(for: objects, timeout: options.timeout) {
      Readiness.of($0, waitsForJobs: options.flags.bool("wait-for-jobs"))
    }
  }

  mutating func waitUntilGone(_ objects: [Target], timeout: GoDuration) throws(Halt) {
    let deadline: Instant? = deadline(timeout)
    var problems: [String] = []
    for object in objects {
      guard let uid = try get(object)?.string(at: "metadata", "uid"),
        try !session.waitUntilGone(object, uid: uid, until: deadline)
      else { continue }
      problems.append(
        "\(Self.title(object)) still exists. status: Terminating, message: Resource scheduled for deletion"
      )
    }
    if problems.isEmpty { return }
    throw .helm((problems + ["context deadline exceeded"]).joined(separator: "\n"))
  }

  /// A timeout of zero means 30 seconds.
  private mutating func deadline(_ timeout: GoDuration) -> Instant? {
    session.deadline(timeout.nanoseconds > 0 ? timeout : GoDuration(nanoseconds: 30_000_000_000))
  }

  private static func title(_ object: Target) -> String {
    "resource \(object.resource.kind)/\(object.namespace)/\(object.name)"
  }

  /// Runs the hooks of an event one at a time, by weight and then by name.
  mutating func runHooks(
    _ event: String, of release: inout HelmRelease, _ options: ReleaseOptions,
    failure prefix: String? = nil, including isIncluded: (ReleaseHook) -> Bool = { _ in true }
  ) throws(Halt) {
    if options.flags.bool("no-hooks") { return }
    let hooks: [ReleaseHook] = release.hooks
    let order: [Int] = hooks.indices.filter { hooks[$0].runs(on: event) && isIncluded(hooks[$0]) }
      .sorted { (hooks[$0].weight, hooks[$0].name) < (hooks[$1].weight, hooks[$1].name) }
    var finished: [ReleaseHook] = []
    do throws(Halt) {
      for index in order {
        try delete([hooks[index]], on: "before-hook-creation", options)
        if let failure = try runHook(index, event, of: &release, options) {
          try delete([hooks[index]], on: "hook-failed", options)
          try delete(finished, on: "hook-succeeded", options)
          throw Halt.helm(failure)
        }
        finished.append(hooks[index])
      }
      try delete(finished.reversed(), on: "hook-succeeded", options)
    } catch { throw prefix.map(error.wrapped) ?? error }
  }

  /// Returns the error if the hook was created but did not succeed.
  private mutating func runHook(
    _ index: Int, _ event: String, of release: inout HelmRelease, _ options: ReleaseOptions
  ) throws(Halt) -> String? {
    let hook: ReleaseHook = release.hooks[index]
    let objects: [Target]
    do throws(Halt) { objects = try self.objects(in: hook.manifest) } catch {
      throw error.wrapped("unable to build kubernetes object for \(event) hook \(hook.path)")
    }
    var run: Value = ["started_at": .time(session.system.timestamp()), "phase": "Running"]
    release.hooks[index].tree["last_run"] = run
    try update(release)
    var isCreated: Bool = false
    var failure: String? = nil
    do throws(Halt) {
      try create(objects, serverSide: release.usesServerSideApply)
      isCreated = true
      let running: [Target] = objects.filter { ["Job", "Pod"].contains($0.resource.kind) }
      try wait(for: running, timeout: options.timeout, Readiness.ofHook)
    } catch { failure = try error.recovered() }
    run["completed_at"] = .time(session.system.timestamp())
    run["phase"] = failure == nil ? "Succeeded" : "Failed"
    release.hooks[index].tree["last_run"] = run
    if let failure, !isCreated {
      throw .helm("warning: Hook \(event) \(hook.path) failed: \(failure)")
    }
    return failure
  }

  private mutating func delete(_ hooks: [ReleaseHook], on policy: String, _ options: ReleaseOptions)
    throws(Halt)
  {
    for hook in hooks where hook.isDeleted(on: policy) {
      let objects: [Target]
      do throws(Halt) { objects = try self.objects(in: hook.manifest) } catch {
        throw error.wrapped("unable to build kubernetes object for deleting hook " + hook.path)
      }
      try delete(objects)
      if options.waits { try waitUntilGone(objects, timeout: options.timeout) }
    }
  }
}
