import Cluster
import Messages
import Resources
import Store

/// Says what an event was, in one sentence.
package enum Narrator {
  /// The names by which `break` finds whoever acted in an event.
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
    let base = base(entry, world)[language]
    if !notes.isEmpty { return notes.joined(separator: " ") }
    guard !changes.isEmpty else { return base }
    let separator = language == .english ? "; " : "；"
    if case .request(let request, _) = entry.signal.body, let first = changes.first {
      let others = changes.dropFirst().map { commit($0)[language] }
      return ([carriedOut(request, first, world)[language]] + others).joined(separator: separator)
    }
    return base + separator + changes.map { commit($0)[language] }.joined(separator: separator)
  }

  private static func commit(_ change: Change) -> Text {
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
  private static func carriedOut(_ request: Request, _ change: Change, _ world: World) -> Text {
    let name = subject(change.record)
    let who = request.client.title(world)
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
      "kube-apiserver \(action.english) for \(who) (revision \(change.revision))",
      "kube-apiserver 应 \(who) 的请求，\(action.chinese)（资源版本 \(change.revision)）")
  }

  /// `Pod default/web`, or `Node node-1`.
  package static func subject(_ record: any Record) -> String {
    record.resource.kind + " " + record.key.text
  }

  private static func base(_ entry: JournalEntry, _ world: World) -> Text {
    switch entry.signal.body {
    case .request(let request, _): return asked(request, world)
    case .response(let response, let client, _): return answered(response, client, world)
    case .watchEvent(let notice, let client):
      let name = subject(notice.record)
      let who = client.title(world)
      return Text(
        "\(who) sees \(notice.type.rawValue) \(name)", "\(who) 看到 \(notice.type.rawValue) \(name)")
    case .wake(let component, let wake): return woken(component, wake, world)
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

  private static func asked(_ request: Request, _ world: World) -> Text {
    if !request.path.isEmpty {
      let who = request.client.title(world)
      return Text(
        "kube-apiserver handles \(who)'s get \(request.path)",
        "kube-apiserver 处理 \(who) 的 get \(request.path)")
    }
    let resource = world.api.type(request.kind).resource
    let what =
      resource.groupResource + (request.subresource.isEmpty ? "" : "/" + request.subresource)
    var key = request.name
    if key.isEmpty, case .record(let record) = request.body { key = record.name }
    if !request.namespace.isEmpty, !key.isEmpty { key = request.namespace + "/" + key }
    let who = request.client.title(world)
    let target = key.isEmpty ? what : what + " " + key
    return Text(
      "kube-apiserver handles \(who)'s \(request.verb.rawValue) \(target)",
      "kube-apiserver 处理 \(who) 的 \(request.verb.rawValue) \(target)")
  }

  private static func answered(_ response: Response, _ client: Component, _ world: World) -> Text {
    let who = client.title(world)
    if let failure = response.failure {
      // A 404 is normal: clients ask for objects that may not exist, and carry on.
      if failure.code == 404 {
        return Text("\(who) gets a response: not found (404)", "\(who) 收到答复：不存在（404）")
      }
      return Text(
        "\(who)'s request is rejected: \(failure.message)", "\(who) 被拒绝：\(failure.message)")
    }
    return Text("\(who) gets a response (\(response.code))", "\(who) 收到答复（\(response.code)）")
  }

  private static func woken(_ component: Component, _ wake: TimerReason, _ world: World) -> Text {
    let who = component.title(world)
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
    case .heartbeat: return Text("\(who) renews its Lease", "\(who) 续约")
    case .sync(let uid):
      let pod = podName(uid, component, world)
      return Text("\(who) syncs pod \(pod)", "\(who) 同步 Pod \(pod)")
    case .runtime(let uid, let container, let step):
      return runtime(podName(uid, component, world), container, step, who)
    case .discovered(let kind):
      let plural = world.api.type(kind).resource.groupResource
      return Text("\(who) discovers \(plural)", "\(who) 发现 \(plural)")
    case .reflect(let kind):
      let plural = world.api.type(kind).resource.groupResource
      return Text("\(who) retries its watch on \(plural)", "\(who) 再次尝试监视 \(plural)")
    case .watchEnded(let kind):
      let plural: String = world.api.type(kind).resource.groupResource
      return Text(
        "\(who) learns that its watch on \(plural) has ended", "\(who) 得知对 \(plural) 的监视已中断")
    case .reconcile:
      if case .etcd = component {
        return Text("\(who) checks for expired leases", "\(who) 检查过期的租约")
      }
      return Text("\(who) processes the changes", "\(who) 查看有哪些变化")
    case .leases: return Text("\(who) reads its watch events", "\(who) 处理监视到的变化")
    case .restart: return Text("\(who) is restarted", "\(who) 被重新启动")
    case .elect:
      if case .etcd = component {
        return Text("\(who) starts an election", "\(who) 参加领导者选举")
      }
      return Text("\(who) tries to acquire or renew its Lease", "\(who) 处理自己的 Lease")
    case .giveUp: return Text("a request times out", "一个请求等待超时")
    case .reconnect: return Text("\(who) reconnects to etcd", "\(who) 再次尝试连接 etcd")
    case .initialized: return Text("\(who) finishes initializing", "\(who) 完成初始化")
    case .alarm: return Text("the script in \(who) continues", "\(who) 中的脚本继续运行")
    case .retriesDue:
      return Text("the clients of \(who) have had time to retry", "留给 \(who) 的客户端重试的时间已到")
    case .measure:
      return Text("\(who) collects usage from the kubelets", "\(who) 向各 kubelet 询问资源用量")
    case .provision(let claim, let isReady):
      return isReady
        ? Text("\(who) has provisioned a volume for \(claim.text)", "\(who) 为 \(claim.text) 准备好了卷")
        : Text("\(who) starts provisioning for \(claim.text)", "\(who) 着手处理申领 \(claim.text)")
    case .expand(let claim):
      return Text("\(who) expands the volume of \(claim.text)", "\(who) 为 \(claim.text) 扩容卷")
    case .reclaim(let volume):
      return Text("\(who) deletes \(volume.name)", "\(who) 回收 \(volume.name)")
    case .manifests: return Text("\(who) reads its manifests", "\(who) 读取清单文件")
    case .start:
      if case .process = component { return Text("\(who): a timer fires", "\(who)：等待时间到") }
      return Text("\(who) starts", "\(who) 启动")
    }
  }

  private static func podName(_ uid: String, _ component: Component, _ world: World) -> String {
    guard let node = component.node, let worker = world.kubelets[node]?.worker(uid) else {
      return uid
    }
    return worker.pod.name
  }

  private static func runtime(
    _ pod: String, _ container: String, _ step: RuntimeStep, _ who: String
  ) -> Text {
    if container.isEmpty {
      return Text("\(who): the sandbox of \(pod) is ready", "\(who)：\(pod) 的沙箱已就绪")
    }
    let name = "\(pod)/\(container)"
    switch step {
    case .pulled:
      return Text(
        "\(who): the image pull for \(name) finishes", "\(who)：\(name) 的镜像拉取结束")
    case .started: return Text("\(who): container \(name) starts", "\(who)：容器 \(name) 启动")
    case .exited(let exit):
      return Text(
        "\(who): container \(name) exited with code \(exit.status)",
        "\(who)：容器 \(name) 以 \(exit.status) 退出")
    case .killed: return Text("\(who): container \(name) is killed", "\(who)：容器 \(name) 被强制终止")
    case .hooked(let hook, _):
      return Text(
        "\(who): the \(hook.rawValue) hook of \(name) has finished",
        "\(who)：\(name) 的 \(hook.rawValue) 钩子结束")
    case .probe, .probed: return Text("\(who): probes \(name)", "\(who)：探测 \(name)")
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

  func title(_ world: World) -> String {
    guard case .process(let pid) = self else { return shortName }
    let program: Substring? = world.process(pid)?.line.split(separator: " ").first
    return program == "k" ? "kubectl" : program.map(String.init) ?? name
  }
}
