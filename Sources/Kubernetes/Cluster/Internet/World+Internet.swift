import Files
import Machines
import Messages
import Resources
import Servers
import Simulation
import TLS

// Answers HTTP and HTTPS requests to the simulated internet, for `World.serve`. `OutsideHosts` lists
// the built-in hosts, and `pages` holds this world's additional web pages. All of those hosts live
// on the LAN's router in the `fabric`, which is the packet-level network.
extension World {
  /// The hosts that exist only in this world's `pages`.
  var ownHosts: [String] { pages.hosts.filter { OutsideHosts.address(of: $0) == nil } }

  /// Responds to a request to an internet host; false if the request is for something else.
  mutating func serveInternet(_ incoming: ServiceRequest, cause: EventID?) -> Bool {
    // `request.host` is the machine that received the packets, not the HTTP Host header.
    guard let host = OutsideHosts.name(of: incoming.request.local), let fabric = network?.fabric,
      fabric.machine(named: incoming.request.host) == fabric.router
    else { return false }
    let isSecure: Bool = incoming.request.localPort == 443
    let ownHosts: [String] = ownHosts
    // Only port 443 answers a TLS handshake with a certificate.
    let opened: TLSTermination.Opened = open(incoming) { _, _ in
      isSecure ? PublicAuthority.identity(adding: ownHosts).map { .identity($0) } ?? .open : .open
    }
    switch opened {
    case .incomplete: break
    case .reply(let bytes, let session, let closes):
      reply(bytes, to: incoming, closes: closes, session: session, cause: cause)
    case .request(let content, var session, let handshakeBytes):
      let reading: HTTPRequest.Reading = HTTPRequest.read(content)
      if reading == .incomplete { break }
      // A malformed request gets a 400, and so does plain HTTP on the HTTPS port.
      var bytes: [UInt8] = HTTPResponse(400).bytes()
      if case .request(let request, _) = reading, isSecure == (session != nil) {
        switch InternetSite.reply(to: request, defaultHost: host, isSecure: isSecure, own: pages) {
        case .response(let response):
          if response.status == 200, let note = PathLimitations.example(at: host + request.target) {
            limitations.report(note)
          }
          bytes = response.bytes(toHead: request.method == "HEAD")
        case .unsimulated(let url):
          if let note = URLLimitations.limitation(for: url) { limitations.report(note) }
          let headers = HTTPHeaders([
            (OutsideHosts.unsimulatedHeader, url), ("Content-Length", "0"),
          ])
          bytes = HTTPResponse(501, headers: headers).bytes()
        }
      }
      bytes = session?.seal(bytes) ?? bytes
      bytes += session?.closeNotify() ?? []
      reply(handshakeBytes + bytes, to: incoming, closes: true, session: session, cause: cause)
    }
    return true
  }

  /// Connects a network lab (a world with machines but no cluster) to the internet, when one of its
  /// commands names an internet host.
  mutating func connectLaboratory(
    for arguments: [String], at place: ProcessContext.Place, cause: EventID?
  ) {
    guard isLaboratory, arguments.contains(where: OutsideHosts.isNamed),
      let router = network?.fabric.router
    else { return }
    changeFabric(cause: cause) { $0.addOutsideHosts(behind: router) }
    if place == .workstation { joinLAN(Place.workstationName, cause: cause) }
    guard let namespace = networkNamespace(at: place) else { return }
    network?.change {
      $0.setFile("/etc/resolv.conf", ResolverFile.ofMachine(server: "8.8.8.8"), in: namespace)
    }
  }

  /// Reports a network tool's note, unless the note mistakes a name in one of the cluster's
  /// namespaces for an internet host.
  mutating func report(toolNote note: Limitation) {
    if let domain = NetworkToolLimitations.domain(in: note),
      api.store.get(Catalog.namespaces, ObjectKey("", domain)) != nil
    {
      return
    }
    limitations.report(note)
  }

  /// Connects to a host in a copy of the world, in which only the network runs.
  ///
  /// - Returns: the failure, if any, and the time that it took.
  func tryConnection(
    to host: String, port: UInt16, from place: ProcessContext.Place
  ) -> (failure: ConnectionFailure?, microseconds: Int64) {
    if OutsideHosts.address(of: host) != nil, port == 80 || port == 443, hasDefaultNetwork(place) {
      return (nil, 0)
    }
    var copy: World = self
    // Drop the programs' precomputed results, and every event but packets and servers' replies.
    copy.discardForecast()
    copy.queue.cancel { signal in
      switch signal.body {
      case .fabric, .answer: false
      default: true
      }
    }
    // Detach running network tools from their processes, so that no program resumes in the copy.
    copy.network?.owners = [:]
    let arguments: [String] = [ConnectionFailure.tool.name, host, "\(port)"]
    guard let namespace = copy.prepareNetwork(for: arguments, at: place, cause: nil) else {
      return (ConnectionFailure.noNetwork, 0)
    }
    var id: ProcessID?
    copy.changeFabric(cause: nil) {
      id = $0.start(ConnectionFailure.tool, arguments: arguments, in: namespace)
    }
    for _ in 0..<Self.mostConnectionEvents {
      guard let process = id.flatMap({ copy.network?.fabric.processes[$0.number] }) else { break }
      if process.exitStatus != nil {
        return (ConnectionFailure(of: process), copy.now.microseconds - now.microseconds)
      }
      guard copy.advance() else { break }
    }
    return (ConnectionFailure.noNetwork, copy.now.microseconds - now.microseconds)
  }

  private static let mostConnectionEvents: Int = 50_000

  /// True for a machine whose routes, rules and name files cannot have changed. This avoids building a large world's network.
  private func hasDefaultNetwork(_ place: ProcessContext.Place) -> Bool {
    if case .container = place { return false }
    let name: String = place.machineName
    let isPod: Bool = name.contains("/")
    // `network` is nil until something first needs packets.
    return network == nil && !isPod
      && ["/etc/hosts", "/etc/resolv.conf"].allSatisfy { files[DiskName.machine(name), $0] == nil }
  }
}
