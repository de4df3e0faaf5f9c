import Cluster
import Machines
import Narration
import Resources
import Servers
import Snapshots
import Why
import Wire

// Draws recorded requests, each from its client to where it arrived or stopped. A card is the box
// of one thing in the picture, and `reached(by:)` labels the arrow to it. A `SentRequest` records
// how far one request got (`stages`), where a packet was dropped, and a proxy's `decision`. A
// `RequestTally` counts requests that took the same path. `stage` holds the web page's context, and
// `snapshot.hidesCauses` is set while the learner must find a fault unaided.
//
// A path omits ARP, DNS, tunnels and machines that only forward packets. It ends at the endpoint that
// was chosen for the request, even if that did not answer.
extension Illustrator {
  /// The command that a simulated customer runs. It accepts any certificate and times out after two
  /// seconds.
  static let curl: [String] = ["curl", "-sk", "-m", "2"]

  /// Returns the cards for a `request` or `traffic` subject.
  ///
  /// Without a name, these are the latest requests or the current trace. Otherwise the name is a
  /// URL, which is requested in a copy of the world from the place given as the subject's
  /// namespace. `HOST@ADDRESS` sends a Host header and needs no DNS record, and `svc/NAME` is a
  /// stream to that Service.
  func requestCards(named subject: Framing.Subject) -> [Card] {
    guard let url = subject.name else {
      if let walk = snapshot.traceWalk { return cards(of: walk) }
      // In a lesson, `traffic` is limited to the screen's requests, and `request` is not.
      guard subject.sendsRequest else { return cards(of: traffic ?? snapshot.latestTraffic) }
      let latest: [RequestTally] = snapshot.latestTraffic
      // A fault or a move in time clears the recent lines, but the world keeps its last request.
      guard latest.isEmpty,
        let last = world.lastRequest(where: { ["curl", "wget"].contains($0.program) })
      else { return cards(of: latest) }
      return cards(of: [world.newTally(of: last)])
    }
    if url.hasPrefix("svc/") {
      let service = Framing.Subject(url)
      guard stage.streams else { return cards(named: service) }
      return (records(named: service).first as? Object<Service>).map(streamCards(to:)) ?? []
    }
    var copy: World = world
    let sender: String = subject.namespace ?? Place.outsideName
    let place: Place? =
      sender == Place.workstationName ? .workstation : copy.place(named: sender).place
    let ends: [String] = url.contains("/") ? [] : url.split(separator: "@").map(String.init)
    let target: [String] = ends.count == 2 ? ["-H", "Host: " + ends[0], ends[1]] : [url]
    guard let place else { return [] }
    let command: [String] = Self.curl + target
    if stage.streams { return streamCards(of: command, from: place) }
    guard let sent = copy.sample(command, count: 1, from: place).first?.request else { return [] }
    var tally: RequestTally = copy.newTally(of: sent)
    tally.events = [eventCount]
    return cards(of: [tally])
  }

  /// - Parameter verdict: whether the check that sent the requests holds; nil if no check did.
  func cards(of tallies: [RequestTally], verdict: Bool? = nil) -> [Card] {
    var trees: [Card] = []
    var policies: [Card] = []
    var others: Int = 0
    for (index, tally) in tallies.enumerated() {
      let count: Int = tally.events.count { $0 <= eventCount }
      let sent: SentRequest = tally.request
      var client: Card = sender(tally.client)
      guard count > 0 else {
        // When the timeline slider is before the request, a goal's client stays in the picture.
        if verdict != nil { add([client], to: &trees) }
        continue
      }
      client.facts += outcome(of: sent, verdict: verdict)
      // Past the limit, add only further backends of a request that is already drawn, as one card.
      let isFolded: Bool = index >= Self.siblingLimit
      if isFolded,
        !trees.contains(where: { $0.id == client.id && Set($0.facts).isSuperset(of: client.facts) })
      {
        others += count
        continue
      }
      if wants(.dns), !sent.isLookup, sent.stages.nameServer != nil {
        let queries: Int = Set(sent.stages.queries).count
        Self.merge([client, nameServer(of: sent)], count: count * queries, into: &trees)
      }
      var path: [Card] = [client]
      for (hop, server) in zip(sent.hops, tally.servers) {
        path += stations(of: hop, to: server, isProxied: path.count > 1)
        add(denyingPolicies(of: hop).map { card(of: $0) }, to: &policies)
      }
      // The client sent the request to itself.
      if path.count == 2, path[1].id == client.id {
        Self.merge([client], count: count, into: &trees)
        path = loopback(of: sent, in: client, arrival: path[1])
      }
      if isFolded, let last = path.popLast() {
        path.append(
          Card("", say("other backends", "其他后端"), id: "More").reached(by: "", last.relation))
      }
      Self.merge(path, count: count, into: &trees)
    }
    let note: String = say("… and \(others) more requests", "……另有 \(others) 个请求")
    return trees + policies + (others > 0 ? [Card("", note, id: "More requests")] : [])
  }

  /// Returns a client's card. The workstation's shell has a card separate from its Docker host,
  /// which it may send requests to.
  func sender(_ party: RequestTally.Party) -> Card {
    var card: Card = card(of: party)
    if party.place == .workstation {
      let name: String = Place.workstationName
      card = stage.hasCustomer ? customerCard : Card("", name, id: "Client " + name)
    }
    card.role = .client
    return card
  }

  /// Adds a path to the trees, reusing the leading cards that it shares with earlier paths. `hop`
  /// is -1 for the client, which has no incoming link.
  private static func merge(_ path: [Card], count: Int, hop: Int = -1, into trees: inout [Card]) {
    guard let card = path.first else { return }
    let index: Int =
      trees.firstIndex { ($0.id, $0.relation, $0.arrow) == (card.id, card.relation, card.arrow) }
      ?? trees.count
    if index == trees.count { trees.append(card) }
    let facts: [Card.Fact] = card.facts.filter { !trees[index].facts.contains($0) }
    trees[index].facts += facts
    let beside: [Card] = card.children.filter { !trees[index].children.contains($0) }
    trees[index].children += beside
    if hop >= 0 {
      let total: Int = count + (trees[index].traffic?.count ?? 0)
      trees[index].traffic = Card.Traffic(count: total, hop: hop)
    }
    merge(Array(path.dropFirst()), count: count, hop: hop + 1, into: &trees[index].children)
  }

  /// Returns facts for a request's result and, if the network dropped it, for where and why.
  func outcome(of sent: SentRequest, verdict: Bool? = nil) -> [Card.Fact] {
    let problem: String? = problem(of: sent)
    let answer: String? =
      sent.isLookup ? sent.stages.address?.description : sent.stages.status.map { "HTTP \($0)" }
    let words: [String] = [answer, exitFailure(of: sent)].compactMap(\.self)
    let ending: String = words.isEmpty ? say("OK", "成功") : words.joined(separator: say(", ", "，"))
    var result = Card.Fact(label: title(of: sent), text: problem ?? ending)
    result.tone = tone(isSuccess: verdict ?? isServed(sent))
    if verdict == false, isServed(sent) {
      result.text += say(", but the goal isn't met", "，但目标尚未达成")
    }
    // An ARP request is flooded, so where it was dropped says nothing about the request.
    guard problem != nil, sent.drop?.flow != nil, !snapshot.hidesCauses,
      denyingPolicies(of: sent).isEmpty,
      let reason = sent.drop?.reason, let site = sent.dropSite?.machine
    else { return [result] }
    if case .noTCPListener = reason { return [result] }
    // The simulated LAN looks for a load balancer's address when no forwarding rule has the port.
    if case .arpTimeout(let address) = reason, world.balancer(of: address) != nil {
      return [result]
    }
    let text: String = say("dropped on \(site): \(reason)", "在 \(site) 被丢弃：\(reason.chinese)")
    return [result, Card.Fact(text: text)]
  }

  /// The program and its target, such as `curl shop.example/cart`.
  func title(of sent: SentRequest) -> String {
    let port: String = sent.stages.port.flatMap { $0 == 80 ? nil : ":\($0)" } ?? ""
    let path: String = sent.decision.flatMap { $0.path == "/" ? nil : $0.path } ?? ""
    let target: String = (sent.decision?.host ?? sent.stages.name) + port + path
    // Database clients send their bytes through a helper program that learners never see.
    let isHelper: Bool = sent.program == Exchange.tool.name
    let program: String = isHelper ? say("connection to", "连接") : sent.program
    return program + " " + target.oneLine.truncated(to: 48)
  }

  func isServed(_ sent: SentRequest) -> Bool {
    problem(of: sent) == nil && exitFailure(of: sent) == nil && (sent.stages.status ?? 0) < 400
  }

  /// Nil unless the client has exited with an error.
  func exitFailure(of sent: SentRequest) -> String? {
    guard let status = sent.exitStatus, status != 0 else { return nil }
    return say("exit status \(status)", "退出状态 \(status)")
  }

  /// Returns the tone of a result. Successes get no check mark while a task is unsolved.
  func tone(isSuccess: Bool) -> Card.Fact.Tone? {
    guard isSuccess else { return .mismatch }
    return stage.hasOpenTask ? nil : .match
  }

  /// Nil if the request got through.
  func problem(of sent: SentRequest) -> String? {
    switch sent.stages.failure {
    case .unknownName?: say("no such name", "域名不存在")
    case .nameServer?: say("DNS failed", "DNS 查询失败")
    case .connection(.connectionRefused)?: say("refused", "连接被拒绝")
    case .connection?, .unanswered?: say("no response", "没有应答")
    case .closed?: say("connection closed", "连接被关闭")
    case .notTLS?, .certificate?: say("TLS failed", "TLS 握手失败")
    // A UDP client does not learn of a drop.
    case nil: sent.program == "nc" && sent.drop != nil ? say("dropped", "被丢弃") : nil
    }
  }

  /// Returns the cards that one connection reaches after its client: a load balancer, a Service and
  /// the server. A failure marks the last link as blocked.
  private func stations(of sent: SentRequest, to server: RequestTally.Party?, isProxied: Bool)
    -> [Card]
  {
    let stages: RequestStages = sent.stages
    let investigation = Investigation(snapshot)
    let policies: String = denyingPolicies(of: sent).map(\.name).joined(separator: ", ")
    // A proxy that waits for its backend has received the request.
    let problem: String? =
      if !sent.upstream.isEmpty {
        nil
      } else if policies.isEmpty {
        problem(of: sent)
      } else {
        "NetworkPolicy " + policies
      }
    if sent.isLookup {
      let card: Card = nameServer(of: sent)
      return [problem.map { card.reached(by: $0, .blocked) } ?? card]
    }
    // Find the Service and the server. If no server got the request, use the holder of the address
    // that it was last sent to, unless that is still the Service's.
    let address: String = stages.address?.description ?? stages.name
    let service: Object<Service>? = investigation.service(at: address, stages.port ?? 0)
    var target: Card? = server.map { card(of: $0) }
    let dropped: IPv4Address? = sent.drop?.flow?.to
    let last: IPv4Address? = sent.endpoint ?? dropped ?? stages.address
    if target == nil, let last, service == nil || last != stages.address {
      target = holder(of: last, seenFrom: sent)
    }
    // One simulated machine serves all internet sites, so show the site's name instead.
    if target?.id == id(of: .machine(Place.outsideName)), service == nil { target = nil }
    let decision: ControllerDecision? = ControllerDecision(sent, investigation)
    var path: [Card] = balancer(stages.address)
    // A provider's firewall drops a packet before it is translated.
    let isFiltered: Bool = dropped == stages.address && sent.dropSite?.machine == Place.outsideName
    let hasPort: Bool =
      service?.spec.ports.contains { Int($0.port) == Int(stages.port ?? 0) } == true
    if let problem, !path.isEmpty, isFiltered || !hasPort {
      return [path[0].reached(by: problem, .blocked)]
    }
    // Behind a load balancer, show the Service only if it is named or caused the failure.
    if let service {
      let isNamed: Bool = framing.subjects.contains {
        records(named: $0).contains { $0.uid == service.uid }
      }
      let card: Card = card(of: service)
      let isToBlame: Bool = target == nil && card.health == .down
      if path.isEmpty || isNamed || isToBlame { path.append(card) }
    }
    if let target { path.append(target) }
    if path.isEmpty { path = [Card("", stages.name, id: "Address " + stages.name)] }
    path = path.map { $0.reached(by: "") }
    if !isProxied { path[0].arrow = stages.port.map { ":\($0)" } ?? sent.program }
    if let problem {
      return path.dropLast() + [path[path.count - 1].reached(by: problem, .blocked)]
    }
    // For a proxy, add an error status that it generated itself, and the rule that it applied.
    if decision != nil, let status = sent.decision?.ownStatus, status >= 400 {
      path[path.count - 1].note("", "HTTP \(status)", tone: .mismatch)
    }
    if let rule = decision?.matchedRule {
      path[path.count - 1].children = [configuration(rule, investigation)]
    }
    return path
  }

  /// Returns the route that a proxy applied and the Service whose endpoints it read. These are
  /// configuration, so no request passes through them.
  private func configuration(_ rule: ProxyRule, _ investigation: Investigation) -> Card {
    var route: Card = card(of: rule.owner).reached(by: say("reads", "读取"), .uses)
    // It is in effect, even if its address is not published yet.
    if route.health != nil {
      route.state = ""
      route.health = nil
    }
    let isSplit: Bool = investigation.rules(of: rule.owner).contains {
      $0.path == rule.path && $0.weight != rule.weight
    }
    let label: String = isSplit ? say("weight ", "权重 ") + "\(rule.weight)" : rule.host + rule.path
    route.children = link("svc", rule.service.name, in: rule.service.namespace, label: label)
    for index in route.children.indices {
      route.children[index].children.removeAll { $0.id != Card.absenceID }
    }
    return route
  }

  /// Returns the path of a loopback request: to another container of the pod, or to a port of the
  /// client itself.
  private func loopback(of sent: SentRequest, in client: Card, arrival: Card) -> [Card] {
    let name: String = sent.stages.name + (sent.stages.port.map { ":\($0)" } ?? "")
    let ends: [Card] = [sent.place, sent.server?.place].compactMap { (place: Place?) -> Card? in
      guard case .container(node: _, pod: _, name: let container)? = place else { return nil }
      return client.parts.first { $0.name == container }
    }
    if ends.count == 2, ends[0] != ends[1] {
      return [ends[0], ends[1].reached(by: name, arrival.relation)]
    }
    let state: String = say("\(client.name) itself", "\(client.name) 自身")
    var port = Card("", name, id: "Address \(name) of \(client.id)", state: state)
    port.enclosingID = client.id
    return [client, port.reached(by: arrival.arrow ?? "", arrival.relation)]
  }

  func nameServer(of sent: SentRequest) -> Card {
    let address: String = sent.stages.nameServer?.description ?? ""
    var card: Card =
      Investigation(snapshot).service(at: address, 53).map { self.card(of: $0) }
      ?? Card("", say("DNS server", "DNS 服务器"), id: "DNS " + address, state: address)
    var seen: Set<String> = []
    if wants(.dns) { card.tag(sent.stages.queries.filter { seen.insert($0).inserted }) }
    return card.reached(by: "DNS")
  }

  /// The NetworkPolicies that dropped a request. The drop lists them by name, with or without a
  /// namespace.
  func denyingPolicies(of sent: SentRequest) -> [Object<NetworkPolicy>] {
    guard !snapshot.hidesCauses, let drop = sent.drop, let flow = drop.flow else { return [] }
    let (list, address): (String, IPv4Address)
    switch drop.reason {
    case .ingressDenied(let policies, _, _):
      list = policies
      address = flow.to
    case .egressDenied(let policies, _, _):
      list = policies
      address = flow.from
    default: return []
    }
    let names: [String] = list.split { ", ".contains($0) }.map(String.init)
    let investigation = Investigation(snapshot)
    let pod: Object<Pod>? = investigation.all(Pod.self).first {
      $0.status.podIP == address.description
    }
    return investigation.all(NetworkPolicy.self).filter {
      names.contains($0.key.text) || names.contains($0.name) && $0.namespace == pod?.namespace
    }
  }

  /// Returns the pod, container or machine that has an address. Docker hosts reuse addresses, so
  /// one on the client's machine is preferred.
  func holder(of address: IPv4Address, seenFrom sent: SentRequest) -> Card? {
    if CIDR(.loopback, 8).contains(address) { return card(at: sent.place) }
    // `fabric` is the simulated Linux network, and `spaces` are its network namespaces.
    let fabric: Fabric? = world.network?.fabric
    let spaces: [NetworkNamespace] = (fabric?.spaces ?? []).filter { space in
      space.devices.contains { $0?.addresses.contains { $0.cidr.address == address } == true }
    }
    let near = spaces.last { fabric?.machines[$0.machine.index].name == sent.place.machineName }
    if let space = near ?? spaces.last {
      return card(ofHop: world.dockerContainers[space.name] ?? space.name)
    }
    // A pod that no packet has reached has no network namespace yet.
    return Investigation(snapshot).all(Pod.self)
      .first { $0.status.podIP == address.description && !$0.body.isTerminal }.map { card(of: $0) }
  }

  private func card(of party: RequestTally.Party) -> Card {
    let state: String = say("(deleted)", "（已删除）")
    if let pod = party.pod {
      return world.api.store.get(Pod.self, pod.key).map { card(of: $0) }
        ?? Card("Pod", pod.name, id: sceneID(of: pod), state: state)
    }
    guard let name = party.container?.name else { return card(at: party.place) }
    let id: String = "Container \(name)@\(party.place.machineName)"
    return dockerCards(named: .init("container/" + name)).first { $0.id == id }
      ?? Card("container", name, id: id, state: state)
  }
}
