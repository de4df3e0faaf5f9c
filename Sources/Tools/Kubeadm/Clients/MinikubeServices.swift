import Cluster
import Flags
import Messages
import Resources
import Tree

/// `minikube service`: prints the NodePort URLs of Services.
struct MinikubeServices {
  let address: String
  let flags: ParsedFlags

  private static let header: [String] = ["NAMESPACE", "NAME", "TARGET PORT", "URL"]

  func run(_ system: inout System) throws(Halt) {
    let names: [String] = Array(flags.positional.dropFirst())
    guard names.isEmpty == flags.bool("all") else {
      throw Minikube.failure(14, "MK_USAGE", "You must specify service name(s) or --all")
    }
    let namespace: String = flags.list("namespace").last ?? (names == ["list"] ? "" : "default")
    let all: [Object<Service>] = try list(
      Request(.list, Catalog.services, namespace: namespace), &system)
    if names == ["list"] { return system.print(Minikube.table([Self.header] + all.map(row))) }
    let services: [Object<Service>] = all.filter { names.isEmpty || names.contains($0.name) }
    if services.isEmpty {
      let name: String = names.first ?? "--all"
      system.explain(
        Reason(
          .command, .missing(.object(kind: "Service", name: name)),
          Text(
            "Namespace \(namespace) has no Service \(name)", "命名空间 \(namespace) 中没有 Service \(name)"
          ),
          fix: Text(
            "Correct the name, give its namespace with -n, or create it with kubectl expose",
            "改正名称、用 -n 指定命名空间，或用 kubectl expose 创建它"),
          evidence: [Evidence("minikube service list")]))
      throw Minikube.failure(
        115, "SVC_NOT_FOUND",
        "Service '\(name)' was not found in '\(namespace)' namespace.\nYou may select another namespace by using 'minikube service \(name) -n <namespace>'. Or list out all the services using 'minikube service list'"
      )
    }
    for service in services { try show(service, &system) }
  }

  private func show(_ service: Object<Service>, _ system: inout System) throws(Halt) {
    let name = "\(service.namespace)/\(service.name)"
    let urls = urls(of: service)
    if !flags.bool("url") { system.print(Minikube.table([Self.header, row(service)])) }
    if urls.isEmpty { return system.print("* service \(name) has no node port") }
    if flags.bool("url") { system.print(urls.joined(separator: "\n")) }
    let pods: [Object<Pod>] = try list(
      Request(.list, Catalog.pods, namespace: service.namespace), &system)
    let hasPod: Bool = pods.contains { pod in
      pod.body.status.phase == "Running"
        && service.body.spec.selector.allSatisfy { pod.metadata.labels[$0.key] == $0.value }
    }
    guard hasPod else {
      system.explain(blockedBy: .init(service))
      throw Minikube.failure(
        115, "SVC_UNREACHABLE",
        "service not available: no running pod for service \(service.name) found")
    }
    if flags.bool("url") { return }
    // Without a browser, minikube prints the URL that it would open.
    for url in urls { system.print("* Opening service \(name) in default browser...\n  " + url) }
  }

  private func list<Body>(
    _ request: Request, _ system: inout System
  ) throws(Halt) -> [Object<Body>] {
    let response: Response = try system.request(request)
    if let failure = response.failure {
      throw .exit(119, "X Failed to get service URL: " + failure.message)
    }
    guard case .list(let list) = response.body else { return [] }
    return list.records.compactMap { $0 as? Object<Body> }
  }

  private func urls(of service: Object<Service>) -> [String] {
    service.body.spec.ports.filter { $0.nodePort != 0 }.map { "http://\(address):\($0.nodePort)" }
  }

  private func row(_ service: Object<Service>) -> [String] {
    let ports: [String] = service.body.spec.ports.filter { $0.nodePort != 0 }.map {
      $0.name.isEmpty ? "\($0.port)" : "\($0.name)/\($0.port)"
    }
    return [
      service.namespace, service.name,
      ports.isEmpty ? "No node port" : ports.joined(separator: "\n"),
      urls(of: service).joined(separator: "\n"),
    ]
  }
}
