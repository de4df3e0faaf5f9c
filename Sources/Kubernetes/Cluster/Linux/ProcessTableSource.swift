import Files
import Simulation
import Store

/// The read-only state from which `ProcessTable` and `CgroupFiles` are derived.
protocol ProcessTableSource {
  var now: Instant { get }
  var processes: PagedArray<Process> { get }
  var kubelets: Kubelets { get }
  var runtime: ContainerRuntime { get }
  var docker: DockerState { get }
  var faults: Faults { get }

  func units(of host: String) -> [MachineUnit]
  func everyProgram(of place: ProcessContext.Place) -> [Int]
  func servers(at place: ProcessContext.Place) -> [RunningServer]
  func container(at place: ProcessContext.Place) -> ContainerView?
  func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer?
  func debugTarget(of place: ProcessContext.Place) -> String?
  func component(ofContainer place: ProcessContext.Place) -> Component
  func fileUser(at place: ProcessContext.Place) -> FileUser
}
