import Cluster
import Machines
import Messages
import Servers

// Explains, for `why`, a request that goes around in a circle of proxies, routes, tunnels or bridges.
extension RequestReasons {
  /// Nil unless the request loops.
  var loopCauses: [Reason]? { (proxyLoop ?? packetLoop).map { [$0] } }

  private var proxyLoop: Reason? {
    let hops: [SentRequest] = request.hops
    guard hops.count >= SentRequest.hopLimit, let hop = hops.last, let (place, port) = hop.server,
      let line = hop.decision?.pass,
      hops.dropLast().contains(where: { $0.server?.place == place && $0.server?.port == port })
    else { return nil }
    let server: String = title(of: place)
    return Reason(
      .container(place), .invalid(line.setting, value: line.text),
      Text(
        "nginx in \(server) forwards the request in a loop: \(line.citation) leads back to its own port \(port)",
        "\(server) 中的 nginx 在循环转发请求：\(line.citation) 又指回了它自己的端口 \(port)"),
      fix: Text("Point \(line.name) at the backend's name and port", "把 \(line.name) 指向后端的名称和端口"),
      evidence: evidence(of: line, at: place))
  }

  private var packetLoop: Reason? {
    guard let drop = request.drop, let fabric = world.network?.fabric else { return nil }
    let explanation = MissingPieceReasons(fabric: fabric, subject: subject)
    switch drop.reason {
    case .loop(let device): return explanation.deviceLoop(device, in: drop.namespace)
    case .circularRoute(let remote): return explanation.tunnelLoop(to: remote, in: drop.namespace)
    case .ttlExceeded, .martianSource:
      guard let source = world.networkNamespace(at: request.place), let lost = drop.flow?.to,
        let target = request.stages.address ?? request.stages.nameServer
      else { return nil }
      return explanation.routingLoop(
        PathDiagnosis.routingLoop(
          from: source, to: target, losing: lost, in: fabric, at: world.now),
        to: lost)
    default: return nil
    }
  }
}
