import Cluster
import Machines
import Messages
import Timeline
import Typography

// Describes changes outside the API server as `VisibleChange`s, the one-sentence entries that the
// `changes`, `forward` and `why` commands show. An `Injection` is an input from the learner, such
// as a fault. An `Occurrence` is a journal record of what a system service, etcd or Docker did.
extension ChangeReader {
  /// Returns the change that reports an injected fault, or nil for any other injection.
  package static func change(of injection: Injection) -> VisibleChange? {
    func fault(_ english: String, _ chinese: String, _ subject: VisibleChange.Subject)
      -> VisibleChange
    {
      VisibleChange(.fault, Text("You", "你"), Text(english, chinese), subject, key: english)
    }
    switch injection {
    case .machineFault(.unplug(let host)):
      return fault("unplug \(host) from the network", "拔掉了 \(host) 的网线", .machine(host))
    case .machineFault(.plug(let host)):
      return fault("plug \(host) back in", "重新插上了 \(host) 的网线", .machine(host))
    case .machineFault(.partition(let hosts)):
      return fault(
        "cut \(hosts.joined(separator: ", ")) off from the other machines",
        "隔断了 \(hosts.joined(separator: "、")) 与其他机器的网络", .machine(hosts.first ?? ""))
    case .machineFault(.heal): return fault("heal the network", "恢复了网络", .machine(""))
    case .fault(_, let kind, let name):
      let verb: Text =
        switch kind {
        case .stop: Text("stop", "停止了")
        case .start: Text("start", "启动了")
        case .crash: Text("crash", "强制终止了")
        case .hang: Text("freeze", "挂起了")
        case .slow: Text("slow down", "拖慢了")
        }
      let parts: [String] = name.split(separator: "@").map(String.init)
      return fault(
        "\(verb.english) \(name)", "\(verb.chinese) \(name)",
        .component(parts.first ?? name, host: parts.dropFirst().first ?? ""))
    default: return nil
    }
  }

  package static func changes(of occurrence: Occurrence) -> [VisibleChange] {
    switch occurrence {
    case .docker(let change, let host): return docker(change, on: host)
    case .service(let name, let host, let isRunning, let exitCode):
      let subject: VisibleChange.Subject = .component(name, host: host)
      if let exitCode {
        let action = Text("exits with code \(exitCode)", "退出，退出码为 \(exitCode)")
        return [VisibleChange(.exited, Text(name: "\(name)@\(host)"), action, subject)]
      }
      let action: Text =
        isRunning
        ? Text("starts \(name) on \(host)", "在 \(host) 上启动 \(name)")
        : Text("stops \(name) on \(host)", "在 \(host) 上停止 \(name)")
      return [VisibleChange(isRunning ? .started : .exited, Text(name: "systemd"), action, subject)]
    case .unreported(let container, let pod, let host, let exitCode):
      let action: Text =
        exitCode.map {
          Text(
            "sees container \(container) of pod \(pod) exit with code \($0), and cannot report it",
            "发现 Pod \(pod) 的容器 \(container) 已退出（退出码 \($0)），但无法上报")
        }
        ?? Text(
          "starts container \(container) of pod \(pod), and cannot report it",
          "启动 Pod \(pod) 的容器 \(container)，但无法上报")
      let subject: VisibleChange.Subject = .component(container, host: host)
      return [VisibleChange(.unreported, Text(name: "kubelet@" + host), action, subject)]
    case .etcdLeaderElected(let member, let term):
      let action = Text(
        "elects \(member) leader for term \(term)", "选出 \(member) 为第 \(term) 任期的领导者")
      return [VisibleChange(.leader, Text(name: "etcd"), action, .component("etcd", host: member))]
    case .etcdLeaderLost(let member, let hasQuorum):
      let action: Text =
        hasQuorum
        ? Text("loses its leader, \(member)", "失去了领导者 \(member)")
        : Text("loses its quorum, so it has no leader", "失去法定人数，因此没有领导者")
      return [
        VisibleChange(.leaderLost, Text(name: "etcd"), action, .component("etcd", host: member))
      ]
    case .networkEdited(let edit): return [change(of: edit)]
    case .proxy, .packetDropped: return []
    }
  }

  private static func change(of edit: NetworkEdit) -> VisibleChange {
    let target: Text =
      switch edit.target {
      case .namespace: Text("the network namespaces", "网络命名空间")
      case .link: Text("a link", "网络接口")
      case .address: Text("an address", "地址")
      case .route: Text("the routes", "路由")
      case .neighbor: Text("the neighbor table", "邻居表")
      case .forwardingEntry: Text("the forwarding database", "转发表")
      case .firewall: Text("the firewall", "防火墙")
      case .setting: Text("a kernel parameter", "内核参数")
      }
    let words: String = edit.arguments.dropFirst().joined(separator: " ").oneLine
    let place: String = edit.namespace.truncated(to: 48)
    let action = Text(
      "changes \(target.english) of \(place)" + (words.isEmpty ? "" : ": " + words),
      "修改 \(place) 的\(target.chinese)" + (words.isEmpty ? "" : "：" + words))
    return VisibleChange(
      .configured, Text(name: edit.arguments.first ?? ""), action, .machine(edit.machine))
  }

  private static func docker(_ occurrence: DockerOccurrence, on host: String) -> [VisibleChange] {
    let suffix: String = host == Place.workstationName ? "" : "@" + host
    func change(
      _ kind: VisibleChange.Kind, _ english: String, _ chinese: String,
      _ subject: VisibleChange.Subject, by actor: String = "dockerd"
    ) -> [VisibleChange] {
      [VisibleChange(kind, Text(name: actor + suffix), Text(english, chinese), subject)]
    }
    switch occurrence {
    case .containerCreated(let name, let image, let recreation):
      return change(
        .created, "creates container \(name) from \(image)", "用镜像 \(image) 创建容器 \(name)",
        .container(name, host: host)
      ).map { $0.because(recreation?.sentence) }
    case .containerStarted(let name, restarts: 0):
      return change(
        .started, "starts container \(name)", "启动容器 \(name)", .container(name, host: host))
    case .containerStarted(let name, let count):
      return change(
        .restarted, "restarts container \(name) (restart \(count))", "重启容器 \(name)（第 \(count) 次）",
        .container(name, host: host))
    case .containerFailedToStart(let name, let reason):
      return change(
        .waiting, "can't start container \(name): \(reason.oneLine)",
        "无法启动容器 \(name)：\(reason.oneLine)", .container(name, host: host))
    case .containerSignaled(let name, let signal, let timeout):
      return change(
        .killing, "sends SIG\(signal) to container \(name)", "向容器 \(name) 发送 SIG\(signal)",
        .container(name, host: host)
      ).map {
        $0.because(
          timeout.map { _ in
            Text("It was still running when the grace period ended.", "宽限期结束时容器仍在运行。")
          })
      }
    case .containerPaused(let name, let isPaused):
      return change(
        .updated, "\(isPaused ? "pauses" : "unpauses") container \(name)",
        "\(isPaused ? "暂停" : "恢复")容器 \(name)", .container(name, host: host))
    case .containerExited(let name, let code, let isOutOfMemory):
      return change(
        .exited,
        "reports that container \(name) exited with code \(code)"
          + (isOutOfMemory ? " (out of memory)" : ""),
        "报告容器 \(name) 已退出，退出码为 \(code)" + (isOutOfMemory ? "（内存不足）" : ""),
        .container(name, host: host))
    case .containerRemoved(let name):
      return change(
        .deleted, "removes container \(name)", "删除容器 \(name)", .container(name, host: host))
    case .healthChecked(let name, let hasPassed, let status):
      return change(
        hasPassed ? .ready : .probeFailed,
        "runs the health check of container \(name), and it \(hasPassed ? "passes" : "fails") (\(status))",
        "对容器 \(name) 执行健康检查，检查\(hasPassed ? "通过" : "失败")（\(status)）", .container(name, host: host))
    case .imagePulled(let name):
      return change(.pulled, "pulls image \(name)", "拉取镜像 \(name)", .image(name, host: host))
    case .imagePushed(let name):
      return change(.pushed, "pushes image \(name)", "推送镜像 \(name)", .image(name, host: host))
    case .imageTagged(let name, isBuilt: true):
      return change(
        .built, "exports the layers as image \(name)", "将各层导出为镜像 \(name)", .image(name, host: host),
        by: "BuildKit")
    case .imageTagged(let name, isBuilt: false):
      return change(.tagged, "tags an image \(name)", "为镜像添加标签 \(name)", .image(name, host: host))
    case .imageUntagged(let name):
      return change(.deleted, "removes image \(name)", "删除镜像 \(name)", .image(name, host: host))
    case .stageBuilt(let steps):
      return steps.indices.flatMap { index -> [VisibleChange] in
        let instruction: String = steps[index].instruction.firstLine
        let subject: VisibleChange.Subject = .layer(Array(steps[...index].suffix(8)))
        return steps[index].isCached
          ? change(
            .layerCached, "reuses the cached layer for \(instruction)", "为 \(instruction) 复用缓存的层",
            subject, by: "BuildKit")
          : change(
            .layerBuilt, "builds a new layer for \(instruction)", "为 \(instruction) 构建新的层", subject,
            by: "BuildKit"
          ).map { $0.because(steps[index].miss?.sentence) }
      }
    case .network(let name, let exists):
      return change(
        exists ? .created : .deleted, "\(exists ? "creates" : "removes") network \(name)",
        "\(exists ? "创建" : "删除")网络 \(name)", .dockerNetwork(name, host: host))
    case .volume(let name, let exists):
      // An anonymous volume's name is 64 hex digits.
      let short: Substring = name.prefix(name.count == 64 ? 12 : 64)
      return change(
        exists ? .created : .deleted, "\(exists ? "creates" : "removes") volume \(short)",
        "\(exists ? "创建" : "删除")卷 \(short)", .volume(name, host: host))
    }
  }
}

extension String {
  /// The first line of a command, truncated to fit a heading.
  package var firstLine: String {
    (contains("\n") ? prefix { $0 != "\n" } + " …" : self).truncated(to: 150)
  }
}
