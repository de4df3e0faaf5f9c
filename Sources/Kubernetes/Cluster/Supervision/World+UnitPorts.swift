import Machines
import Servers
import Simulation
import TLS
import Wire

extension World {
  /// Opens the ports of a machine that has come onto the byte-level network.
  mutating func openUnitPorts(on host: String) {
    for unit in units(of: host) where unit.isRunning { setPorts(of: unit, on: host, open: true) }
  }

  mutating func setPorts(of unit: MachineUnit, on host: String, open isOpen: Bool) {
    // The learner's own machine keeps its ports for the learner.
    guard !unit.ports.isEmpty, host != Self.workstationName,
      let space = network?.fabric.namespace(named: host)
    else { return }
    // A kubelet whose configuration is broken ends before it listens.
    let isOpen =
      isOpen
      && !(unit.name == "kubelet" && faults.isDown(unit.component)
        && kubeletFault(on: host)?.isAlive == false)
    let service = Machines.Service(answeredOutside: ProcessEntry.program(of: unit.command))
    change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { fabric in
        for port in unit.ports {
          if isOpen {
            _ = fabric.listen(for: service, on: port.address, port.number, in: space)
          } else {
            fabric.stopServing(port.number, in: space)
          }
        }
      }
    }
  }

  /// Answers at the port of a machine's service; false where the request is for something else.
  mutating func serveUnit(_ question: ServiceQuestion, cause: EventID?) -> Bool {
    let host = question.request.host
    guard host != Self.workstationName, let port = UnitPort(rawValue: question.request.localPort),
      let unit = units(of: host).first(where: { $0.isRunning && $0.ports.contains(port) })
    else { return false }
    func reply(_ bytes: [UInt8], closes: Bool = true, _ session: SecureSession? = nil) {
      schedule(
        .answer(question, bytes, closes: closes, session),
        afterMicroseconds: faults.delay(of: unit.component), cause: cause)
    }
    if unit.isHung { return true }
    switch port {
    case .ssh: reply(Array("SSH-2.0-OpenSSH_9.2p1\r\nInvalid SSH identification string.\r\n".utf8))
    case .proxyMetrics: reply(proxyPage(for: question)?.bytes() ?? [])
    case .kubeletHealth:
      reply((question.path == "/healthz" ? HTTPResponse(200, "ok") : .goNotFound).bytes())
    case .kubelet:
      switch open(
        question,
        greet: { _, _ in ClusterCertificates.kubeletServer(host).map { .identity($0) } ?? .open })
      {
      case .incomplete: break
      case .reply(let bytes, let session, let closes): reply(bytes, closes: closes, session)
      case .request(_, nil, _): reply(HTTPResponse.goPlainToSecure)
      case .request(_, var session?, let before):
        // Anonymous requests are turned off, and the model lets nobody in but the API server.
        var refusal = HTTPResponse(401, "Unauthorized")
        refusal.headers.add("Content-Length", String(refusal.body.count))
        let sealed = session.seal(refusal.bytes())
        reply(before + sealed, closes: false, session)
      }
    }
    return true
  }
}
