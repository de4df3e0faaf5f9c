import Servers
import Simulation

extension ServerRunner {
  /// Resumes a server whose alarm is due, such as a script after a sleep.
  ///
  /// - Parameter print: Receives the server's output.
  package static func wake<Environment: ServerEnvironment>(
    server index: Int, at place: ProcessContext.Place, cause: EventID, _ env: inout Environment,
    print: ([ServerHost.LogEntry], inout Environment) -> Void
  ) {
    guard let container = env.runtimeContainer(at: place) else { return }
    let before: RunningServer = env.servers(at: place)[index]
    // A server cannot suspend. When it needs a response from another server, it throws `.waiting`.
    // The loop performs that request and reruns the server from its saved state with all responses
    // so far. Only the last run's files and output are kept.
    var answers: [UpstreamResponse] = []
    while true {
      var running: RunningServer = before
      // `host` is the server's interface to its container, not a machine.
      var host: ServerHost = makeHost(
        container, place, running.arguments, running.workingDirectory, ports: running.ports,
        answers: answers, env)
      host.bindings = running.bindings
      // True if a server in another container holds the lock on this server's data.
      host.isDataLocked = DataLocks.isLocked(for: type(of: running.server), at: place, env)
      var status: Int32?
      var refusal: [ServerHost.LogEntry] = []
      do throws(ServerHalt) { try running.server.wake(&host) } catch {
        if case .waiting = error, let question = host.pendingRequest {
          if answers.count < ServerHost.requestLimit.count {
            // The depth is 0 because a timer, not another request, caused this request.
            answers.append(env.answer(question, from: place, depth: 0))
            continue
          }
          refusal = [ServerHost.LogEntry(exceeding: ServerHost.requestLimit)]
        }
        status = if case .exit(let code) = error { code } else { 1 }
      }
      env.writeFiles(host.files.changes)
      report(host, at: place, process: running.process, &env)
      print(host.log + refusal, &env)
      if let status {
        // Only the container's main server has no starter. Record its failure for the container, or
        // clear it after a success.
        if running.starter == nil {
          env.runtime.record(status == 0 ? nil : host.failure, at: place)
        }
        return endServer(index, at: place, status, cause: cause, &env)
      }
      // `ports` are the listening ports, and `bindings` the addresses of those not bound to
      // 0.0.0.0.
      running.ports = host.ports
      running.bindings = host.bindings
      env.runtime.servers[place]?[index] = running
      // Update the open ports of the container's network namespace.
      if running.ports != before.ports { env.wireServers(at: place, cause: cause) }
      return
    }
  }
}
