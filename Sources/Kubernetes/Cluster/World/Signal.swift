import Resources
import Simulation
import Store
import TLS

import enum Machines.FabricSignal
import struct Machines.ServiceQuestion

/// The payload of an event in a world.
package struct Signal: Sendable {
  package indirect enum Body: Sendable {
    /// A request reaches the API server.
    case request(Request, Ticket)
    /// An answer reaches whoever asked.
    case response(Response, Component, Ticket)
    /// A watch tells its client of a change.
    case watchEvent(WatchNotice, Component)
    /// A component's own timer is up.
    case wake(Component, Wake)
    /// A program starts, or goes on with what it waited for.
    case resume(Int)
    /// A frame arrives, or something else happens on the byte-level network.
    case fabric(FabricSignal)
    /// A container's server has worked out its answer to what reached it as frames.
    case answer(ServiceQuestion, [UInt8], closes: Bool, SecureSession?)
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

/// Lets a client tell its answers apart.
package struct Ticket: Hashable, Sendable {
  package let number: Int
  package init(_ number: Int) { self.number = number }
}

/// One change as a watch tells it.
package struct WatchNotice: Sendable {
  package let watch: WatchID
  package let kind: Int
  package let type: WatchEventType
  package let record: any Record
  package let revision: Int64
}

/// Why a component's timer was set.
package enum Wake: Hashable, Sendable {
  /// The next key of a controller's work queue.
  case work(ControllerName)
  /// A key that was to be looked at again after a while.
  case enqueue(ControllerName, ObjectKey)
  /// The controller manager's regular look at the nodes' leases.
  case monitorNodes
  /// The scheduler takes the next pod.
  case schedule
  /// Pods that could not be placed are tried again.
  case flushUnschedulable
  /// A kubelet's regular sign of life.
  case heartbeat
  /// The folder of a kubelet's own manifests has changed.
  case manifests
  /// A kubelet looks at one of its pods.
  case sync(pod: String)
  /// Something that a container or the runtime was doing is done.
  case runtime(pod: String, container: String, RuntimeStep)
  /// Discovery shows a kind that was not there before.
  case discovered(kind: Int)
  /// A flanneld that is slow comes to what its watch told it of a node.
  case leases(of: String, revision: Int64)
  /// A pod's controller looks at what has changed.
  case reconcile
  /// The watch of a kind, which could not be opened, is tried again.
  case reflect(kind: Int)
  /// A component starts: it lists and watches what it needs.
  case start
  /// Whoever supervises a component that has ended starts it again.
  case restart
  /// A component tries to get or to renew the Lease by which it leads; a member of the store stands for election.
  case elect
  /// A request has waited for so long that its sender gives up.
  case giveUp(Int)
  /// A provisioner takes on a claim, or has its disk ready.
  case provision(ObjectKey, isReady: Bool)
  /// A provisioner makes the disk of a claim that has grown larger.
  case expand(ObjectKey)
  /// A provisioner takes away a volume that nobody claims any more.
  case reclaim(ObjectKey)
  /// metrics-server asks the kubelets what is used.
  case measure
  /// The API server tries to reach the store again.
  case reconnect
}

extension Wake {
  /// True when the wake happens even without the process that waits for it: containers also exit while their kubelet is
  /// down.
  var isOfRuntime: Bool {
    if case .runtime(_, _, .exited) = self { true } else { false }
  }
}

/// An operation that the container runtime has finished.
package enum RuntimeStep: Hashable, Sendable {
  case pulled, started, exited(ContainerExit), killed
  case probe(ProbeKind)
  /// The result of a check inside the container: exit status and output.
  case probed(ProbeKind, Int32, String)
  /// The end of a hook, with its exit status; nil where its time is over.
  case hooked(HookKind, Int32?)
}

/// How a container's program ended.
package struct ContainerExit: Hashable, Sendable {
  package let status: Int32
  /// The kernel killed it because the container had used up its memory.
  var isOutOfMemory = false
  /// The text that the container left in its termination log.
  var lastWords = ""

  init(_ status: Int32) { self.status = status }
}

/// The two lifecycle hooks of a container.
package enum HookKind: String, Hashable, Sendable { case postStart, preStop }

/// The three probes of a container.
package enum ProbeKind: Hashable, Sendable { case startup, liveness, readiness }
