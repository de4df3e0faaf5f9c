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
    var answers: [UpstreamResponse] = []
    while true {
      var running: RunningServer = before
      var host: ServerHost = makeHost(
        container, place, running.arguments, running.workingDirectory, ports: running.ports,
        answers: answers, env)
      host.bindings = running.bindings
      host.isDataLocked = DataLocks.isLocked(for: type(of: running.server), at: place, &env)
      var status: Int32?
      do throws(ServerHalt) { try running.server.wake(&host) } catch {
        if case .waiting = error, let question = host.pendingRequest, answers.count < 100 {
          answers.append(env.answer(question, from: place, depth: 0))
          continue
        }
        status = if case .exit(let code) = error { code } else { 1 }
      }
      env.writeFiles(host.files.changes)
      report(host, at: place, process: running.process, &env)
      print(host.log, &env)
      if let status {
        if running.starter == nil {
          env.runtime.record(status == 0 ? nil : host.failure, at: place)
        }
        return endServer(index, at: place, status, cause: cause, &env)
      }
      running.ports = host.ports
      running.bindings = host.bindings
      env.runtime.servers[place]?[index] = running
      if running.ports != before.ports { env.wireServers(at: place, cause: cause) }
      return
    }
  }
}
