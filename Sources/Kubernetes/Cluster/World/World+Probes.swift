import Machines
import Servers
import Simulation
import TLS
import Wire

// A probe is one message while nobody watches the wire and nobody has changed it, and frames otherwise. Both come to the same
// verdict, log line and next date, so that watching changes nothing (`ProbeTests`).
extension World: ProbeEnvironment {

  /// Sends the network probe that a kubelet's timer stands for; false for any other timer.
  mutating func startsProbe(_ wake: TimerReason, on node: String, cause: EventID) -> Bool {
    Prober.start(wake, on: node, cause: cause, &self)
  }

  /// Sends what a hook asks; any answer will do.
  mutating func runHook(
    _ check: NetworkCheck, _ kind: HookKind, at place: ProcessContext.Place, cause: EventID
  ) {
    Prober.runHook(check, kind, at: place, cause: cause, &self)
  }

  /// True when probes are sent as frames. `startFrameProbe` must not hold the network itself: changing it would then
  /// copy it.
  private var showsProbes: Bool {
    guard let network else { return false }
    return network.isObserved || network.fabric.changeDigest != 0 || network.fabric.hasTaps
  }

  /// Sends a due probe as frames; false where it stays a message.
  package mutating func startFrameProbe(
    _ check: NetworkCheck, _ probe: RunningProbe, cause: EventID
  ) -> Bool {
    guard showsProbes, !check.isSecure, !check.isGRPC, IPv4Address(parsing: check.host) != nil,
      !servers(at: .container(node: probe.node, pod: probe.pod, name: probe.container)).contains(
        where: \.servesOnlyTLS),
      let space = network?.fabric.namespace(named: probe.node)
    else { return false }
    var words = ["kubelet", check.address, "\(check.port)", "\(Int64(check.seconds) * 1_000_000)"]
    if let path = check.path { words += [path] + check.headers }
    let id = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(KubeletProbe.tool, arguments: words, in: space) }
    }
    guard let number = id?.number else { return false }
    network?.probes[number] = probe
    finishFrameProbe(number, cause: cause)
    return true
  }

  /// A check has ended: its kubelet takes in what came of it.
  mutating func finishFrameProbe(_ number: Int, cause: EventID?) {
    guard let probe = network?.probes[number], let process = network?.fabric.processes[number],
      let status = process.exitStatus
    else { return }
    network?.probes[number] = nil
    network?.fabric.reap(process.id)
    Prober.report(probe, status, process.output.everything, cause: cause, &self)
  }

  package mutating func greeting(
    for hello: ClientHello, at place: ProcessContext.Place, port: UInt16
  )
    -> TLSHandshakeReply
  {
    ServerRunner.greet(hello, at: place, port: port, cause: nil, &self)
  }

  package func exceedsTimeout(_ timeout: Int64, at place: Place) -> Bool {
    faults.impairsAny
      && (faults.isHung(.container(place)) || faults.delay(of: .container(place)) >= timeout)
  }

  package func controlPlaneFailure(at place: Place, prefix: String) -> Prober.Failure? {
    guard let plane = controlPlane, case .container(let node, let pod, _) = place,
      let part = plane.parts.first(where: { $0.pod == pod && $0.node == node })
    else { return nil }
    if faults.isHung(part.component) { return (.late, prefix + KubeletProbe.late) }
    let store = plane.parts.first { $0.node == node && $0.container == "etcd" }
    if part.container == "kube-apiserver",
      part.isUp ? !hasStore || store?.isUp == false : hasLostEtcd(part)
    {
      return (.response(500), "HTTP probe failed with statuscode: 500")
    }
    return nil
  }

  package mutating func wakeKubelet(
    _ node: String, _ wake: TimerReason, afterMicroseconds delay: Int64, cause: EventID?,
    background: Bool
  ) {
    schedule(
      .wake(.kubelet(node), wake), afterMicroseconds: delay, cause: cause, background: background)
  }

  package func listener(on address: String, _ port: UInt16, from place: Place)
    -> (place: Place, port: UInt16)?
  {
    EndpointResolver.listener(on: address, port, from: place, self)
  }
}
