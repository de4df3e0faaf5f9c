import Resources
import Servers
import Simulation

// Server logs. Servers that are like all others of their image log the same lines, so such a log is built only when it
// is read, or when the server logs something of its own.
extension World {
  /// The output of a container; nil when it never ran.
  package func log(at place: ProcessContext.Place) -> ContainerLog? {
    containerLogs[place] ?? commonLog(at: place)
  }

  mutating func log(_ lines: [ServerHost.LogPiece], at place: ProcessContext.Place) {
    if lines.isEmpty { return }
    keepLog(at: place)
    for line in lines {
      containerLogs[place, default: ContainerLog()].append(
        Process.Piece(stream: line.isError ? .error : .output, text: line.text, at: now))
    }
  }

  /// Gives a container a log of its own.
  mutating func keepLog(at place: ProcessContext.Place) {
    if containerLogs[place] == nil, let log = commonLog(at: place) { containerLogs[place] = log }
  }

  /// The full name of the image that a pod's container was started from; its spec may name another by now.
  func startedImage(at place: ProcessContext.Place) -> String? {
    guard case .container(let node, let pod, let name) = place else { return nil }
    return kubelets[node]?.worker(pod)?[container: name]?.image
  }

  private func commonLog(at place: ProcessContext.Place) -> ContainerLog? {
    guard let container = runtimeContainer(at: place), container.isCommon, container.isServer,
      let start = container.startedAt,
      let common = startedImage(at: place).flatMap({ commonServers[$0] })
    else { return nil }
    var log = ContainerLog()
    for line in common.log {
      log.append(
        Process.Piece(stream: line.isError ? .error : .output, text: line.text, at: start))
    }
    return log
  }
}
