import Cluster
import Flags

extension ComposeCommand {
  /// Every simulated subcommand, with the arguments of its usage line and its action.
  static let all: [ComposeCommand] = [
    ComposeCommand(
      "attach", "SERVICE"
    ) { run, docker throws(Halt) in try run.forward("attach", &docker) },
    ComposeCommand(
      "build", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.build(&docker) },
    ComposeCommand(
      "commit", "SERVICE [REPOSITORY[:TAG]]"
    ) { run, docker throws(Halt) in try run.forward("commit", &docker) },
    ComposeCommand(
      "config", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.showConfiguration(&docker) },
    ComposeCommand(
      "cp", "SOURCE DESTINATION"
    ) { run, docker throws(Halt) in try run.copy(&docker) },
    ComposeCommand(
      "create", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.up(starts: false, &docker) },
    ComposeCommand("down", "[SERVICE...]") { run, docker throws(Halt) in try run.down(&docker) },
    ComposeCommand(
      "exec", "SERVICE COMMAND [ARGS...]"
    ) { run, docker throws(Halt) in try run.exec(&docker) },
    ComposeCommand(
      "export", "SERVICE"
    ) { run, docker throws(Halt) in try run.forward("export", &docker) },
    ComposeCommand(
      "images", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.listImages(&docker) },
    ComposeCommand(
      "kill", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.change("kill", &docker) },
    ComposeCommand("logs", "[SERVICE...]") { run, docker throws(Halt) in try run.logs(&docker) },
    ComposeCommand("ls", ""),
    ComposeCommand(
      "pause", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.change("pause", &docker) },
    ComposeCommand(
      "port", "SERVICE PRIVATE_PORT"
    ) { run, docker throws(Halt) in try run.showPort(&docker) },
    ComposeCommand("ps", "[SERVICE...]") { run, docker throws(Halt) in try run.list(&docker) },
    ComposeCommand(
      "pull", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.pull(&docker) },
    ComposeCommand(
      "push", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.push(&docker) },
    ComposeCommand(
      "restart", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.change("restart", &docker) },
    ComposeCommand("rm", "[SERVICE...]") { run, docker throws(Halt) in try run.remove(&docker) },
    ComposeCommand(
      "run", "SERVICE [COMMAND] [ARGS...]", needsFile: true
    ) { run, docker throws(Halt) in try run.runOneOff(&docker) },
    ComposeCommand(
      "scale", "SERVICE=REPLICAS...", needsFile: true
    ) { run, docker throws(Halt) in try run.scale(&docker) },
    ComposeCommand("start", "[SERVICE...]") { run, docker throws(Halt) in try run.start(&docker) },
    ComposeCommand(
      "stats", "[SERVICE]"
    ) { run, docker throws(Halt) in try run.showStatistics(&docker) },
    ComposeCommand(
      "stop", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.change("stop", &docker) },
    ComposeCommand(
      "top", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.showProcesses(&docker) },
    ComposeCommand(
      "unpause", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.change("unpause", &docker) },
    ComposeCommand(
      "up", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.up(starts: !run.flags.bool("no-start"), &docker) },
    ComposeCommand("version", ""),
    ComposeCommand(
      "volumes", "[SERVICE...]"
    ) { run, docker throws(Halt) in try run.listVolumes(&docker) },
    ComposeCommand(
      "wait", "SERVICE [SERVICE...]"
    ) { run, docker throws(Halt) in try run.waitForExit(&docker) },
    ComposeCommand(
      "watch", "[SERVICE...]", needsFile: true
    ) { run, docker throws(Halt) in try run.watch(&docker) },
  ]
}
