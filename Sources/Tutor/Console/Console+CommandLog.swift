import Cluster
import Shell
import Snapshots

// Reports finished lines to the `CommandLog`, which `kubestep check` uses to audit the commands
// that a lesson runs. In an ordinary session no log is recording.
extension Console {
  /// Adds a tutor command to the `CommandLog`, if one is recording.
  func log(_ text: String, _ outcome: Outcome) {
    CommandLog.current?.end(text) { line in
      line.exit = outcome.exit
      line.output = outcome.out
      line.errors = outcome.err
      line.isCheck = settings.isChecking
    }
  }

  /// Adds a shell line to the `CommandLog`, if one is recording.
  func log(_ ended: EndedLine, in world: World) {
    CommandLog.current?.end(ended.text) { line in
      // After a pause, the console has the exit code of the last command that was typed at it.
      line.exit = ended.process.exitStatus ?? 0
      line.output = ended.process.text(.output)
      line.errors = ended.errors
      line.isCheck = settings.isChecking
      guard !line.failures.isEmpty else { return }
      for (request, response) in ended.exchanges(in: world) {
        guard let failure = response.failure else { continue }
        line.rejections.append((Int(failure.code), request.name))
      }
    }
  }
}
