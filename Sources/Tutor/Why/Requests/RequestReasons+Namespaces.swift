import Cluster
import Machines
import Wire

// Explains, for `why`, a failed request in a network that the learner built with `ip netns` and `ip
// link`. The fabric is the simulated network of all machines, and a laboratory machine is a plain
// Linux host for such exercises. A `MissingPiece` is the first thing that the path lacks, such as a
// link, an address or a route.
extension RequestReasons {
  /// Nil unless the request starts or ends in a network that was built by hand.
  var handBuiltCauses: [Reason]? {
    let failure: RequestStages.Failure? = request.stages.failure
    let isLookup: Bool = failure == .nameServer
    guard let target = isLookup ? request.stages.nameServer : request.stages.address,
      let fabric = world.network?.fabric, let source = world.networkNamespace(at: request.place)
    else { return nil }
    let spaces: [NetworkNamespace] = fabric.handMadeNamespaces.map { fabric.space($0.id) }
    let receiver: NetworkNamespace? = spaces.first { space in
      space.devices.contains { $0?.addresses.contains { $0.cidr.address == target } == true }
    }
    let isOnLabMachine: Bool = world.isLaboratoryMachine(machine) && !spaces.isEmpty
    guard request.place.machineOfNamespace != nil || receiver != nil || isOnLabMachine else {
      return nil
    }
    let explanation = MissingPieceReasons(fabric: fabric, subject: subject)
    if case .noTCPListener(let port)? = request.drop?.reason, let site = request.drop?.namespace {
      return [explanation.noListener(on: port, in: site)]
    }
    if let drop = request.drop, case .fragmentationNeeded(let length, let mtu) = drop.reason {
      return [explanation.tooLarge(length, mtu: mtu, in: drop.namespace)]
    }
    switch failure {
    case .unanswered?, .connection?, .nameServer?: break
    default: return nil
    }
    // A reply that TCP cannot send records no drop, so also probe with a ping.
    let isConnection: Bool = port != 0 && request.program != "ping" && !isLookup
    let probes: [Trace.Probe] = isConnection ? [.connect(port), .ping] : [.ping]
    let piece: MissingPiece? = probes.lazy.compactMap {
      PathDiagnosis.missingPiece(from: source, to: target, $0, in: fabric, at: world.now)
    }.first
    return piece.map { [explanation.reason(for: $0)] }
  }
}
