import Resources
import Servers

// The flags in a static pod's manifest that change how its part works. `ClusterProgram` refuses the wrong ones.
extension World {
  /// The pod and the flags that a part of the control plane runs with; nil where it is no static pod.
  func manifest(of component: Component) -> (
    pod: Object<Pod>, container: Container, flags: WordOptions
  )? {
    guard let part = controlPlane?.part(component),
      let pod = kubelets[part.node]?.statics[part.pod]?.pod,
      let container = pod.spec.container(part.container)
    else { return nil }
    return (pod, container, WordOptions(container.command + container.args))
  }

  mutating func configureServer() {
    guard let flags = manifest(of: .apiServer)?.flags else { return }
    api.plugins = AdmissionPlugins(
      enabled: flags.list("enable-admission-plugins"),
      disabled: flags.list("disable-admission-plugins"))
    api.admissions = AdmissionMemory()
    let ends = (flags["service-node-port-range"] ?? "").split(separator: "-").compactMap {
      UInt16($0)
    }
    api.services.nodePorts =
      ends.count == 2 && ends[0] <= ends[1]
      ? Int32(ends[0])...Int32(ends[1]) : ServiceAllocator.usualNodePorts
  }

  /// The controllers that `--controllers` leaves out: `*,-deployment`, or `deployment-controller` alone.
  var disabledControllers: [ControllerName] {
    guard let words = manifest(of: .controllerManager)?.flags.list("controllers"), !words.isEmpty
    else { return [] }
    return ControllerName.allCases.filter { controller in
      let name = String(controller.name.prefix { $0 != " " })
      let short = String(name.dropLast("-controller".count))
      let names = [name, short, short.filter { $0 != "-" }]
      if names.contains(where: words.contains) { return false }
      return names.contains { words.contains("-" + $0) } || !words.contains("*")
    }
  }
}
