import Resources
import Store

/// Something that runs on a host, or has run there and can be started again.
package struct NamedProgram: Sendable {
  /// The names that select it, the usual one first: those of its service or container and of its
  /// program.
  package let names: [String]
  package let component: Component
}

/// The read-only state in which `ProgramNames` looks for programs.
protocol ProgramNameSource: UnitStatusEnvironment {
  func isLaboratoryPod(_ host: String) -> Bool
  func hosts(named name: String) -> [String]
  func pod(_ key: ObjectKey) -> Object<Pod>?
  func programs(of place: ProcessContext.Place) -> [Int]
  func servers(at place: ProcessContext.Place) -> [RunningServer]
  func component(ofContainer place: ProcessContext.Place) -> Component
}

/// The names by which `stop`, `start`, `crash`, `hang`, `slow` and `inspect` find a program.
enum ProgramNames {
  /// The programs of a machine, of a pod (`NAME`, `NAMESPACE/NAME`) or of one of Docker's containers.
  static func programs(on host: String, _ env: some ProgramNameSource) -> [NamedProgram] {
    var programs = UnitTable.units(of: host, env).map { unit in
      let names = [ProcessEntry.program(of: unit.command), unit.name]
      return NamedProgram(
        names: unit.component.isControlPlane ? [unit.name] : names, component: unit.component)
    }
    if env.isLaboratory, let fabric = env.network?.fabric, let machine = fabric.machine(named: host)
    {
      programs += fabric.machines[machine.index].units.filter { $0.name != "flanneld" }.map {
        NamedProgram(names: [$0.name], component: .unit($0.name, on: host))
      }
    }
    if env.isLaboratoryPod(host) {
      let name = UnitStatus.laboratoryProgram
      programs.append(NamedProgram(names: [name], component: .unit(name, on: host)))
    }
    programs += containers(on: host, env).map { name, place in
      let words =
        env.servers(at: place).map(\.name)
        + (env.runtimeContainer(at: place)?.words.prefix(1) ?? [])
      return NamedProgram(
        names: words.map(ProcessEntry.program) + [name],
        component: env.component(ofContainer: place))
    }
    return programs
      + env.programs(of: Place(machine: host)).map { pid in
        NamedProgram(
          names: [ProcessEntry.program(of: env.processes[pid].line)], component: .process(pid))
      }
  }

  private static func containers(on host: String, _ env: some ProgramNameSource) -> [(
    name: String, place: ProcessContext.Place
  )] {
    var workers = env.kubelets[host].map { Array($0.workers.values) } ?? []
    if env.kubelets[host] == nil, let name = env.hosts(named: host).first {
      let parts = name.split(separator: "/").map(String.init)
      if parts.count == 2, let pod = env.pod(ObjectKey(parts[0], parts[1])) {
        // A static pod's mirror has another UID than the pod that runs.
        workers =
          env.kubelets[pod.spec.nodeName]?.workers.values.filter { $0.pod.key == pod.key } ?? []
      }
    }
    var found: [(name: String, place: ProcessContext.Place)] = []
    for worker in workers.sorted(by: { $0.uid.precedes($1.uid) }) where !worker.pod.body.isTerminal
    {
      for container in worker.containers
        + worker.initContainers.filter({ $0.isRunning || $0.isKeptDown })
      {
        found.append(
          (
            container.name,
            .container(node: worker.pod.spec.nodeName, pod: worker.uid, name: container.name)
          ))
      }
    }
    for engine in env.docker.engines {
      for container in engine.containers where engine.host == host || container.name == host {
        found.append((container.name, .container(node: engine.host, pod: "", name: container.id)))
      }
    }
    return found
  }
}
