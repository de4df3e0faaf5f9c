import Machines
import Messages
import Servers
import Tree
import Wire

/// One query passing through the plugins of a CoreDNS server block, in the order of `plugin.cfg`.
/// Each plugin's function returns nil to pass the query to the next plugin.
struct CoreDNSQuery<Source: EndpointSource> {
  private static var hopLimit: Limit { Limit(8, "aliases or forwarders in a row", "个连续的别名或转发") }

  let env: Source
  /// The container that runs this CoreDNS.
  let place: ProcessContext.Place
  let server: Corefile.Server
  /// Answers a question under `cluster.local` or `in-addr.arpa` from the cluster's Services.
  let records: (DNS.Message) -> DNS.Message
  /// The number of servers that have forwarded the query.
  var hops: Int = 0
  /// The error for the `errors` plugin.
  private(set) var error: String?
  /// True when an upstream did not respond, which delays the answer.
  private(set) var hasTimedOut: Bool = false

  mutating func answer(_ question: DNS.Message) -> DNS.Message {
    var rewritten = question
    var rewritesAnswers = true
    for rule in server.rewrites {
      guard let name = rule.apply(to: rewritten.name) else { continue }
      rewritten.name = name
      rewritesAnswers = rewritesAnswers && rule.rewritesAnswers
      if !rule.continues { break }
    }
    var answer =
      template(rewritten) ?? hosts(rewritten) ?? kubernetes(rewritten) ?? forward(rewritten)
    answer.name = question.name
    for index in answer.answers.indices
    where rewritesAnswers && answer.answers[index].name == rewritten.name {
      answer.answers[index].name = question.name
    }
    return answer
  }

  private func isWithin(_ zones: [String], _ question: DNS.Message) -> Bool {
    Corefile.zone(of: question.name, among: zones) != nil
  }

  private func template(_ question: DNS.Message) -> DNS.Message? {
    for template in server.templates
    where isWithin(template.zones, question)
      && ["ANY", DNS.mnemonic(question.type)].contains(template.type)
    {
      let name = question.name + "."
      guard
        template.patterns.isEmpty
          || template.patterns.contains(where: { $0.captures(in: name) != nil })
      else {
        if isWithin(template.fallthroughZones, question) { continue }
        return question.failure(.serverFailure)
      }
      let records = template.addresses.compactMap { text, seconds in
        IPv4Address(parsing: text).map {
          DNS.Record(question.name, .address($0), timeToLive: seconds)
        }
      }
      let code = (0...5).compactMap(DNS.Code.init).first { $0.mnemonic == template.code }
      return question.answer(records: records, code: code ?? .noError)
    }
    return nil
  }

  private func hosts(_ question: DNS.Message) -> DNS.Message? {
    guard let hosts = server.hosts else { return nil }
    let entries = HostsFile.entries(in: hosts.text.lowercased())
    func answer(_ data: [DNS.RecordData]) -> DNS.Message {
      question.answer(
        records: data.map { DNS.Record(question.name, $0, timeToLive: hosts.timeToLive) })
    }
    if question.type == DNS.pointer {
      let names = entries.filter { $0.address.reverseName == question.name }.map(\.name)
      return names.isEmpty ? nil : answer(names.map { .pointer($0) })
    }
    guard isWithin(hosts.zones, question) else { return nil }
    let found = entries.filter { $0.name == question.name || $0.name == question.name + "." }
    guard !found.isEmpty else {
      return isWithin(hosts.fallthroughZones, question) ? nil : question.failure(.serverFailure)
    }
    return answer(question.type == DNS.address ? found.map { .address($0.address) } : [])
  }

  private mutating func kubernetes(_ question: DNS.Message) -> DNS.Message? {
    guard let plugin = server.kubernetes,
      let zone = Corefile.zone(of: question.name, among: plugin.zones)
    else { return nil }
    var inner = question
    if !zone.hasSuffix(".arpa") {
      inner.name = question.name.dropLast(zone.count) + ClusterNames.zone
    }
    // The records rotate with the query's ID, which simulates the `loadbalance` plugin.
    if !server.shufflesAnswers { inner.identifier = 0 }
    var answer = records(inner)
    let labels = Array(inner.name.split(separator: ".").dropLast(2).suffix(2))
    if labels.count == 2, !zone.hasSuffix(".arpa"),
      labels[1] == "pod" && !plugin.servesPods
        || !plugin.namespaces.isEmpty && !plugin.namespaces.contains(String(labels[0]))
    {
      answer = inner.answer([], code: .nameError)
    }
    if answer.code == .nameError, isWithin(plugin.fallthroughZones, question) { return nil }
    answer.name = question.name
    answer.identifier = question.identifier
    for index in answer.answers.indices {
      answer.answers[index].timeToLive = plugin.timeToLive
      if answer.answers[index].name == inner.name { answer.answers[index].name = question.name }
    }
    // The target of an ExternalName Service goes through the plugins again.
    if question.type == DNS.address, case .alias(let name)? = answer.answers.last?.data,
      !name.hasSuffix("." + ClusterNames.zone)
    {
      guard hops < Self.hopLimit.count else {
        error = Self.hopLimit.text.english
        return question.failure(.serverFailure)
      }
      var next = CoreDNSQuery(
        env: env, place: place, server: server, records: records, hops: hops + 1)
      answer.answers += next.answer(DNS.Message(question: name, identifier: 0)).answers
    }
    return answer
  }

  private mutating func forward(_ question: DNS.Message) -> DNS.Message {
    let forward = server.forwards.first {
      isWithin([$0.zone], question) && !isWithin($0.exceptions, question)
    }
    guard let forward else {
      let last: String
      if !server.forwards.isEmpty {
        last = "forward"
      } else {
        last = server.detectsLoops ? "loop" : "kubernetes"
      }
      error = "plugin/\(last): no next plugin found"
      return question.failure(.serverFailure)
    }
    for (address, port) in forward.upstreams {
      if port == DNS.port, OutsideHosts.isResolver(address) || address == env.routerAddress {
        error = nil
        hasTimedOut = false
        return ClusterNames.forwarded(question)
      }
      let target = EndpointResolver.listener(on: address, port, from: place, env)
      if hops < Self.hopLimit.count, let target, let other = env.coreDNS(at: target.place) {
        error = nil
        hasTimedOut = false
        guard let block = other.corefile.server(for: question.name, on: target.port) else {
          return question.failure(.refused)
        }
        var next = CoreDNSQuery(
          env: env, place: target.place, server: block, records: records, hops: hops + 1)
        return next.answer(question)
      }
      let localAddress = env.container(at: place)?.worker.address ?? "127.0.0.1"
      hasTimedOut = target != nil || !address.hasPrefix("127.")
      let reason = hasTimedOut ? "i/o timeout" : "read: connection refused"
      let source = 32_768 + Int(question.identifier) % 28_000
      error = "read udp \(localAddress):\(source)->\(address):\(port): \(reason)"
    }
    return question.failure(.serverFailure)
  }
}

extension DNS.Message {
  /// The response of a server that cannot or will not answer.
  func failure(_ code: DNS.Code) -> DNS.Message {
    var response = answer([], code: code)
    response.isAuthoritative = false
    return response
  }
}

extension EndpointSource {
  func coreDNS(at place: ProcessContext.Place) -> CoreDNS? {
    servers(at: place).lazy.compactMap { $0.server as? CoreDNS }.first
  }

  /// The address of the LAN's router, which is also its resolver.
  var routerAddress: String {
    "\(Fabric.router(kubelets.names.compactMap { kubelets[$0] }).address)"
  }
}
