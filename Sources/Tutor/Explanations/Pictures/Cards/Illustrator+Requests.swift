import Cluster
import Machines
import Resources
import Servers
import Wire

// A request's path: client, load balancer or node port, proxy, Service and server.
extension Illustrator {
  /// The trace so far, or else the last request. A URL is requested in a copy of the world, from
  /// the place that the subject has as its namespace. `HOST@ADDRESS` needs no DNS record.
  func requestCards(named subject: Framing.Subject) -> [Card] {
    if subject.name == nil, let walk = snapshot.traceWalk { return cards(of: walk) }
    var sent: SentRequest? = world.lastRequest { ["curl", "wget"].contains($0.program) }
    if let url = subject.name {
      var copy: World = world
      guard let place = copy.place(named: subject.namespace ?? "lan").place else { return [] }
      let ends: [String] = url.contains("/") ? [] : url.split(separator: "@").map(String.init)
      let target: [String] = ends.count == 2 ? ["-H", "Host: " + ends[0], ends[1]] : [url]
      sent = copy.trace(["curl", "-sk", "-m", "2"] + target, from: place)?.request
    }
    guard let sent else { return [] }
    var client: Card = sent.pod.map { card(of: $0) } ?? card(at: sent.place)
    let code: Int = sent.stages.status ?? 0
    if code > 0 { client.note("HTTP", "\(code)", tone: code < 400 ? .match : .mismatch) }
    return Self.chain([client] + sequence(first: sent, next: \.upstream.first).flatMap(stations))
  }

  /// What one connection passes after its client, and the Service that a proxy's rule names.
  private func stations(of request: SentRequest) -> [Card] {
    if !request.isLookup, !denyingPolicies(of: request).isEmpty,
      let address = request.drop?.flow?.to,
      let target = holder(of: address, seenFrom: request)
    {
      return [target.reached(by: "NetworkPolicy", .blocked)]
    }
    let stages: RequestStages = request.stages
    let decision: ProxyDecision? = request.decision.flatMap { $0.status >= 300 ? $0 : nil }
    let upstream: String? = decision?.variables["proxy_upstream_name"] ?? decision?.backend
    // Without an error, the proxy's choice of pod shows the rule.
    let (finder, address) = (Investigation(snapshot), request.upstream.first?.stages.address)
    let pod: Object<Pod>? = finder.all(Pod.self).first { $0.status.podIP == address?.description }
    var rules: [ProxyRule] = Panorama.routes(of: world.api).flatMap(finder.rules).filter {
      let selector: Selector? = world.api.store.get(Service.self, $0.service)?.selection
      return $0.upstream == upstream || pod.map { selector?.matches($0.metadata.labels) } == true
    }
    if rules.map(\.host).contains(stages.name) { rules.removeAll { $0.host != stages.name } }
    let port: String = stages.port.map { ":\($0)" } ?? ""
    let target: String = (stages.address?.description ?? "") + port
    let entry = rules.isEmpty ? world.balancer(of: stages.address) ?? service(at: target) : nil
    var path: [Card] = balancer(stages.address)
    if let entry { path.append(request.server == nil ? endpoints(of: entry) : card(of: entry)) }
    if let (place, port) = request.server { path.append(card(at: place).reached(by: ":\(port)")) }
    if path.isEmpty { path = [Card("", stages.name)] }
    path[0].arrow = (decision?.host ?? stages.name) + port + (decision?.path ?? "")
    let end: String? = stages.failure?.text[language] ?? decision?.ownStatus.map { "HTTP \($0)" }
    path[path.count - 1].note("", end ?? "", tone: .mismatch)
    if stages.failure != nil { path[path.count - 1].relation = .blocked }
    for policy in denyingPolicies(of: request) {
      path[path.count - 1].note(say("blocked by", "拦截者"), policy.title)
    }
    guard let rule = rules.first else { return path }
    path[path.count - 1].note("", rule.owner.title)
    var backend = link("svc", rule.service.name, in: rule.service.namespace)[0]
    let label: String = rules.map { $0.host + $0.path }.joined(separator: ", ")
    if request.upstream.isEmpty {
      return path + [backend.reached(by: label, decision?.ownStatus == 503 ? .blocked : .sends)]
    }
    // The proxy connects to the pod itself, and only reads the Service's endpoints.
    backend.children = []
    path[path.count - 1].children.append(backend.reached(by: label, .uses))
    return path
  }

  /// The places that the packet has reached, without the machines that only forwarded it.
  private func cards(of walk: TraceWalk) -> [Card] {
    var (path, ends, target, isTransit): ([Card], [String], String, Bool) = ([], [], "", false)
    var (host, source): (String, String) = (walk.steps[0].frame.host, "")
    var (clients, isReply): (Set<String>, Bool) = ([], false)
    var translations: [Translation] = []
    for step in walk.steps[...walk.position] {
      let layers = Array(step.dissection.layers.drop { $0.name != "IPv4" })
      // ARP, tunnels and DNS are below this picture's level.
      guard layers.count > 1, layers[1].name != "UDP" else { continue }
      host = step.frame.host
      ends = ["source", "destination"].map {
        (layers[0].value($0) ?? "") + (layers[1].value($0 + " port").map { ":" + $0 } ?? "")
      }
      isReply = clients.contains(ends[1])
      guard layers[1].value("flags") ?? "SYN" == "SYN" else {
        // The next SYN opens a proxy's own connection, whose source is no translation.
        source = ""
        continue
      }
      if !isReply { clients.insert(ends[0]) }
      if target != ends[1], host == path.last?.name, let service = service(at: target) {
        // A Service is a rule on this node, and no place that the packet goes to.
        path[path.count - 1].note("Service", service.name)
        translations.append(Translation(host: host, isOfSource: false, old: target, new: ends[1]))
        isTransit = false
      }
      let sender: String = layers[0].value("source") ?? ""
      if !source.isEmpty, source != sender, !isReply, host == path.last?.name, path.count > 1 {
        translations.append(Translation(host: host, isOfSource: true, old: source, new: sender))
      }
      (source, target) = (sender, ends[1])
      let place: Card = card(ofHop: host)
      if Self.has(place.id, path) { continue }
      if isTransit { path.removeLast() }
      if path.count == 1 { path += balancer(walk.address) }
      isTransit = !path.isEmpty && place.kind.isEmpty
      path.append(path.isEmpty ? place : place.reached(by: target))
    }
    for translation in translations {
      guard let index = path.firstIndex(where: { $0.name == translation.host }) else { continue }
      path[index].facts.append(translation.fact(reply: isReply ? ends : nil, language))
    }
    if path.count > 1, !walk.location.isEmpty { path[1].arrow = walk.location }
    let here: Card = card(ofHop: host)
    if isReply, let place = path.firstIndex(where: { $0.id == here.id }) {
      // A reply goes back to the nearest proxy, or else to the client.
      let start: Int = path.dropLast().prefix(place + 1).lastIndex { $0.kind == "Pod" } ?? 0
      for index in path.indices.dropFirst(start + 1) {
        path[index].isReply = true
        path[index].arrow = say("reply", "应答")
      }
      // A trace has no hop at a load balancer.
      path.removeAll { $0.isReply && $0.id.hasPrefix("Balancer ") }
    }
    var cards: [Card] = Self.chain(path) + (Self.has(here.id, path) ? [] : [here])
    let isLost: Bool = walk.position == walk.count - 1 && !walk.trace.isAnswered
    cards[cards.count - 1].update {
      guard $0.id == here.id else { return }
      $0.isMarked = true
      for (label, end) in zip([say("from", "源"), say("to", "目标")], ends) { $0.note(label, end) }
      if isLost { $0.relation = .blocked }
      if isLost { $0.note("", walk.result[language], tone: .mismatch) }
    }
    return cards
  }

  /// The Service that has `ADDRESS:PORT` as its cluster IP or node port.
  private func service(at target: String) -> Object<Service>? {
    Investigation(snapshot).all(Service.self).first { service in
      target.hasPrefix(service.spec.clusterIP + ":") && !target.hasPrefix(":")
        || service.spec.ports.contains { target.hasSuffix(":\($0.nodePort)") }
    }
  }

  func balancer(_ address: IPv4Address?) -> [Card] {
    world.balancer(of: address).map {
      [Card(say("load balancer", "负载均衡器"), $0.exposure, id: "Balancer " + $0.key.text)]
    } ?? []
  }

  func card(at place: Place) -> Card {
    let container: String? = world.dockerContainer(at: place)?.name
    return card(ofHop: world.container(at: place)?.pod.key.text ?? container ?? place.machineName)
  }

  /// A machine or a container by its name, or a pod by its namespace and name.
  func card(ofHop name: String) -> Card {
    if world.isLaboratory,
      let pod = laboratoryCards(named: .init("hosts")).flatMap(\.parts).first(where: {
        $0.id == "Pod " + name
      })
    {
      return pod
    }
    let parts: [String] = name.split(separator: "/").map(String.init)
    let pod = parts.count == 2 ? world.api.store.get(Pod.self, ObjectKey(parts[0], parts[1])) : nil
    return pod.map { card(of: $0) } ?? dockerCards(named: .init("container/" + name)).first
      ?? Card("", name, id: id(of: .machine(name)))
  }
}

/// An address that a machine rewrote in a request.
private struct Translation {
  let host: String
  let isOfSource: Bool
  let old: String
  let new: String

  /// - Parameter reply: the source and destination of the packet, with ports, if it is a reply.
  func fact(reply: [String]?, _ language: Language) -> Card.Fact {
    let name: String = isOfSource ? "SNAT" : "DNAT"
    guard let reply, isOfSource ? reply[1].hasPrefix(old + ":") : reply[0] == old else {
      return Card.Fact(label: name, text: old + " → " + new)
    }
    let label = Text("\(name) reversed", "\(name) 已还原")
    return Card.Fact(label: label[language], text: new + " → " + old)
  }
}

extension World {
  /// The Service whose load balancer has an address.
  func balancer(of address: IPv4Address?) -> Object<Service>? {
    api.store.tables[Catalog.services].sorted().lazy.compactMap { $0 as? Object<Service> }
      .first { $0.exposure == address?.description }
  }
}
