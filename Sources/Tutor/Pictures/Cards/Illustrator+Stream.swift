import Cluster
import Machines
import Narration
import Resources
import Snapshots

// A *stream* is a sample of requests, sent in a copy of the world, that the web page animates in a
// loop to show customer traffic. A card is the box of one thing in the picture, and `stage` holds
// the page's choices. A `RequestTally` groups the requests that took the same path.
extension Illustrator {
  /// The number of requests that are sent for each picture.
  private static let sampleSize: Int = 12
  /// Limits the distinct response headings, because each server may respond with its own name.
  private static let headingLimit: Int = 3

  /// Sends the sample and returns its paths. The client's card shows the response headings and the
  /// numbers of served and failed requests.
  ///
  /// - Parameter customer: Replaces the card of the machine that sends the requests.
  func streamCards(of command: [String], from place: Place, as customer: Card? = nil) -> [Card] {
    var copy: World = world
    let sample = copy.sample(command, count: Self.sampleSize, from: place)
    guard let first = sample.first?.request else { return [] }
    var tallies: [RequestTally] = []
    // For each request, the index of its tally.
    let order: [Int] = sample.map { sent, _ in
      if !tallies.contains(where: { $0.request.isLike(sent) }) {
        tallies.append(copy.newTally(of: sent))
      }
      return tallies.firstIndex { $0.request.isLike(sent) } ?? 0
    }
    var client: Card = customer ?? sender(tallies[0].client)
    var policies: [Card] = []
    var journeys: [Card.Journey] = []
    for (index, var tally) in tallies.enumerated() {
      // A tally has an event number for each request. Date them all to the moment being drawn.
      tally.events = Array(repeating: eventCount, count: order.count { $0 == index })
      let trees: [Card] = cards(of: [tally])
      let path: [Card] = trees.first?.children ?? []
      client.children += path
      add(Array(trees.dropFirst()), to: &policies)
      let stations: [String] = path.first?.trafficPath ?? []
      journeys.append(
        Card.Journey(cards: [client.id] + stations, isServed: isServed(tally.request)))
    }
    client.stream = order.map { journeys[$0] }
    client.facts += [Card.Fact(text: title(of: first))] + headings(of: sample) + counts(of: sample)
    return [client] + policies
  }

  /// The stream to the Service that the learner has picked.
  var pickedStreamCards: [Card] {
    (stage.service.flatMap(record(withID:)) as? Object<Service>).map(streamCards(to:)) ?? []
  }

  /// The stream to a Service's external address or, without one, to its cluster IP.
  func streamCards(to service: Object<Service>) -> [Card] {
    guard let port = service.spec.ports.first(where: { $0.protocol == "TCP" })?.port
    else { return [] }
    var customer: Card = customerCard
    customer.role = .client
    let scheme: String = port == 443 ? "https" : "http"
    let external: String = service.tree.text(at: ".status.loadBalancer.ingress[0].ip")
    var copy: World = world
    if !external.isEmpty, let lan = copy.place(named: Place.outsideName).place {
      return streamCards(
        of: Self.curl + ["\(scheme)://\(external):\(port)"], from: lan, as: customer)
    }
    // A cluster IP exists only in the nodes' rules, so the customer sends from a node that works.
    let address: String = service.tree.text(at: ".spec.clusterIP")
    let node: String? =
      world.kubelets.names.first { card(ofMachine: $0).health == .ok }
      ?? world.kubelets.names.first { card(ofMachine: $0).health != .down }
    guard let node, !["", "None"].contains(address) else {
      customer.note(
        "", say("\(service.name) has no address to send to", "\(service.name) 没有可访问的地址"))
      return [customer]
    }
    customer.state = say("on \(node)", "位于 \(node)")
    let command: [String] = Self.curl + ["\(scheme)://\(address):\(port)"]
    return streamCards(of: command, from: .host(node), as: customer)
  }

  /// Returns the distinct response headings and errors, errors first.
  private func headings(of sample: [(request: SentRequest, output: HostOutput)]) -> [Card.Fact] {
    let facts: [Card.Fact] = sample.map { sent, output in
      let status: String =
        sent.stages.status.map { "HTTP \($0)" } ?? say("no HTTP response", "没有 HTTP 响应")
      guard isServed(sent) else {
        return Card.Fact(text: problem(of: sent) ?? status, tone: .mismatch, isHeading: true)
      }
      return Card.Fact(text: Self.heading(of: output.text) ?? status, isHeading: true)
    }
    let distinct: [Card.Fact] = Set(facts).sorted {
      ($0.tone == nil ? 1 : 0, $0.text) < ($1.tone == nil ? 1 : 0, $1.text)
    }
    let more: [Card.Fact] = distinct.count > Self.headingLimit ? [Card.Fact(text: "…")] : []
    return distinct.prefix(Self.headingLimit) + more
  }

  private func counts(of sample: [(request: SentRequest, output: HostOutput)]) -> [Card.Fact] {
    let served: Int = sample.count { isServed($0.request) }
    let failed: Int = sample.count - served
    var facts: [Card.Fact] = [
      Card.Fact(label: say("served", "成功"), text: "\(served)"),
      Card.Fact(label: say("failed", "失败"), text: "\(failed)"),
    ]
    if served > 0 { facts[0].tone = tone(isSuccess: true) }
    if failed > 0 { facts[1].tone = .mismatch }
    return facts
  }

  /// A page's first `h1` or its title, or the first line of a response that is not HTML.
  private static func heading(of response: String) -> String? {
    let body = String(response.prefix(4_000))
    let elements: [Substring] = ["<h1", "<title"].compactMap { tag in
      guard let start = body.firstRange(of: tag)?.upperBound else { return nil }
      return body[start...].drop { $0 != ">" }.dropFirst().prefix { $0 != "<" }
    }
    let firstLine: [Substring] =
      body.hasPrefix("<") ? [] : Array(body.split(separator: "\n").prefix(1))
    let text: String? = (elements + firstLine).map { String($0).oneLine.trimmed }.first {
      !$0.isEmpty
    }
    return text?.truncated(to: 32)
  }
}

extension Card {
  /// The card IDs along the path of the single request that leaves this card.
  fileprivate var trafficPath: [String] {
    [id] + (children.first { $0.traffic != nil }?.trafficPath ?? [])
  }
}
