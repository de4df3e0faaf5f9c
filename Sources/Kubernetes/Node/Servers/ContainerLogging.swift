import Servers
import Simulation

/// The logs of servers. Containers that share their image's server state log the same lines, so
/// such a log is built only when it is read or when the server logs something else.
package enum ContainerLogging {
  /// The output of a container; nil when it never ran.
  package static func log(at place: ProcessContext.Place, _ env: some RuntimeEnvironment)
    -> ContainerLog?
  {
    env.runtime.logs[place] ?? commonLog(at: place, env)
  }

  package static func appendLog(
    _ lines: [ServerHost.LogEntry], at place: ProcessContext.Place,
    _ env: inout some RuntimeEnvironment
  ) {
    if lines.isEmpty { return }
    keepLog(at: place, &env)
    for line in lines {
      env.runtime.logs[place, default: ContainerLog()].append(
        OutputPiece(stream: line.isError ? .error : .output, text: line.text, at: env.now))
    }
  }

  /// Copies the shared startup log into the container's own log, so that lines can be appended.
  package static func keepLog(at place: ProcessContext.Place, _ env: inout some RuntimeEnvironment)
  {
    if env.runtime.logs[place] == nil, let log = commonLog(at: place, env) {
      env.runtime.logs[place] = log
    }
  }

  /// The full name of the image that a pod's container started from. Its spec may since have
  /// changed.
  static func startedImage(
    at place: ProcessContext.Place, _ env: some RuntimeEnvironment
  ) -> String? {
    guard case .container(let node, let pod, let name) = place else { return nil }
    return env.kubelets[node]?.worker(pod)?[container: name]?.image
  }

  private static func commonLog(
    at place: ProcessContext.Place, _ env: some RuntimeEnvironment
  ) -> ContainerLog? {
    guard let container = env.runtimeContainer(at: place), container.isCommon, container.isServer,
      let start = container.startedAt,
      let common = startedImage(at: place, env).flatMap({ env.runtime.sharedServers[$0] })
    else { return nil }
    var log = ContainerLog()
    for line in common.log {
      log.append(
        OutputPiece(stream: line.isError ? .error : .output, text: line.text, at: start))
    }
    return log
  }
}
