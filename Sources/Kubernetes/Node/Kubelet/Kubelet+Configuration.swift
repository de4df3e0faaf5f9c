import Resources
import Simulation

// Checks that keep a pod waiting while an object that it refers to is missing.
extension Kubelet {
  /// True when the container's variables can be resolved and its user is allowed; otherwise the container waits with
  /// CreateContainerConfigError.
  mutating func isConfigured(
    _ worker: inout PodWorker, _ spec: Container, _ registry: ImageRegistry,
    _ effects: inout Effects
  )
    -> Bool
  {
    guard let spot = worker.spot(of: spec.name) else { return false }
    let problem =
      ContainerEnvironment.problem(of: spec, worker)
      ?? ContainerIdentity.problem(of: spec, worker.pod, registry.image(of: spec))
    guard let problem else { return true }
    postpone(&worker, spot, .createContainerConfigError, problem, &effects)
    return false
  }

  /// Leaves a container that cannot be created in the waiting state, and retries in 10 seconds.
  mutating func postpone(
    _ worker: inout PodWorker, _ spot: PodWorker.Spot, _ reason: WaitingReason, _ problem: String,
    _ effects: inout Effects
  ) {
    worker[spot].phase = .waiting
    worker[spot].waitingReason = reason
    worker[spot].message = problem
    worker[spot].notBefore = effects.now + .seconds(10)
    if !worker.configuration.items.isEmpty { worker.configuration.isFresh = false }
    event(
      worker, "Failed", "Error: \(problem)", container: worker[spot].name, isWarning: true, &effects
    )
    report(&worker, &effects)
    scheduleSync(&worker, after: .seconds(10), background: true, &effects)
  }
}
