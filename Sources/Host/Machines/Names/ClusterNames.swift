import Simulation
import Wire

/// The cluster's DNS records, and the query logic of CoreDNS's kubernetes plugin (specified in
/// kubernetes/dns).
package struct ClusterNames: Sendable {
  /// A Service by name.
  package struct Service: Hashable, Sendable {
    package var name: String
    package var namespace: String
    /// Nil for a headless Service: its name resolves to its endpoints.
    package var address: IPv4Address?
    package var ports: [Port] = []
    package var hosts: [Host] = []
    /// The target of an ExternalName Service.
    package var alias: String?

    package init(_ name: String, in namespace: String) {
      self.name = name
      self.namespace = namespace
    }

    var full: String { "\(name).\(namespace).svc.\(ClusterNames.zone)" }
  }

  package struct Port: Hashable, Sendable {
    package let name: String
    package let kind: String
    package let number: UInt16
    package init(_ name: String, _ kind: String, _ number: UInt16) {
      self.name = name
      self.kind = kind.lowercased()
      self.number = number
    }
  }

  /// An endpoint that is ready.
  package struct Host: Hashable, Sendable {
    package let name: String
    package let address: IPv4Address
    package let ports: [Port]
    /// An endpoint without a hostname is named after its address, with dashes for dots.
    package init(_ name: String?, _ address: IPv4Address, _ ports: [Port]) {
      self.name = name ?? "\(address)".replacing(".", with: "-")
      self.address = address
      self.ports = ports
    }
  }

  package static let zone = "cluster.local"

  private var services = PagedDictionary<String, Service>()
  /// The PTR names of each address. A Service's name comes before an endpoint's.
  private var pointers = PagedDictionary<UInt32, [String]>()
  /// The number of Services in each namespace.
  private var namespaces: [String: Int] = [:]

  package init() {}

  /// Adds or replaces the Service with the key `NAMESPACE/NAME`. Nil removes it.
  package mutating func set(_ key: String, _ service: Service?) {
    if let old = services[key] {
      for (address, name) in old.pointers { pointers[address.bits]?.removeAll { $0 == name } }
      namespaces[old.namespace, default: 1] -= 1
    }
    services[key] = service
    guard let service else { return }
    for (address, name) in service.pointers {
      let isClusterIP = address == service.address
      pointers[address.bits, default: []].insert(
        name, at: isClusterIP ? 0 : pointers[address.bits]?.count ?? 0)
    }
    namespaces[service.namespace, default: 0] += 1
  }

  /// The response to a query.
  package func answer(_ question: DNS.Message) -> DNS.Message {
    let labels = question.name.split(separator: ".").map(String.init)
    if labels.suffix(2) == ["in-addr", "arpa"] { return reverse(question, labels.dropLast(2)) }
    guard labels.suffix(2) == ["cluster", "local"] else { return Self.forwarded(question) }
    guard let records = find(labels.dropLast(2), question) else {
      return negativeResponse(question, .nameError)
    }
    let matching = records.filter { record in
      record.data.type == question.type || record.data.type == DNS.alias
    }
    guard !matching.isEmpty else { return negativeResponse(question, .noError) }
    // Rotate the records, because CoreDNS's loadbalance plugin varies their order.
    let first = Int(question.identifier) % matching.count
    var answer = question.answer(records: Array(matching[first...] + matching[..<first]))
    if question.type == DNS.service { answer.additional = targets(matching) }
    return answer
  }

  /// The answer of the LAN's resolver, which knows only `OutsideHosts`.
  package static func forwarded(_ question: DNS.Message) -> DNS.Message {
    let address = OutsideHosts.address(of: question.name)
    let records = address.map { [DNS.Record(question.name, .address($0))] } ?? []
    var answer =
      if address == nil {
        question.answer([], code: .nameError)
      } else {
        question.answer(records: question.type == DNS.address ? records : [])
      }
    answer.isAuthoritative = false
    answer.isRecursionAvailable = true
    return answer
  }

  /// A response without answers, with the zone's SOA record as its authority.
  private func negativeResponse(_ question: DNS.Message, _ code: DNS.Code) -> DNS.Message {
    var answer = question.answer([], code: code)
    answer.authorities = [
      DNS.Record(
        Self.zone,
        .authority(
          server: "ns.dns." + Self.zone, mailbox: "hostmaster." + Self.zone, serial: 1_767_225_600,
          times: [7200, 1800, 86_400, 30]))
    ]
    return answer
  }

  private func reverse(_ question: DNS.Message, _ labels: ArraySlice<String>) -> DNS.Message {
    guard let address = IPv4Address(parsing: labels.reversed().joined(separator: ".")),
      let name = pointers[address.bits]?.first
    else {
      var answer = Self.forwarded(question)
      answer.code = .nameError
      return answer
    }
    guard question.type == DNS.pointer else { return negativeResponse(question, .noError) }
    return question.answer(records: [DNS.Record(question.name, .pointer(name))])
  }

  /// All records of a name, from its labels before `cluster.local`; nil if the name does not exist.
  private func find(_ labels: ArraySlice<String>, _ question: DNS.Message) -> [DNS.Record]? {
    let labels = Array(labels)
    guard let last = labels.last else { return negativeResponse(question, .noError).authorities }
    if last == "pod" { return pod(labels, question.name) }
    guard last == "svc" else { return nil }
    if labels.count == 1 { return [] }
    let namespace = labels[labels.count - 2]
    if labels.count == 2 { return namespaces[namespace, default: 0] > 0 ? [] : nil }
    guard let service = services[namespace + "/" + labels[labels.count - 3]] else { return nil }
    switch labels.count {
    case 3: return records(of: service, question)
    case 4:
      let hosts = service.hosts.filter { $0.name == labels[0] }
      return hosts.isEmpty
        ? nil : hosts.map { DNS.Record(question.name, .address($0.address)) }
    case 5:
      let found = portRecords(of: service, question.name) {
        "_" + $0.name == labels[0] && "_" + $0.kind == labels[1]
      }
      return found.isEmpty ? nil : found
    default: return nil
    }
  }

  /// Resolves a name such as `10-244-1-2.default.pod.cluster.local`. Any address works, because the
  /// plugin is configured with `pods insecure`.
  private func pod(_ labels: [String], _ name: String) -> [DNS.Record]? {
    guard labels.count == 3 else { return labels.count < 3 ? [] : nil }
    return IPv4Address(parsing: labels[0].replacing("-", with: ".")).map {
      [DNS.Record(name, .address($0))]
    }
  }

  private func records(of service: Service, _ question: DNS.Message) -> [DNS.Record]? {
    if let alias = service.alias {
      let record = DNS.Record(question.name, .alias(alias))
      // Aliases may form a loop: CoreDNS also stops after eight.
      guard alias.hasSuffix("." + Self.zone), alias != question.name, question.answers.count < 8
      else { return [record] }
      var next = question
      next.name = alias
      next.answers.append(record)
      return [record] + answer(next).answers
    }
    // A headless Service without endpoints does not resolve at all.
    if service.address == nil, service.hosts.isEmpty { return nil }
    let addresses = service.address.map { [$0] } ?? service.hosts.map(\.address)
    return addresses.map { DNS.Record(question.name, .address($0)) }
      + portRecords(of: service, question.name) { _ in true }
  }

  private func portRecords(
    of service: Service, _ name: String, where isIncluded: (Port) -> Bool
  ) -> [DNS.Record] {
    let found: [(port: Port, target: String)] =
      service.address != nil
      ? service.ports.filter(isIncluded).map { ($0, service.full) }
      : service.hosts.flatMap { host in
        host.ports.filter(isIncluded).map { ($0, "\(host.name).\(service.full)") }
      }
    let weight = UInt16(100 / max(1, found.count))
    return found.map { port, target in
      DNS.Record(name, .service(priority: 0, weight: weight, port: port.number, target))
    }
  }

  /// The addresses of the hosts that SRV records name.
  private func targets(_ records: [DNS.Record]) -> [DNS.Record] {
    var names: [String] = []
    for record in records {
      if case .service(_, _, _, let name) = record.data, !names.contains(name) {
        names.append(name)
      }
    }
    return names.flatMap { answer(DNS.Message(question: $0, identifier: 0)).answers }
  }
}

extension ClusterNames.Service {
  fileprivate var pointers: [(IPv4Address, String)] {
    (address.map { [($0, full)] } ?? []) + hosts.map { ($0.address, "\($0.name).\(full)") }
  }
}
