import Cluster
import Flags
import Resources

extension ComposeCommand {
  static let all: [ComposeCommand] = [
    ComposeCommand(
      "attach", "SERVICE", Text("Attach to a service's running container", "连接到服务正在运行的容器")
    ) { run, docker throws(Halt) in try run.forward("attach", &docker) },
    ComposeCommand(
      "build", "[SERVICE...]", Text("Build or rebuild services", "构建服务的镜像"), needsFile: true
    ) { run, docker throws(Halt) in try run.build(&docker) },
    ComposeCommand(
      "commit", "SERVICE [REPOSITORY[:TAG]]",
      Text("Create an image from a service's container", "用服务的容器创建镜像")
    ) { run, docker throws(Halt) in try run.forward("commit", &docker) },
    ComposeCommand(
      "config", "[SERVICE...]",
      Text("Parse, resolve and render compose file in canonical format", "检查并显示 Compose 文件"),
      needsFile: true
    ) { run, docker throws(Halt) in try run.showConfiguration(&docker) },
    ComposeCommand(
      "cp", "SOURCE DESTINATION", Text("Copy files to or from SERVICE:PATH", "在本地与 服务:路径 之间复制文件")
    ) { run, docker throws(Halt) in try run.copy(&docker) },
    ComposeCommand(
      "create", "[SERVICE...]", Text("Create containers without starting them", "创建容器但不启动"),
      needsFile: true
    ) { run, docker throws(Halt) in try run.up(starts: false, &docker) },
    ComposeCommand(
      "down", "[SERVICE...]", Text("Stop and remove containers, networks", "停止并删除容器和网络")
    ) { run, docker throws(Halt) in try run.down(&docker) },
    ComposeCommand(
      "exec", "SERVICE COMMAND [ARGS...]",
      Text("Execute a command in a running container", "在运行中的容器里执行命令")
    ) { run, docker throws(Halt) in try run.exec(&docker) },
    ComposeCommand(
      "export", "SERVICE",
      Text("Export a container's file system as a tar archive", "把容器的文件系统导出为 tar 包")
    ) { run, docker throws(Halt) in try run.forward("export", &docker) },
    ComposeCommand(
      "images", "[SERVICE...]", Text("List images used by the created containers", "列出容器使用的镜像")
    ) { run, docker throws(Halt) in try run.listImages(&docker) },
    ComposeCommand(
      "kill", "[SERVICE...]", Text("Force stop service containers", "强制停止容器")
    ) { run, docker throws(Halt) in try run.change("kill", &docker) },
    ComposeCommand(
      "logs", "[SERVICE...]", Text("View output from containers", "查看容器的输出")
    ) { run, docker throws(Halt) in try run.logs(&docker) },
    ComposeCommand(
      "ls", "", Text("List running compose projects", "列出运行中的项目")),
    ComposeCommand(
      "pause", "[SERVICE...]", Text("Pause services", "暂停服务")
    ) { run, docker throws(Halt) in try run.change("pause", &docker) },
    ComposeCommand(
      "port", "SERVICE PRIVATE_PORT", Text("Print the public port for a port binding", "查看端口映射")
    ) { run, docker throws(Halt) in try run.showPort(&docker) },
    ComposeCommand(
      "ps", "[SERVICE...]", Text("List containers", "列出容器")
    ) { run, docker throws(Halt) in try run.list(&docker) },
    ComposeCommand(
      "pull", "[SERVICE...]", Text("Pull service images", "拉取镜像"), needsFile: true
    ) { run, docker throws(Halt) in try run.pull(&docker) },
    ComposeCommand(
      "push", "[SERVICE...]", Text("Push service images", "推送镜像"), needsFile: true
    ) { run, docker throws(Halt) in try run.push(&docker) },
    ComposeCommand(
      "restart", "[SERVICE...]", Text("Restart service containers", "重启服务")
    ) { run, docker throws(Halt) in try run.change("restart", &docker) },
    ComposeCommand(
      "rm", "[SERVICE...]", Text("Removes stopped service containers", "删除已停止的容器")
    ) { run, docker throws(Halt) in try run.remove(&docker) },
    ComposeCommand(
      "run", "SERVICE [COMMAND] [ARGS...]",
      Text("Run a one-off command on a service", "用某个服务运行一次性命令"), needsFile: true
    ) { run, docker throws(Halt) in try run.runOnce(&docker) },
    ComposeCommand(
      "scale", "SERVICE=REPLICAS...", Text("Scale services", "调整服务的容器数量"), needsFile: true
    ) { run, docker throws(Halt) in try run.scale(&docker) },
    ComposeCommand(
      "start", "[SERVICE...]", Text("Start services", "启动服务")
    ) { run, docker throws(Halt) in try run.start(&docker) },
    ComposeCommand(
      "stats", "[SERVICE]", Text("Show the resource usage of containers", "查看容器的资源用量")
    ) { run, docker throws(Halt) in try run.showStatistics(&docker) },
    ComposeCommand(
      "stop", "[SERVICE...]", Text("Stop services", "停止服务")
    ) { run, docker throws(Halt) in try run.change("stop", &docker) },
    ComposeCommand(
      "top", "[SERVICE...]", Text("Display the running processes", "查看运行中的进程")
    ) { run, docker throws(Halt) in try run.showPrograms(&docker) },
    ComposeCommand(
      "unpause", "[SERVICE...]", Text("Unpause services", "恢复服务")
    ) { run, docker throws(Halt) in try run.change("unpause", &docker) },
    ComposeCommand(
      "up", "[SERVICE...]", Text("Create and start containers", "创建并启动容器"), needsFile: true
    ) { run, docker throws(Halt) in try run.up(starts: !run.flags.bool("no-start"), &docker) },
    ComposeCommand(
      "version", "", Text("Show the Docker Compose version information", "显示版本")),
    ComposeCommand(
      "volumes", "[SERVICE...]", Text("List volumes", "列出卷")
    ) { run, docker throws(Halt) in try run.listVolumes(&docker) },
    ComposeCommand(
      "wait", "SERVICE [SERVICE...]",
      Text("Wait until the containers of services stop", "等待服务的容器停止")
    ) { run, docker throws(Halt) in try run.waitForExit(&docker) },
    ComposeCommand(
      "watch", "[SERVICE...]",
      Text("Watch build context for service and rebuild when files are updated", "文件变化时更新服务"),
      needsFile: true
    ) { run, docker throws(Halt) in try run.watch(&docker) },
  ]

  /// The sentence for `--help`; empty for a flag whose name says enough.
  static func help(of flag: String, in command: String) -> Text {
    switch (flag, command) {
    case ("abort-on-container-exit", _):
      Text("Stop all containers when one exits.", "任一容器退出时停止所有容器。")
    case ("all", _): Text("Include stopped containers.", "包括已停止的容器。")
    case ("build", _): Text("Build images first.", "先构建镜像。")
    case ("build-arg", _): Text("A value for ARG, as NAME=VALUE.", "ARG 的值：名称=值。")
    case ("detach", _): Text("Run in the background.", "在后台运行。")
    case ("env", _): Text("A variable, as NAME=VALUE.", "环境变量：名称=值。")
    case ("exit-code-from", _):
      Text("Exit with the status of this service's container.", "以该服务容器的退出码退出。")
    case ("follow", _): Text("Keep printing new output.", "持续输出新的日志。")
    case ("force-recreate", _):
      Text("Recreate containers that have not changed, too.", "即使没有变化也重新创建容器。")
    case ("format", "config"): Text("yaml or json.", "yaml 或 json。")
    case ("index", _): Text("Which replica of the service.", "服务的第几个副本。")
    case ("no-TTY", _): Text("Do not allocate a terminal.", "不分配终端。")
    case ("no-cache", _): Text("Do not use the build cache.", "不使用构建缓存。")
    case ("no-deps", _): Text("Leave related services alone.", "不处理有依赖关系的服务。")
    case ("pull", "build"): Text("Pull newer base images.", "拉取较新的基础镜像。")
    case ("pull", _):
      Text("When to pull: always, missing or never.", "何时拉取镜像：always、missing 或 never。")
    case ("remove-orphans", _):
      Text("Remove containers of services that the file no longer has.", "删除文件中已不存在的服务的容器。")
    case ("renew-anon-volumes", _): Text("Do not keep anonymous volumes.", "不保留匿名卷。")
    case ("rm", _): Text("Remove the container when it exits.", "容器退出后删除。")
    case ("rmi", _): Text("Remove images too: local or all.", "同时删除镜像：local 或 all。")
    case ("scale", _): Text("The number of containers, as SERVICE=NUM.", "容器数量：服务=数量。")
    case ("service-ports", _): Text("Publish the service's ports.", "发布该服务的端口。")
    case ("services", _): Text("Print the names of services.", "只显示服务名。")
    case ("tail", _): Text("Only the last lines of each log.", "只显示每个日志的最后若干行。")
    case ("timeout", _): Text("Seconds to wait before SIGKILL.", "发送 SIGKILL 前等待的秒数。")
    case ("volumes", "config"): Text("Print the names of volumes.", "只显示卷名。")
    case ("volumes", _): Text("Remove volumes too.", "同时删除卷。")
    case ("wait", _): Text("Wait until the services are running or healthy.", "等待服务运行或变为健康。")
    default: .none
    }
  }
}
