import Resources
import Simulation
import Tree

/// The action of `lifecycle.postStart` or `preStop` (`pkg/kubelet/lifecycle/handlers.go`).
enum LifecycleHook {
  case exec([String])
  case get(Probe)
  case sleep(Int64)

  init?(_ handler: Value) {
    if let command = handler["exec"]?["command"]?.array {
      self = .exec(command.compactMap(\.string))
    } else if let seconds = handler["sleep"]?["seconds"]?.int {
      self = .sleep(seconds)
    } else if let get = handler["httpGet"], let probe = try? Probe(tree: ["httpGet": get]) {
      self = .get(probe)
    } else {
      return nil
    }
  }
}

extension Kubelet {
  /// The minimum seconds between SIGTERM and SIGKILL after a preStop hook.
  static let minimumGraceSeconds: Int64 = 2

  /// Starts a lifecycle hook. Returns false if the container has none.
  mutating func runHook(
    _ kind: HookKind, _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) -> Bool {
    guard let handler = spec.rest["lifecycle"]?[kind.rawValue], let hook = LifecycleHook(handler)
    else { return false }
    worker[container: spec.name]?.hook = kind
    let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: spec.name)
    switch hook {
    case .exec(let command):
      var context = ProcessContext()
      context.place = place
      let line = command.map(shellQuoted).joined(separator: " ")
      effects.spawn(ProcessSpec(line: line, context: context, role: .hook(kind)))
    case .sleep(let seconds):
      scheduleHookEnd(kind, 0, worker.uid, spec, after: .seconds(seconds), &effects)
    case .get(let probe):
      if let check = networkCheck(probe, spec, worker.address) {
        effects.ask(check, kind, place)
      } else {
        scheduleHookEnd(kind, 1, worker.uid, spec, after: Milliseconds(1), &effects)
      }
    }
    return true
  }

  /// Schedules a hook's result. A nil status means that the grace period ran out.
  private func scheduleHookEnd(
    _ kind: HookKind, _ status: Int32?, _ uid: String, _ spec: Container,
    after time: Milliseconds, _ effects: inout Effects
  ) {
    effects.wake(
      component, .runtime(pod: uid, container: spec.name, .hooked(kind, status)), after: time)
  }

  /// Handles the end of a hook. `status` is its exit code, or nil if it timed out.
  mutating func hookFinished(
    _ worker: inout PodWorker, _ spec: Container, _ kind: HookKind, _ status: Int32?,
    _ registry: ImageRegistry, _ effects: inout Effects
  ) {
    guard let container = worker[container: spec.name], container.hook == kind
    else { return }
    worker[container: spec.name]?.hook = nil
    switch (kind, container.phase) {
    case (.postStart, .running):
      if status == 0 {
        startProbes(&worker, spec, &effects)
        return sync(&worker, registry, &effects)
      }
      // The hook's output may hold secrets, and is kept out of the events.
      event(
        worker, "FailedPostStartHook", "PostStartHook failed", container: spec.name,
        isWarning: true, &effects)
      event(worker, "Killing", "FailedPostStartHook", container: spec.name, &effects)
      worker[container: spec.name]?.killer = Shared(wrappedValue: .init(kind: nil))
      worker[container: spec.name]?.phase = .stopping(since: effects.now)
      let grace = worker.pod.spec.terminationGracePeriodSeconds ?? 30
      endContainer(&worker, spec.name, grace, registry, &effects)
    case (.preStop, .stopping(let since)):
      if let status, status != 0 {
        event(
          worker, "FailedPreStopHook", "PreStopHook failed", container: spec.name,
          isWarning: true, &effects)
      }
      let elapsedSeconds = (effects.now - since).count / 1000
      terminate(
        worker, spec.name, max(Self.minimumGraceSeconds, container.grace -| elapsedSeconds),
        &effects)
    default: break
    }
  }

  /// Stops a container, running its preStop hook first. The hook counts toward the grace period.
  mutating func endContainer(
    _ worker: inout PodWorker, _ name: String, _ grace: Int64, _ registry: ImageRegistry,
    _ effects: inout Effects
  ) {
    worker[container: name]?.grace = grace
    if grace > 0, let spec = worker.pod.spec.container(name),
      runHook(.preStop, &worker, spec, registry, &effects)
    {
      return scheduleHookEnd(.preStop, nil, worker.uid, spec, after: .seconds(grace), &effects)
    }
    terminate(worker, name, grace, &effects)
  }
}
