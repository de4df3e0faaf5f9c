import Cluster
import Messages
import Resources
import Store

/// Describes a journal entry in one sentence.
package enum Narrator {
  /// Returns the names of the components involved in an event, which the `break` command matches.
  package static func actors(of entry: JournalEntry) -> [String] {
    switch entry.signal.body {
    case .request(let request, _): ["kube-apiserver", "apiserver", request.client.shortName]
    case .response(_, let client, _): [client.shortName]
    case .watchEvent(_, let client): [client.shortName]
    case .wake(let component, let wake):
      if case .work(let controller) = wake {
        [component.shortName, controller.name]
      } else {
        [component.shortName] + (component.node.map { ["kubelet", $0] } ?? [])
      }
    case .resume(let pid): ["process-\(pid)"]
    case .fabric(let signal): FrameNarrator.actors(of: signal)
    case .answer(let question, _, _, _): [question.request.host]
    case .dockerRequest(_, let host, _), .docker(_, let host): ["dockerd", "dockerd@\(host)"]
    }
  }

  package static func sentence(
    _ entry: JournalEntry, _ world: World, _ language: Language
  ) -> String {
    let changes = entry.revisions.compactMap { world.api.store.change($0) }
    let notes = entry.notes.map { $0.text[language] }
    let base = describeSignal(entry, world)[language]
    if !notes.isEmpty { return notes.joined(separator: " ") }
    guard !changes.isEmpty else { return base }
    let separator = language == .english ? "; " : "；"
    if case .request(let request, _) = entry.signal.body, let first = changes.first {
      let others = changes.dropFirst().map { describeWrite($0)[language] }
      return ([describeAcceptedRequest(request, first, world)[language]] + others).joined(
        separator: separator)
    }
    return base + separator
      + changes.map { describeWrite($0)[language] }.joined(separator: separator)
  }

  private static func describeWrite(_ change: Change) -> Text {
    let name = subject(change.record)
    let revision = change.revision
    switch (change.old, change.new) {
    case (nil, _):
      return Text("\(name) is created (revision \(revision))", "创建 \(name)（资源版本 \(revision)）")
    case (_, nil):
      return Text("\(name) is deleted (revision \(revision))", "删除 \(name)（资源版本 \(revision)）")
    default:
      return Text("\(name) is updated (revision \(revision))", "更改 \(name)（资源版本 \(revision)）")
    }
  }

  /// Describes a request that the API server has carried out for a client.
  private static func describeAcceptedRequest(_ request: Request, _ change: Change, _ world: World)
    -> Text
  {
    let name = subject(change.record)
    let actor = request.client.title(world)
    let action =
      switch (change.old, change.new) {
      case (nil, _): Text("creates \(name)", "创建 \(name)")
      case (_, nil): Text("deletes \(name)", "删除 \(name)")
      case (let old?, let new?)
      where new.metadata.isBeingDeleted && !old.metadata.isBeingDeleted:
        Text("marks \(name) for deletion", "将 \(name) 标记为待删除")
      default:
        request.subresource == "status"
          ? Text("updates the status of \(name)", "更改 \(name) 的状态")
          : Text("changes \(name)", "更改 \(name)")
      }
    return Text(
      "kube-apiserver \(action.english) for \(actor) (revision \(change.revision))",
      "kube-apiserver 应 \(actor) 的请求，\(action.chinese)（资源版本 \(change.revision)）")
  }

  /// `Pod default/web`, or `Node node-1`.
  package static func subject(_ record: any Record) -> String {
    record.resource.kind + " " + record.key.text
  }

  /// Describes the event itself, without its notes or store writes.
  private static func describeSignal(_ entry: JournalEntry, _ world: World) -> Text {
    switch entry.signal.body {
    case .request(let request, _): return describeRequest(request, world)
    case .response(let response, let client, _): return describeResponse(response, client, world)
    case .watchEvent(let notice, let client):
      let name = subject(notice.record)
      let actor = client.title(world)
      return Text(
        "\(actor) sees \(notice.type.rawValue) \(name)",
        "\(actor) 看到 \(notice.type.rawValue) \(name)")
    case .wake(let component, let wake): return describeTimer(component, wake, world)
    case .resume(let pid):
      let line = world.process(pid)?.line ?? ""
      return Text("runs: \(line)", "运行：\(line)")
    case .fabric(let signal): return FrameNarrator.sentence(signal, world)
    case .answer(let question, _, _, _):
      let host = question.request.host
      return Text("\(host) has its response ready", "\(host) 算出了答复")
    case .dockerRequest(let request, let host, _): return DockerText.sentence(request, host)
    case .docker(let wake, let host): return DockerText.sentence(wake, host)
    }
  }

  private static func describeRequest(_ request: Request, _ world: World) -> Text {
    if !request.path.isEmpty {
      let actor = request.client.title(world)
      return Text(
        "kube-apiserver handles \(actor)'s get \(request.path)",
        "kube-apiserver 处理 \(actor) 的 get \(request.path)")
    }
    let resource = world.api.type(request.kind).resource
    let resourceName =
      resource.groupResource + (request.subresource.isEmpty ? "" : "/" + request.subresource)
    var key = request.name
    if key.isEmpty, case .record(let record) = request.body { key = record.name }
    if !request.namespace.isEmpty, !key.isEmpty { key = request.namespace + "/" + key }
    let actor = request.client.title(world)
    let target = key.isEmpty ? resourceName : resourceName + " " + key
    return Text(
      "kube-apiserver handles \(actor)'s \(request.verb.rawValue) \(target)",
      "kube-apiserver 处理 \(actor) 的 \(request.verb.rawValue) \(target)")
  }

  private static func describeResponse(_ response: Response, _ client: Component, _ world: World)
    -> Text
  {
    let actor = client.title(world)
    if let failure = response.failure {
      // A 404 is normal: clients ask for objects that may not exist, and carry on.
      if failure.code == 404 {
        return Text("\(actor) gets a response: not found (404)", "\(actor) 收到答复：不存在（404）")
      }
      return Text(
        "\(actor)'s request is rejected: \(failure.message)", "\(actor) 被拒绝：\(failure.message)")
    }
    return Text("\(actor) gets a response (\(response.code))", "\(actor) 收到答复（\(response.code)）")
  }

  private static func describeTimer(_ component: Component, _ wake: TimerReason, _ world: World)
    -> Text
  {
    let actor = component.title(world)
    switch wake {
    case .work(let controller):
      return Text("\(controller.name) processes its work queue", "\(controller.name) 处理队列中的下一项")
    case .enqueue(let controller, let key):
      return Text(
        "\(controller.name) reconciles \(key.text) again", "\(controller.name) 再次查看 \(key.text)")
    case .monitorNodes:
      return Text(
        "node-lifecycle-controller checks the node Leases", "node-lifecycle-controller 检查租约")
    case .schedule: return Text("kube-scheduler takes the next pod", "kube-scheduler 取下一个 Pod")
    case .flushUnschedulable:
      return Text("kube-scheduler retries its unschedulable pods", "kube-scheduler 重试无法调度的 Pod")
    case .heartbeat: return Text("\(actor) renews its Lease", "\(actor) 续约")
    case .sync(let uid):
      let pod = podName(uid, component, world)
      return Text("\(actor) syncs pod \(pod)", "\(actor) 同步 Pod \(pod)")
    case .runtime(let uid, let container, let step):
      return runtime(podName(uid, component, world), container, step, actor)
    case .discovered(let kind):
      let plural = world.api.type(kind).resource.groupResource
      return Text("\(actor) discovers \(plural)", "\(actor) 发现 \(plural)")
    case .reflect(let kind):
      let plural = world.api.type(kind).resource.groupResource
      return Text("\(actor) retries its watch on \(plural)", "\(actor) 再次尝试监视 \(plural)")
    case .watchEnded(let kind):
      let plural: String = world.api.type(kind).resource.groupResource
      return Text(
        "\(actor) learns that its watch on \(plural) has ended", "\(actor) 得知对 \(plural) 的监视已中断")
    case .reconcile:
      if case .etcd = component {
        return Text("\(actor) checks for expired leases", "\(actor) 检查过期的租约")
      }
      return Text("\(actor) processes the changes", "\(actor) 查看有哪些变化")
    case .leases: return Text("\(actor) reads its watch events", "\(actor) 处理监视到的变化")
    case .restart: return Text("\(actor) is restarted", "\(actor) 被重新启动")
    case .elect:
      if case .etcd = component {
        return Text("\(actor) starts an election", "\(actor) 参加领导者选举")
      }
      return Text("\(actor) tries to acquire or renew its Lease", "\(actor) 处理自己的 Lease")
    case .giveUp: return Text("a request times out", "一个请求等待超时")
    case .reconnect: return Text("\(actor) reconnects to etcd", "\(actor) 再次尝试连接 etcd")
    case .initialized: return Text("\(actor) finishes initializing", "\(actor) 完成初始化")
    case .alarm: return Text("the script in \(actor) continues", "\(actor) 中的脚本继续运行")
    case .retriesDue:
      return Text("the clients of \(actor) have had time to retry", "留给 \(actor) 的客户端重试的时间已到")
    case .measure:
      return Text("\(actor) collects usage from the kubelets", "\(actor) 向各 kubelet 询问资源用量")
    case .provision(let claim, let isReady):
      return isReady
        ? Text(
          "\(actor) has provisioned a volume for \(claim.text)", "\(actor) 为 \(claim.text) 准备好了卷")
        : Text("\(actor) starts provisioning for \(claim.text)", "\(actor) 着手处理申领 \(claim.text)")
    case .expand(let claim):
      return Text("\(actor) expands the volume of \(claim.text)", "\(actor) 为 \(claim.text) 扩容卷")
    case .reclaim(let volume):
      return Text("\(actor) deletes \(volume.name)", "\(actor) 回收 \(volume.name)")
    case .manifests: return Text("\(actor) reads its manifests", "\(actor) 读取清单文件")
    case .start:
      if case .process = component { return Text("\(actor): a timer fires", "\(actor)：等待时间到") }
      return Text("\(actor) starts", "\(actor) 启动")
    }
  }

  private static func podName(_ uid: String, _ component: Component, _ world: World) -> String {
    guard let node = component.node, let worker = world.kubelets[node]?.worker(uid) else {
      return uid
    }
    return worker.pod.name
  }

  private static func runtime(
    _ pod: String, _ container: String, _ step: RuntimeStep, _ actor: String
  ) -> Text {
    if container.isEmpty {
      return Text("\(actor): the sandbox of \(pod) is ready", "\(actor)：\(pod) 的沙箱已就绪")
    }
    let name = "\(pod)/\(container)"
    switch step {
    case .pulled:
      return Text(
        "\(actor): the image pull for \(name) finishes", "\(actor)：\(name) 的镜像拉取结束")
    case .started: return Text("\(actor): container \(name) starts", "\(actor)：容器 \(name) 启动")
    case .exited(let exit):
      return Text(
        "\(actor): container \(name) exited with code \(exit.status)",
        "\(actor)：容器 \(name) 以 \(exit.status) 退出")
    case .killed: return Text("\(actor): container \(name) is killed", "\(actor)：容器 \(name) 被强制终止")
    case .hooked(let hook, _):
      return Text(
        "\(actor): the \(hook.rawValue) hook of \(name) has finished",
        "\(actor)：\(name) 的 \(hook.rawValue) 钩子结束")
    case .probe, .probed: return Text("\(actor): probes \(name)", "\(actor)：探测 \(name)")
    }
  }
}

extension Component {
  var node: String? { if case .kubelet(let node) = self { node } else { nil } }

  package var shortName: String {
    switch self {
    case .kubelet(let node): "kubelet@\(node)"
    case .flanneld(let node): "flanneld@\(node)"
    case .unit(let name, let host): "\(name)@\(host)"
    case .process(let number): "process-\(number)"
    default: name
    }
  }

  /// Returns the component's name in a sentence. A process is named after its program.
  func title(_ world: World) -> String {
    guard case .process(let pid) = self else { return shortName }
    let program: Substring? = world.process(pid)?.line.split(separator: " ").first
    return program == "k" ? "kubectl" : program.map(String.init) ?? name
  }
}
