import Files
import Messages
import Simulation

// Diagnoses Docker containers and images for `why`.
extension DockerEnvironment {
  package func account(of container: DockerContainer, on host: String) -> ContainerAccount {
    let name: String = container.name
    var account: ContainerAccount = account(
      at: Place(container: container.id, on: host),
      title: container.isBuildStep
        ? Text("The RUN step", "RUN 步骤") : Text("Container \(name)", "容器 \(name)"),
      inspect: "docker inspect " + name, logs: "docker logs " + name, isPrevious: false)
    container.complete(&account, at: now)
    return account
  }

  package func reasons(
    of container: DockerContainer, on engine: DockerEngine, hasFailedRequest: Bool = false
  ) -> [Reason] {
    let name: String = container.name
    let order: DockerCreateOptions = container.createOptions
    let account: ContainerAccount = account(of: container, on: engine.host)
    var found: [Reason] = [refusal(of: container, on: engine), cause(ofFailed: container, account)]
      .compactMap { $0 }
    if found.isEmpty { found = account.reasons }
    if order.isExpectedToEnd, container.composeService == nil, !container.isRunning {
      // Only the latest foreground command can be a current problem.
      return container.id == engine.containers.last?.id && engine.lastRemoved == nil
        ? found : found.map { $0.with(.remark) }
    }
    // A Compose service with its own command and no port is usually a one-off task.
    let isTask: Bool =
      container.composeService != nil && order.ports.isEmpty && !order.command.isEmpty
    if account.ending?.exitCode == 0, !order.isExpectedToEnd, !isTask, !found.isEmpty,
      !container.isRunning, container.limits.restart.policy != .onFailure
    {
      found[0].severity = .fault
    }
    if container.wasStopped || container.isBuildStep { return found }
    if found.isEmpty, let reason = wait(of: container, engine, account) { found = [reason] }
    if hasFailedRequest, container.isRunning, account.logsNetworkError,
      let logged = account.loggedFailure
    {
      found.append(logged)
    }
    let listening: [UInt16] = account.servers.flatMap(\.ports)
    if let port = container.ports.first, let openPort = listening.first,
      !account.exposedPorts.contains(where: { account.servers.index(serving: $0) != nil })
    {
      let reason: Reason = Reason(
        .container(account.place),
        .mismatch(
          .port(Int(port.container)), wanted: String(port.container), found: String(openPort)),
        Text(
          "\(account.title.english) listens on port \(openPort), but \(port.host):\(port.container) publishes its port \(port.container)",
          "\(account.title.chinese) 监听的是端口 \(openPort)，但 \(port.host):\(port.container) 发布的是它的端口 \(port.container)"
        ),
        fix: container.fix(
          "\(port.host == openPort ? port.container : port.host):\(openPort)", flag: "-p",
          key: "ports"))
      found.append(
        reason.showing([
          Evidence("docker port " + name, shows: "\(port.container)/\(port.transport) ->")
        ]))
    }
    found += container.mounts.compactMap { reason(for: $0, of: container, engine, account) }
    return found + [account.unreadFiles(hasFailed: false)].compactMap { $0 }
  }

  /// Why its last start was refused, checked against the ports that are published now.
  private func refusal(of container: DockerContainer, on engine: DockerEngine) -> Reason? {
    guard case .taken(.port(let port), _)? = container.refusal?.rule,
      !engine.containers.contains(where: { $0.ports.contains { $0.host == port } })
    else { return container.refusal }
    return Reason(
      .container(Place(container: container.id, on: engine.host)),
      .unavailable(.object(kind: "container", name: container.name)),
      Text(
        "Host port \(port) is free now, but container \(container.name) has not been started again",
        "宿主机端口 \(port) 已空出，但容器 \(container.name) 还没有重新启动"), severity: .remark,
      fix: Text("Run docker start " + container.name, "执行 docker start " + container.name))
  }

  /// Explains a service that Compose has not started because a dependency has a fault.
  private func wait(
    of container: DockerContainer, _ engine: DockerEngine, _ account: ContainerAccount
  ) -> Reason? {
    let other: DockerContainer? = engine.containers.first {
      $0.composeProject == container.composeProject
        && container.createOptions.dependencies.contains($0.composeService ?? "")
        && ($0.state == .created || $0.exitCode != 0 || $0.health?.status == .unhealthy)
    }
    guard container.state == .created, let other, let name = other.composeService else {
      return nil
    }
    return Reason(
      .container(account.place), .symptom,
      Text(
        "Container \(container.name) waits for \(name) in depends_on",
        "容器 \(container.name) 在等待 depends_on 中的 \(name)")
    ).blocked(by: .container(Place(container: other.id, on: engine.host)))
  }

  func view(of container: DockerContainer, _ engine: DockerEngine) -> FileView {
    let root = DockerDaemon.imageSpec(for: container, on: engine.host, self).rootMount
    return FileView([root] + DockerDaemon.mounts(of: container, on: engine.host, self))
  }

  /// Keeps the reasons of a container that has ended and is about to be removed with its log.
  mutating func keepReasons(ofTemporary id: String, on index: Int) {
    guard let container = docker.engines[index].containers.last(where: { $0.id == id }),
      container.createOptions.isRemovedAtEnd || container.isBuildStep && container.exitCode != 0
    else { return }
    let reasons: [Reason] = reasons(of: container, on: docker.engines[index])
    docker.engines[index].lastRemoved = (container, reasons.map(\.withoutEvidence))
  }

  /// Detects mistakes that are specific to Docker's command line and Dockerfiles.
  private func cause(ofFailed container: DockerContainer, _ account: ContainerAccount) -> Reason? {
    guard account.ending?.exitCode ?? 0 != 0, !container.isRunning else { return nil }
    if let option = container.createOptions.command.first, container.createOptions.labels.isEmpty,
      container.createOptions.entrypoint == nil,
      ["-p", "-d", "-e", "-v", "-it", "--name", "--rm", "--network"].contains(option)
    {
      return Reason(
        .container(account.place), .invalid(.command, value: option),
        Text(
          "\(account.title.english) got \(option) as an argument for its program, because \(option) comes after the image's name",
          "\(account.title.chinese) 的程序收到了参数 \(option)，因为 \(option) 写在镜像名之后"),
        fix: Text("Put Docker's options before the image's name", "把 Docker 的选项写在镜像名之前"),
        evidence: account.inspection("\"\(option)\""))
    }
    if let script = container.line.last, script.hasPrefix("['") || script.hasPrefix("[\"") {
      return Reason(
        .container(account.place), .invalid(.command, value: script),
        Text(
          "\(account.title.english) runs \(script) as a shell command, because that list is not valid JSON",
          "\(account.title.chinese) 把 \(script) 当作 shell 命令运行，因为这个列表不是合法的 JSON"),
        fix: Text(
          "Use double quotes and commas in CMD or ENTRYPOINT", "在 CMD 或 ENTRYPOINT 中使用双引号和逗号"),
        evidence: account.logEvidence)
    }
    return nil
  }

  /// Detects a mount that hides the image's files, such as an empty host directory or an older
  /// volume.
  private func reason(
    for mount: DockerMount, of container: DockerContainer, _ engine: DockerEngine,
    _ account: ContainerAccount
  ) -> Reason? {
    let source: String = mount.source
    let target: String = mount.target
    let imageView = FileView([
      DockerDaemon.imageSpec(for: container, on: engine.host, self).rootMount
    ])
    let view: FileView = view(of: container, engine)
    let names: [Substring] =
      imageView.names(in: target, Disks()).map { $0[...] } + [
        FilePath.split(source).name.dropLast(2)
      ]
    if mount.kind == .bind, (try? view.list(target, files)) == [],
      names.contains(where: { $0.dropFirst().contains(".") })
    {
      return Reason(
        .container(account.place), .missing(.file(source), namedBy: .mount(target)),
        Text(
          "\(account.title.english) mounts the empty directory \(source.fromHome) over \(target); a host path that does not exist also becomes one",
          "\(account.title.chinese) 的 \(target) 被挂载的空目录 \(source.fromHome) 遮住了；不存在的宿主机路径也会变成这样的空目录"
        ),
        fix: Text("Correct the host path, or put the files there", "改正宿主机路径，或把文件放到那里"),
        evidence: account.inspection(source))
    }
    if mount.kind == .volume,
      container.createOptions.sources.flags["volume"]?.contains(where: {
        $0.hasPrefix(source + ":")
      })
        == true,
      engine.volumes.contains(where: { $0.name == source && $0.created == container.created }),
      !container.configuration.volumes.contains(target),
      !imageView.names(in: target, files).isEmpty
        || FileView([rootMount(of: engine.host)]).node(
          at: container.createOptions.sources.folder + "/" + source, files) != nil,
      view.names(in: target, files).allSatisfy({
        !FileNode.fileDiffers(
          imageView.node(at: target + "/" + $0, files), view.node(at: target + "/" + $0, files))
      })
    {
      return Reason(
        .container(account.place), .overridden(.file("./" + source), by: .mount(target)),
        Text(
          "-v \(source):\(target) names a volume, not a host directory, so Docker created one with only the image's files",
          "-v \(source):\(target) 指的是卷而不是宿主机目录，因此 Docker 新建了一个卷，其中只有镜像自带的文件"), severity: .remark,
        fix: Text("If you meant a directory, write ./\(source)", "如果想挂载目录，请写成 ./\(source)"),
        evidence: account.inspection("\"Type\": \"volume\""))
    }
    guard let image = engine.image(named: container.imageID) else { return nil }
    if mount.kind == .bind {
      return image.builtPaths.lazy.filter {
        FilePath.isWithin($0, target) && imageView.node(at: $0, Disks())?.isFile == true
      }.compactMap(account.hiddenFile).first?.with(.remark)
    }
    guard let volumeCreated = engine.volumes.first(where: { $0.name == source })?.created,
      volumeCreated < container.created, volumeCreated.unixSeconds <= image.created,
      let path = image.builtPaths.first(where: {
        FilePath.isWithin($0, target)
          && FileNode.fileDiffers(view.node(at: $0, files), imageView.node(at: $0, files))
      })
    else { return nil }
    return Reason(
      .container(account.place), .overridden(.file(path), by: .mount(target)),
      Text(
        "\(account.title.english) has an older volume over the image's \(path), and Docker fills only an empty volume",
        "\(account.title.chinese) 用较早的卷遮住了镜像中的 \(path)，而 Docker 只会填充空卷"),
      fix: Text(
        "Drop the mount at \(target), or remove the volume and lose its data",
        "去掉 \(target) 的挂载，或删除该卷（数据会丢失）"), evidence: account.inspection(source))
  }

}

extension DockerContainer {
  var listing: Evidence { Evidence("docker ps -a", shows: name) }
  package var composeService: String? { createOptions.labels["com.docker.compose.service"] }
  package var composeProject: String? { createOptions.labels["com.docker.compose.project"] }

  /// Explains why `exec` fails in a container that was stopped or has finished normally.
  package var reasonForNotRunning: Reason? {
    guard wasStopped || createOptions.isExpectedToEnd && exitCode == 0, state == .exited else {
      return nil
    }
    return Reason(
      .command, .unavailable(.object(kind: "container", name: name)),
      Text(
        "Container \(name) is stopped, and exec needs a running one",
        "容器 \(name) 已停止，而 exec 需要运行中的容器"),
      fix: Text("Run docker start \(name)", "执行 docker start \(name)"), evidence: [listing]
    ).fixed(by: "docker start " + name)
  }

  /// Adds what dockerd knows to the runtime's account.
  fileprivate func complete(_ account: inout ContainerAccount, at now: Instant) {
    account.restarts = restarts
    account.exposedPorts = ports.map(\.container)
    if isRunning { account.age = (now - (startedAt ?? now)).count / 1000 }
    account.isComposeService = composeService != nil
    account.isBuildStep = isBuildStep
    let endedItself: Bool = finishedAt != nil && !wasStopped && !wasInterrupted
    if !problem.isEmpty || endedItself && (!isRunning || restarts > 0) {
      // dockerd treats a run of 10 seconds as a recovery.
      account.ending = ContainerAccount.Ending(exitCode: exitCode, seconds: 10)
      account.ending?.killer = isOutOfMemory ? .memory : nil
      account.ending?.startError = problem
    }
    account.restartDelay = state == .restarting ? 0 : nil
    let policy: DockerRestart.Policy = limits.restart.policy
    account.alwaysRestartPolicy =
      [.no, .onFailure].contains(policy) ? nil : "restart: " + policy.rawValue
    let isFailing: Bool = health?.status == .unhealthy || health?.log.last?.status == 127
    guard isFailing, let last = health?.log.last else { return }
    let evidence = Evidence(
      "docker inspect -f '{{json .State.Health}}' " + name, shows: "\"ExitCode\":\(last.status)")
    account.check = ContainerAccount.Check("healthcheck", output: last.output, evidence: evidence)
    account.check?.command = Array(configuration.health?.test.dropFirst() ?? [])
  }
}
