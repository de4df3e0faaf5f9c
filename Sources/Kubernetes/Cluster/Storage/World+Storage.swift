import Resources
import Simulation
import Store
import Tree

// Routes the events of volumes and their provisioners.
extension World: MountEnvironment, ProvisioningEnvironment {
  package func pods(using claim: ObjectKey) -> [Object<Pod>] { controllers.pods(using: claim) }

  mutating func mount(
    _ volume: Volume, of pod: Object<Pod>, on node: String, _ result: inout PodPreparation
  ) {
    VolumeMounter.mount(volume, of: pod, on: node, &result, &self)
  }

  mutating func prepareSubPaths(of container: ContainerView) -> CreationProblem? {
    BindMounts.prepareSubPaths(of: container, &self)
  }

  func mountProblem(of container: ContainerView, _ place: ProcessContext.Place) -> CreationProblem?
  {
    BindMounts.problem(of: container, place, self)
  }

  // MARK: Provisioners

  mutating func beginProvisioning(
    _ program: String, at place: ProcessContext.Place, cause: EventID?
  ) {
    DynamicProvisioning.start(program, at: place, cause: cause, &self)
  }

  mutating func notifyProvisioners(of record: any Record, cause: EventID?) {
    DynamicProvisioning.observe(record, cause: cause, &self)
  }

  mutating func provisionerWakes(_ wake: TimerReason, _ name: String, _ effects: inout Effects) {
    if DynamicProvisioning.wake(wake, name, &effects, &self) { apply(effects) }
  }

  package mutating func scheduleWake(
    _ wake: TimerReason, ofProvisioner name: String, afterMicroseconds delay: Int64, cause: EventID?
  ) {
    schedule(.wake(.provisioner(name), wake), afterMicroseconds: delay, cause: cause)
  }
}
