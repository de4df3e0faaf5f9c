import Cluster
import Files
import Messages
import Narration
import Resources
import Snapshots
import Tree
import Why

// Fills in a pod's card (its box in a picture), with the containers as `parts` inside it. `note`
// adds a detail line. `wants(_:or:)` tells whether to show a detail; `or` decides if the picture
// names no details. If the picture highlights a change, `change` is its kind, `isSubject`
// identifies the changed object, and `previous` is that object before the change.
extension Illustrator {
  static let signalSent = Text("signal sent", "已发送信号")

  /// Adds a pod card's facts and containers. `isOnNode` is true if the pod's node
  /// need not be named, as when the card is drawn inside it.
  func describe(_ pod: Object<Pod>, on card: inout Card, isOnNode: Bool) {
    let summary: Pod.Summary = pod.body.summary(pod.metadata)
    let node: String = pod.spec.nodeName
    card.isNamed = framing.subjects.contains { $0.name == pod.name }
    if ProxyController(pod) != nil { card.role = .proxy }
    if !isOnNode {
      let text: String = node.isEmpty ? say("no node", "未调度") : node
      card.facts.append(Card.Fact(text: text, isRoutine: !wants(.addresses)))
    }
    if node.isEmpty { card.note(say("nominated", "已提名"), pod.status.nominatedNodeName) }
    if wants(.addresses) { card.note("", pod.status.podIP) }
    if wants(.requests, or: change == .unschedulable || isOnNode && node.isEmpty) {
      for name in ["cpu", "memory"] { card.note(name, pod.requests[name]?.text ?? "") }
    }
    for toleration in pod.spec.tolerations
    where wants(.tolerations) && toleration.tolerationSeconds == nil {
      // A toleration without a key already covers every key with that effect.
      let isCovered: Bool = pod.spec.tolerations.contains {
        $0.key.isEmpty && $0.effect == toleration.effect
      }
      if isCovered, !toleration.key.isEmpty { continue }
      let text: String =
        (toleration.key.isEmpty ? "*" : toleration.key)
        + (toleration.value.isEmpty ? "" : "=" + toleration.value) + ":"
        + (toleration.effect.isEmpty ? "*" : toleration.effect)
      card.note(say("tolerates", "容忍"), text)
    }
    if !wants(.containers) { card.facts += usage(of: pod.spec.containers, in: pod) }
    if change == .probeFailed, isSubject(pod) {
      card.note("", say("probe failed", "探针失败"), tone: .mismatch)
    }
    if change == .killing, isSubject(pod) { card.note("", Self.signalSent[language]) }
    // Draw the containers on request, or by default for a named or highlighted pod that has crashed
    // or has several.
    let all: [Container] =
      pod.spec.initContainers + pod.spec.containers + pod.spec.ephemeralContainers
    let isCrash: Bool = [.exited, .restarted, .backOff, .probeFailed, .killing].contains(change)
    let isCentral: Bool = isSubject(pod) || card.isNamed
    let hasMounts: Bool = wants(
      .mounts, or: isCentral && !isOnNode && (change == .warning || !pod.claimNames.isEmpty))
    guard
      hasMounts || wants(.sandbox)
        || wants(.containers, or: isCentral && !isOnNode && (isCrash || all.count > 1))
    else { return card.note("", restarts(summary.restarts)) }
    card.parts = all.map { self.card(of: $0, in: pod, hasMounts: hasMounts) }
    if wants(.sandbox) { card.parts = sandboxCards(of: pod) + card.parts }
    if hasMounts { card.children = pod.claimNames.flatMap { link("pvc", $0, in: pod.namespace) } }
  }

  private func restarts(_ count: Int) -> String {
    count == 0 ? "" : say("restarts: \(count)", "重启 \(count) 次")
  }

  private func card(of container: Container, in pod: Object<Pod>, hasMounts: Bool) -> Card {
    func status(_ pod: Object<Pod>) -> ContainerStatus {
      let ephemeral: [ContainerStatus] = pod.status.tree.list(at: ".ephemeralContainerStatuses")
        .compactMap { try? ContainerStatus(tree: $0) }
      return (pod.status.initContainerStatuses + pod.status.containerStatuses + ephemeral)
        .first { $0.name == container.name } ?? ContainerStatus()
    }
    let name: String = container.name
    let current: ContainerStatus = status(pod)
    var kind: String = container.restartPolicy == "Always" ? "sidecar" : "init"
    if pod.spec.containers.contains(container) { kind = "container" }
    let isEphemeral: Bool = pod.spec.ephemeralContainers.contains(container)
    if isEphemeral { kind = "ephemeral" }
    var card = Card(kind, name, id: sceneID(of: pod) + "/" + name)
    if let end = current.state.terminated {
      let isFinal: Bool = kind == "init" || isEphemeral || pod.spec.restartPolicy != "Always"
      card.state = end.reason
      let successHealth: Health = isFinal ? .ok : .pending
      card.health = end.exitCode == 0 ? successHealth : .down
      card.note(say("exit code", "退出码"), "\(end.exitCode)")
    } else if current.state.running != nil {
      let isReady: Bool = current.ready || kind == "init" || isEphemeral
      card.state = isReady ? "Running" : say("Running, not ready", "Running，未就绪")
      let isStale: Bool = pod.body.isTerminal || world.api.isLost(pod)
      let runningHealth: Health = current.ready || isEphemeral ? .ok : .pending
      card.health = isStale ? nil : runningHealth
      if isStale { card.note("", say("as last reported", "最后一次上报的状态")) }
    } else {
      let reason: String = current.state.waiting?.reason ?? ""
      card.state = ["", "PodInitializing"].contains(reason) ? "Waiting" : reason
      card.health = reason.isFailureStatus ? .down : .pending
    }
    if kind == "sidecar", framing.fields.contains(".spec.restartPolicy") {
      card.note("restartPolicy:", "Always")
    }
    card.note("", restarts(Int(current.restartCount)))
    if let end = current.lastState.terminated, current.state.terminated == nil {
      card.note(say("last exit", "上次退出"), "\(end.exitCode) \(end.reason)")
    }
    // Probe counts exist only for the present, not for a picture rebuilt from the store's history.
    let worker = world.kubelets[pod.spec.nodeName]?.worker(pod.runtimeUID)?[container: name]
    let specs = [container.startupProbe, container.livenessProbe, container.readinessProbe]
    let probes = zip([ProbeKind.startup, .liveness, .readiness], specs)
    for case (let kind, let probe?) in probes where revision == snapshot.world.api.store.revision {
      guard let count = worker?.probes[kind].failures, count > 0 else { continue }
      let text = "\(min(count, probe.failureThreshold))/\(probe.failureThreshold)"
      card.note("\(kind)Probe", say("failures: ", "失败 ") + text, tone: .mismatch)
    }
    card.facts += usage(of: [container], in: pod)
    if wants(.images) { card.facts.append(Card.Fact(image: container.image)) }
    if hasMounts { container.volumeMounts.forEach { add($0, of: pod, to: &card) } }
    if current.state.running != nil, revision == snapshot.world.api.store.revision {
      framing.lookups.forEach { lookUp($0, in: container, of: pod, on: &card) }
    }
    // One status update can report one container's exit and the next one's start.
    let changes: [VisibleChange.Kind?] =
      current.state.running == nil ? [.exited, .backOff] : [.started, .restarted]
    card.isMarked =
      isSubject(pod) && changes.contains(change)
      && (previous as? Object<Pod>).map(status)?.state != current.state
    return card
  }

  /// Adds a fact for a container's `$VARIABLE` or `/path`. A value that could come from a Secret is
  /// never shown.
  private func lookUp(_ word: String, in spec: Container, of pod: Object<Pod>, on card: inout Card)
  {
    let place = Place.container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: spec.name)
    guard word.hasPrefix("/") else {
      let sources =
        spec.tree.list(at: ".envFrom") + spec.tree.list(at: ".env").compactMap { $0["valueFrom"] }
      let isSecret: Bool = sources.contains { $0["secretRef"] ?? $0["secretKeyRef"] != nil }
      let value: String? = world.variables(at: place)[String(word.dropFirst())]
      return card.note(
        word, value.map { isSecret ? "…" : $0.truncated(to: 24) } ?? say("not set", "未设置"))
    }
    let view: FileView = world.fileView(at: place)
    guard let file = try? view.find(word, world.files) else {
      return card.note(word, say("missing", "不存在"), tone: .mismatch)
    }
    let mount = spec.volumeMounts.first { $0.mountPath == view.mount(of: file.path)?.point }
    let isPublic: Bool = pod.spec.volumes.contains {
      $0.name == mount?.name && (!$0.configMap.isNull || $0.tree["downwardAPI"] != nil)
    }
    if isPublic, let text = file.node.content.storedText {
      return card.note(word, text.truncated(to: 24))
    }
    card.note(word, say("exists", "存在"), tone: .match)
  }

  /// Adds a fact for a volume mount, except the service account token that every container has.
  private func add(_ mount: VolumeMount, of pod: Object<Pod>, to card: inout Card) {
    let volume: Fields? = pod.spec.volumes.first { $0.name == mount.name }?.tree.object
    guard let (type, source) = volume?.first(where: { $0.key != "name" }),
      !mount.name.hasPrefix("kube-api-access-")
    else { return }
    let name: String = [".name", ".secretName", ".claimName", ".path"].map(source.text).joined()
    let isFound = snapshot.kind(type).map {
      world.api.store.get($0, .init(pod.namespace, name)) != nil
    }
    let origin: String =
      (source["claimName"] == nil ? type : "claim") + (name.isEmpty ? "" : " " + name)
    let fault: String = isFound == false ? say(": not found", "：不存在") : ""
    card.note(
      mount.mountPath + " ←", "\(mount.name) (\(origin)\(fault))",
      tone: fault.isEmpty ? nil : .mismatch)
  }
}

extension Object<Pod> {
  var claimNames: [String] { self.spec.volumes.compactMap { $0.persistentVolumeClaim?.claimName } }
}
