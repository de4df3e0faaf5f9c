import Resources

/// The environment variables that point a container to the Services that existed when it started
/// (`pkg/kubelet/envvars`).
enum ServiceVariables {
  static func variables(of pod: Object<Pod>, _ services: [Object<Service>]) -> StringMap {
    var result = StringMap()
    let links = pod.spec.enableServiceLinks ?? true
    for service in services
    where service.spec.clusterIP != "None" && !service.spec.clusterIP.isEmpty {
      let isMaster = service.namespace == "default" && service.name == "kubernetes"
      guard isMaster || (links && service.namespace == pod.namespace) else { continue }
      add(service, &result)
    }
    return result
  }

  private static func add(_ service: Object<Service>, _ result: inout StringMap) {
    let address = service.spec.clusterIP
    guard let first = service.spec.ports.first else { return }
    let name = variableName(service.name)
    result[name + "_SERVICE_HOST"] = address
    result[name + "_SERVICE_PORT"] = String(first.port)
    for port in service.spec.ports where !port.name.isEmpty {
      result["\(name)_SERVICE_PORT_\(variableName(port.name))"] = String(port.port)
    }
    result[name + "_PORT"] = "\(first.protocol.lowercased())://\(address):\(first.port)"
    for port in service.spec.ports {
      let prefix = "\(name)_PORT_\(port.port)_\(port.protocol.uppercased())"
      result[prefix] = "\(port.protocol.lowercased())://\(address):\(port.port)"
      result[prefix + "_PROTO"] = port.protocol.lowercased()
      result[prefix + "_PORT"] = String(port.port)
      result[prefix + "_ADDR"] = address
    }
  }

  private static func variableName(_ name: String) -> String {
    name.uppercased().replacing("-", with: "_")
  }
}
