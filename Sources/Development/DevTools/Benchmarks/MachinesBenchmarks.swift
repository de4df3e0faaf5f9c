import Machines
import Simulation
import Wire

/// Network workloads for the caller to time. Each returns the number of frames that crossed an
/// interface.
package enum MachinesBenchmarks {
  /// Sends pings between pods on two nodes, recording every frame.
  package static func pings(_ count: Int, _ backend: FlannelBackend = .vxlan) -> Int {
    var lab = Lab(Netlab.fabric(backend))
    _ = lab.run(on: "pod1", ["ping", "-c", "1", "10.244.2.3"])
    lab.isRecording = true
    var hops = 0
    for _ in 0..<count {
      _ = lab.run(on: "pod1", ["ping", "-q", "-c", "1", "10.244.2.3"])
      hops += lab.frames.count
      lab.frames = []
    }
    return hops
  }

  /// Sends UDP datagrams between pods on two nodes, directly from the network stack.
  ///
  /// - Parameter observed: true to record every frame.
  package static func datagrams(_ count: Int, _ backend: FlannelBackend = .vxlan, observed: Bool)
    -> Int
  {
    var lab = Lab(Netlab.fabric(backend))
    _ = lab.run(on: "pod1", ["ping", "-c", "1", "10.244.2.3"])
    guard let pod = lab.fabric.namespace(named: "pod1") else { return 0 }
    let target = IPv4Address(10, 244, 2, 3)
    let payload = [UInt8](repeating: 7, count: 64)
    lab.isRecording = observed
    let before = lab.fabric.frameCount
    var sent = 0
    while sent < count {
      lab.perform { fabric in
        for _ in 0..<min(32, count - sent) {
          fabric.sendDatagram(
            payload, from: 40_000, to: target, 5000, in: pod)
        }
      }
      sent += min(32, count - sent)
      lab.settle()
      lab.frames = []
    }
    return lab.fabric.frameCount - before
  }
}
