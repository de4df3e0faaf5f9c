import Machines
import Resources
import Servers
import TLS
import Wire

// Questions between servers that pass as messages, without frames.
extension World {
  /// One server's question, answered by another.
  mutating func answer(
    _ question: OtherQuestion, from place: ProcessContext.Place, depth: Int = 0
  ) -> OtherAnswer {
    switch question {
    case .name(let name): return .addresses(addresses(of: name, from: place))
    case .connection(let host, let port, let bytes, let isSecure):
      guard let address = addresses(of: host, from: place).first else { return .unknownName }
      let answer = converse(
        address, port, bytes, from: place, isSecure: isSecure, depth: depth)
      guard let answer else { return .refused }
      return .bytes(answer)
    }
  }

  /// Sends bytes to an address and gives back the answer; nil where nothing listens.
  mutating func converse(
    _ address: String, _ port: UInt16, _ bytes: [UInt8], from place: ProcessContext.Place,
    peer: String? = nil, isSecure: Bool = false, depth: Int = 0
  ) -> [UInt8]? {
    // Two servers that pass everything on to each other would never end.
    guard depth < 8, let target = listener(on: address, port, from: place) else { return nil }
    let request = ServerRequest(
      port: target.port, peer: peer ?? self.address(of: place) ?? "127.0.0.1", bytes: bytes,
      session: isSecure ? .ofMessages : nil)
    var answers: [OtherAnswer] = []
    while true {
      switch ask(target.place, request, answers: answers, cause: nil) {
      case .answered(.bytes(let bytes, _)): return bytes
      case .answered(.more): return []
      case .refused: return nil
      case .waits(let question):
        guard answers.count < 100 else { return [] }
        answers.append(answer(question, from: target.place, depth: depth + 1))
      }
    }
  }

  /// True where something listens on a port of an address.
  func listens(on port: UInt16, _ address: String, from place: ProcessContext.Place) -> Bool {
    listener(on: address, port, from: place) != nil
  }

  /// The container that answers on a port of an address: a pod's, or one behind a Service.
  private func listener(
    on address: String, _ port: UInt16, from place: ProcessContext.Place
  ) -> (place: ProcessContext.Place, port: UInt16)? {
    if let other = docker.container(at: address, from: place) {
      return servers(at: other).contains { $0.ports.contains(port) } ? (other, port) : nil
    }
    if let (uid, node) = pod(at: address, from: place), let worker = kubelets[node]?.worker(uid) {
      if let found = listener(in: worker, node, port) { return (found, port) }
      guard worker.pod.spec.hostNetwork, let others = kubelets[node]?.workers.values else {
        return nil
      }
      // The pods of a machine's own network reach each other as its programs do.
      for other in others where other.pod.spec.hostNetwork {
        if let found = listener(in: other, node, port) { return (found, port) }
      }
      return nil
    }
    let services = api.store.tables[Catalog.services].records.lazy.compactMap {
      $0 as? Object<Resources.Service>
    }
    guard let service = services.first(where: { $0.spec.clusterIP == address }),
      let wanted = service.spec.ports.first(where: { $0.port == Int32(port) })
    else { return nil }
    return slices(of: service).ready(on: wanted).first.flatMap {
      listener(on: $0.address, UInt16(truncatingIfNeeded: $0.port), from: place)
    }
  }

  private func listener(
    in worker: PodWorker, _ node: String, _ port: UInt16
  ) -> ProcessContext.Place? {
    for container in worker.containers {
      let place = ProcessContext.Place.container(
        node: node, pod: worker.uid, name: container.name)
      if servers(at: place).contains(where: { $0.ports.contains(port) }) { return place }
    }
    return nil
  }

  /// The slices of a Service, in order.
  func slices(of service: Object<Resources.Service>) -> [Object<EndpointSlice>] {
    api.store.tables[Catalog.endpointSlices].sorted(namespace: service.namespace) {
      $0.metadata.labels[EndpointSlice.serviceLabel] == service.name
    }.compactMap { $0 as? Object<EndpointSlice> }
  }

  private func pod(
    at address: String, from place: ProcessContext.Place
  ) -> (uid: String, node: String)? {
    if case .container(let node, let uid, _) = place,
      address.hasPrefix("127.") || kubelets[node]?.worker(uid)?.address == address
    {
      return (uid, node)
    }
    for node in kubelets.names {
      guard let kubelet = kubelets[node], let number = IPv4Text.number(address),
        number > kubelet.podNetwork, number - kubelet.podNetwork < 256
      else { continue }
      return kubelet.workers.values.first { $0.address == address && $0.hasSandbox }
        .map { ($0.uid, node) }
    }
    return nil
  }

  /// The addresses of a name, as a pod's resolver finds them: itself, `/etc/hosts`, CoreDNS with the search list.
  func addresses(of name: String, from place: ProcessContext.Place) -> [String] {
    if IPv4Address(parsing: name) != nil { return [name] }
    if name == "localhost" { return ["127.0.0.1"] }
    let hosts = (try? fileView(at: place).find("/etc/hosts", files))?.node.text ?? ""
    if let address = HostsFile.address(of: name, in: hosts) { return ["\(address)"] }
    if let found = docker.addresses(of: name, from: place) { return found }
    let own = container(at: place)?.pod.namespace ?? "default"
    for domain in [".\(own).svc.cluster.local", ".svc.cluster.local", ".cluster.local", ""] {
      let found = clusterAddresses(of: name + domain)
      if !found.isEmpty { return found }
    }
    return []
  }

  /// CoreDNS' answer to a full name, from the one Service that it speaks of.
  private func clusterAddresses(of name: String) -> [String] {
    // `web.shop.svc.cluster.local`, or a pod's own name before it.
    let labels = name.split(separator: ".").map(String.init)
    guard labels.count >= 5 else { return [] }
    let key = ObjectKey(labels[labels.count - 4], labels[labels.count - 5])
    guard let service = api.store.get(Resources.Service.self, key) else { return [] }
    var names = ClusterNames()
    names.set(key.text, ClusterNames.Service(service, slices(of: service)))
    return names.answer(DNS.Message(question: name, identifier: 0)).addresses.map { "\($0)" }
  }
}
