import Machines
import Simulation

// Routes signals and socket lookups by process ID.
extension World: ProcessTableSource {
  package func processTable(at place: ProcessContext.Place) -> [ProcessEntry] {
    ProcessTable.entries(at: place, self)
  }

  func visibleNumber(of pid: Int, level: Int = 0, at place: ProcessContext.Place) -> Int {
    ProcessTable.visibleNumber(of: pid, level: level, at: place, self)
  }

  /// Sends a signal to a PID in a place's process table. Returns false if there is no such PID.
  mutating func signal(
    number: Int, at place: ProcessContext.Place, _ name: String, cause: EventID
  ) -> Bool {
    let table = processTable(at: place)
    guard let entry = table.first(where: { $0.number == number }) else {
      return false
    }
    // The first process of a PID namespace is safe from SIGKILL and SIGSTOP of that namespace (pid_namespaces(7)).
    if number == 1, name == "KILL" || name == "STOP" { return true }
    switch entry.target {
    case .program(let pid): return signal(pid, name, cause: cause)
    case .child(let pid):
      if ["STOP", "CONT"].contains(name) { return signal(pid, name, cause: cause) }
      if !ProcessLifecycle.isIgnoredByDefault(name) { interruptCommand(pid, cause: cause) }
    case .server(let place, let index):
      send(name, toServer: index, at: place, cause: cause)
    case .initProcess(let home): return signal(container: home, name, cause: cause)
    case .unit(let component):
      switch name {
      case "STOP": inflict(.hang, on: component, cause: cause)
      case "CONT": inflict(.start, on: component, cause: cause)
      case "KILL": exit(component, 137, cause: cause)
      case "TERM", "INT", "QUIT": exit(component, 0, cause: cause)
      default: break
      }
    case .sandbox where name == "STOP" || name == "CONT": break
    case .sandbox(let pod):
      guard case .host(let node) = place, let worker = kubelets[node]?.worker(pod) else {
        return false
      }
      for container in worker.containers where container.hasProcesses {
        notifyOwner(
          of: .container(node: node, pod: pod, name: container.name), ended: 137, cause: cause)
      }
    case .worker where ["KILL", "TERM", "INT", "QUIT"].contains(name):
      if case .server(let home, let index)? = table.first(where: { $0.number == entry.parent })?
        .target
      {
        send("CHLD", toServer: index, at: home, cause: cause)
      }
    case .kernel, .worker, .loginShell: break
    }
    return true
  }

  /// Labels each socket of a network namespace with its process's PID as seen from a place, for
  /// commands such as `ss -p`.
  mutating func nameHolders(in namespace: NamespaceID, seenFrom place: ProcessContext.Place) {
    guard let machine = network?.fabric.view(of: namespace).machine else {
      return
    }
    var table = processTable(at: place)
    // `on POD` has the pod's network and the machine's processes.
    if case .host(let name) = place, name != machine {
      table += ProcessTable.machineTable(machine, self)
    }
    let isOfMachine = network?.fabric.namespace(named: machine) == namespace
    let near = table.filter { entry in
      entry.isolation.network.map { networkNamespace(at: $0) == namespace } ?? isOfMachine
    }
    let apiListeners = apiListeners.filter { $0.host == machine && isOfMachine }
    let connections: [Socket] = isOfMachine ? componentSockets(on: machine) : []
    network?.nameHolders(
      in: namespace, table: table, near: near, apiListeners: apiListeners, connections: connections)
  }
}
