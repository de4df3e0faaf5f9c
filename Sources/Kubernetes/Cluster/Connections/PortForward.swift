import Machines
import Resources

/// One port of a `kubectl port-forward`.
package struct PortForward: Sendable {
  package enum State: Sendable { case running, stopped, podGone, refused }

  package let place: Place, line: String, pod: ObjectKey
  package let address: String, local: UInt16, remote: UInt16
  package private(set) var state: State

  /// Parses the forwards from the tool's arguments: `NAMESPACE/POD` at index 2, followed by one
  /// `ADDRESS:LOCAL:REMOTE` for each port.
  static func all(of tool: HostProcess, at place: Place, line: String) -> [PortForward] {
    let pod: [Substring] = tool.arguments.dropFirst(2).first?.split(separator: "/") ?? []
    let failure = tool.exitStatus.flatMap(PortForwarding.failure)
    return tool.arguments.dropFirst(3).enumerated().compactMap { index, argument in
      let parts: [Substring] = argument.split(separator: ":")
      guard pod.count == 2, parts.count == 3, let local = UInt16(parts[1]),
        let remote = UInt16(parts[2])
      else { return nil }
      var state: State = .running
      if failure?.isPodGone == true {
        state = .podGone
      } else if failure?.place == index {
        state = .refused
      }
      return PortForward(
        place: place, line: line, pod: ObjectKey(String(pod[0]), String(pod[1])),
        address: String(parts[0]), local: local, remote: remote, state: state)
    }
  }

  var stopped: PortForward {
    var forward: PortForward = self
    if state == .running { forward.state = .stopped }
    return forward
  }

  /// The Service that the command named in place of a pod.
  package var service: ObjectKey? {
    let words: [[Substring]] = line.split(separator: " ").map { $0.split(separator: "/") }
    return words.first { $0.count == 2 && ["svc", "service", "services"].contains($0[0]) }.map {
      ObjectKey(pod.namespace, String($0[1]))
    }
  }
}
