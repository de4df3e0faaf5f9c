import Files
import Getopt
import Resources
import Servers

/// The static pod of a control plane component, and the flags that change how it works. `ClusterProgram` rejects invalid ones.
struct ComponentManifest {
  let pod: Object<Pod>
  let container: Container
  let flags: LongOptions

  /// Nil if the component is not a static pod.
  init?(of component: Component, in controlPlane: ControlPlane?, _ kubelets: Kubelets) {
    guard let part = controlPlane?.part(component),
      let pod = kubelets[part.node]?.statics[part.pod]?.pod,
      let container = pod.spec.container(part.container)
    else { return nil }
    self.pod = pod
    self.container = container
    flags = LongOptions(container.command + container.args)
  }

  func configure(_ api: inout APIServer) {
    api.plugins = AdmissionPlugins(
      enabled: flags.list("enable-admission-plugins"),
      disabled: flags.list("disable-admission-plugins"))
    api.admissions = AdmissionCache()
    let bounds = (flags["service-node-port-range"] ?? "").split(separator: "-").compactMap {
      UInt16($0)
    }
    api.services.nodePorts =
      bounds.count == 2 && bounds[0] <= bounds[1]
      ? Int32(bounds[0])...Int32(bounds[1]) : ServiceAllocator.defaultNodePorts
  }

  /// The controllers that `--controllers` disables, as in `*,-deployment`. Without `*`, only the
  /// listed controllers are enabled.
  var disabledControllers: [ControllerName] {
    let words = flags.list("controllers")
    guard !words.isEmpty else { return [] }
    return ControllerName.allCases.filter { controller in
      let name = String(controller.name.prefix { $0 != " " })
      let short = String(name.dropLast("-controller".count))
      let names = [name, short, short.filter { $0 != "-" }]
      if names.contains(where: words.contains) { return false }
      return names.contains { words.contains("-" + $0) } || !words.contains("*")
    }
  }

  /// The host directory behind etcd's `--data-dir`; nil if it is not on a hostPath volume, and so
  /// is lost with the container.
  var dataDirectory: String? {
    let containerPath = FilePath.absolute(flags["data-dir"] ?? "default.etcd", in: "/")
    for mount in container.volumeMounts {
      let point = FilePath.absolute(mount.mountPath, in: "/")
      guard FilePath.isWithin(containerPath, point),
        let hostPath = pod.spec.volumes.first(where: { $0.name == mount.name })?.hostPath["path"]?
          .string
      else { continue }
      return FilePath.absolute(hostPath + containerPath.dropFirst(point.count), in: "/")
    }
    return nil
  }
}
