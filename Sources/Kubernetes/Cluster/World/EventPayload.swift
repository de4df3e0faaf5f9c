import Store
import TLS

import enum Machines.FabricSignal
import struct Machines.ServiceRequest

/// The payload of an event in a world.
package struct EventPayload: Sendable {
  package indirect enum Body: Sendable {
    /// A request reaches the API server.
    case request(Request, Ticket)
    /// An answer reaches whoever asked.
    case response(Response, Component, Ticket)
    /// A watch tells its client of a change.
    case watchEvent(WatchEvent, Component)
    /// A component's own timer is up.
    case wake(Component, TimerReason)
    /// A program starts, or goes on with what it waited for.
    case resume(Int)
    /// A frame arrives, or something else happens on the byte-level network.
    case fabric(FabricSignal)
    /// A container's server has worked out its answer to what reached it as frames.
    case answer(ServiceRequest, [UInt8], closes: Bool, SecureSession?)
    /// A request of a program reaches a machine's Docker engine.
    case dockerRequest(DockerRequest, host: String, pid: Int)
    /// An engine comes to something that it has waited for.
    case docker(DockerWake, host: String)
  }

  package let body: Body
  /// True when the signal only repeats (leases, probes) or waits out a back-off or a deadline: a settled world still
  /// has these.
  package let isBackground: Bool

  /// True when the signal only advances a program or a packet, without involving the cluster.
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
