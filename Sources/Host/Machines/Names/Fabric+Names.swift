import Wire

extension Service {
  /// CoreDNS: it answers from what the fabric knows of the cluster's names at that moment.
  package static let coreDNS: Service = {
    var service = Service("coredns") { _ in nil }
    service.answersNames = true
    return service
  }()

  /// The resolver that a LAN's router offers.
  package static let resolver = Service("resolver") { request in
    (try? DNS.Message(parsing: request.bytes)).map { (ClusterNames.forwarded($0).bytes, false) }
  }
}

extension Fabric {
  package mutating func deferNames(_ isDeferred: Bool, in here: NamespaceID) {
    wake(here)
    self[here].defersNames = isDeferred
  }

  package mutating func setName(_ key: String, _ service: ClusterNames.Service?) {
    names.set(key, service)
  }

  /// A service's response to a datagram.
  package func answer(_ request: Service.Request, by service: Service) -> [UInt8]? {
    guard service.answersNames else { return service.answer(request)?.bytes }
    return (try? DNS.Message(parsing: request.bytes)).map { names.answer($0).bytes }
  }
}
