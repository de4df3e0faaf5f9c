import Store
import TLS

import enum Machines.FabricSignal
import struct Machines.ServiceRequest

/// The payload of an event in a world.
package struct EventPayload: Sendable {
  package indirect enum Body: Sendable {
    /// A request arrives at the API server.
    case request(Request, Ticket)
    /// A response arrives at the component that sent the request.
    case response(Response, Component, Ticket)
    /// A watch event arrives at its client.
    case watchEvent(WatchEvent, Component)
    /// A component's timer fires.
    case wake(Component, TimerReason)
    /// The process with this ID starts or resumes.
    case resume(Int)
    /// An event of the packet-level network, such as the arrival of a frame.
    case fabric(FabricSignal)
    /// A server's delayed response is sent on the packet-level network.
    case answer(ServiceRequest, [UInt8], closes: Bool, SecureSession?)
    /// A process's request arrives at a machine's Docker engine.
    case dockerRequest(DockerRequest, host: String, pid: Int)
    /// A Docker engine's timer fires.
    case docker(DockerWake, host: String)
  }

  package let body: Body
  /// True for periodic work (leases, probes), back-offs and deadlines. A settled world still has
  /// such events pending.
  package let isBackground: Bool

  /// True if the event only advances a process or a packet, without involving the cluster.
  package var isTraffic: Bool {
    switch body {
    case .fabric, .answer, .resume, .wake(.process, _): true
    default: false
    }
  }

  package init(_ body: Body, isBackground: Bool = false) {
    self.body = body
    self.isBackground = isBackground
  }
}
