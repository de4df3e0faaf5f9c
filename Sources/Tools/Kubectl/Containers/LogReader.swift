import Cluster
import Messages
import Resources
import Simulation
import Tree

/// Prints container logs, and follows them for `-f`.
struct LogReader {
  var sources: [LogSource]
  let options: LogOptions

  func run(_ kubectl: inout KubectlSession) throws(Halt) {
    var sources = self.sources
    var remainingBytes = options.limit > 0 ? options.limit : Int.max
    for index in sources.indices {
      let lines = try lines(sources[index], &kubectl)
      if options.follows {
        sources[index].seen = kubectl.system.logRange(at: sources[index].place).upperBound
      }
      for line in filtered(lines, &kubectl) {
        print(line, sources[index], &remainingBytes, &kubectl)
      }
    }
    if options.follows { try follow(sources, &remainingBytes, &kubectl) }
  }

  /// Polls the logs every second for the first minute. Afterward, a command that only Ctrl-C can end
  /// waits for the first pod to change, which lets the console stop it.
  private func follow(
    _ sources: [LogSource], _ remainingBytes: inout Int, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    var sources = sources
    var polls = 0
    var loop: NestedLoop? = kubectl.system.enterNestedLoop()
    if let saved = loop?.state as? ([LogSource], Int, Int) {
      (sources, polls, remainingBytes) = saved
    }
    while !sources.isEmpty {
      let state: ([LogSource], Int, Int) = (sources, polls, remainingBytes)
      kubectl.system.save(state, in: &loop)
      if polls < 60 {
        try kubectl.system.sleep(Milliseconds(1000))
      } else if kubectl.system.holdsPrompt {
        try waitForChange(of: sources[0].pod, &kubectl)
      } else {
        try kubectl.system.awaitLog(of: sources.map { ($0.place, $0.seen) })
      }
      polls += 1
      var stillRunning: [LogSource] = []
      for var source in sources {
        try requireKubelet(of: source, &kubectl)
        for line in kubectl.system.log(at: source.place, after: &source.seen, isVerbatim: true) {
          print(line, source, &remainingBytes, &kubectl)
        }
        if try isRunning(source, &kubectl) { stillRunning.append(source) }
      }
      sources = stillRunning
    }
  }

  private func waitForChange(of pod: Value, _ kubectl: inout KubectlSession) throws(Halt) {
    var apiRequest = Request(
      .watch, Catalog.pods, namespace: pod.text("metadata", "namespace"))
    apiRequest.fieldSelector = "metadata.name=" + pod.name
    apiRequest.resourceVersion = pod.text("metadata", "resourceVersion")
    guard case .watching(let watch) = try kubectl.requireSuccess(apiRequest).body else { return }
    _ = try kubectl.system.nextEvent(watch, for: .log)
  }

  private func isRunning(_ source: LogSource, _ kubectl: inout KubectlSession) throws(Halt) -> Bool
  {
    let found = try kubectl.object(
      "pods", namespace: source.pod.text("metadata", "namespace"), name: source.pod.name)
    guard let pod = found.tree,
      pod.text("metadata", "uid") == source.pod.text("metadata", "uid")
    else { return false }
    let current = LogSource(pod: pod, container: source.container)
    return current.status?.has("state", "running") ?? false
  }

  private func requireKubelet(of source: LogSource, _ kubectl: inout KubectlSession) throws(Halt) {
    let node: String = source.pod.text("spec", "nodeName")
    if node.isEmpty { return }
    if let problem = kubectl.system.kubeletProblem(of: node) {
      kubectl.explain(needs: source.pod)
      // The problem reads `dial tcp ADDRESS:PORT: …`.
      let host = problem.split(separator: " ").first { $0.hasSuffix(":") }?.dropLast() ?? ""
      let path =
        "\(source.pod.text("metadata", "namespace"))/\(source.pod.name)/\(source.container)"
      throw .exit(1, "Error from server: Get \"https://\(host)/containerLogs/\(path)\": \(problem)")
    }
  }

  /// Returns a container's whole log from its node, or throws the error that the kubelet would
  /// return. `explain` records the cause for the `why` command.
  private func lines(
    _ source: LogSource, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Process.Piece] {
    let node = source.pod.text("spec", "nodeName")
    if node.isEmpty { return [] }
    try requireKubelet(of: source, &kubectl)
    let status = source.status
    let name = source.container
    let hasEnded = status?.has("lastState", "terminated") ?? false
    let isWaiting =
      !(status?.has("state", "running") ?? false)
      && !(status?.has("state", "terminated") ?? false)
    if options.isPrevious, !hasEnded {
      kubectl.system.explain(
        Reason(
          .command, .invalid(.flag("--previous")),
          Text(
            "Container \(name) has not restarted in this pod, so it has no previous log",
            "容器 \(name) 在这个 Pod 中没有重启过，所以没有上一次的日志"),
          fix: Text("Leave out --previous", "去掉 --previous"),
          evidence: [kubectl.description(of: source.pod, shows: "Restart Count")]))
      throw kubectl.fail(
        .badRequest(
          "previous terminated container \(goQuoted(name)) in pod \(goQuoted(source.pod.name)) not found"
        ))
    }
    if isWaiting, !hasEnded {
      kubectl.explain(needs: source.pod)
      let reason = status?.text("state", "waiting", "reason") ?? ""
      let text =
        switch reason {
        case "ErrImagePull", "ImagePullBackOff": "trying and failing to pull image"
        case "": "ContainerCreating"
        default: reason
        }
      throw kubectl.fail(
        .badRequest(
          "container \(goQuoted(name)) in pod \(goQuoted(source.pod.name)) is waiting to start: \(text)"
        ))
    }
    // The logs of control plane components are not fully simulated, and a note says so. A failed
    // component's log ends with the real error, so only a running one needs the note.
    let isRunning: Bool = status?["state"]?["running"] != nil && !options.isPrevious
    let isComponent: Bool =
      source.pod.text("metadata", "namespace") == "kube-system"
      && source.pod.text("metadata", "labels", "tier") == "control-plane"
      && name.hasPrefix("kube-")
    if isRunning, isComponent {
      kubectl.system.report(PathLimitations.componentLog)
    }
    // While a container waits to restart, its previous run is still the newest log.
    return kubectl.system.containerLog(
      node: node, pod: source.pod.runtimeUID, container: name,
      previous: options.isPrevious && !isWaiting) ?? []
  }

  /// Applies `--since`, `--since-time` and `--tail`.
  private func filtered(_ lines: [Process.Piece], _ kubectl: inout KubectlSession) -> [Process
    .Piece]
  {
    var lines = lines
    if options.since.nanoseconds > 0 {
      let start = kubectl.system.now().microseconds - options.since.nanoseconds / 1000
      lines.removeAll { $0.at.microseconds < start }
    }
    if let moment = try? Timestamp(parsing: options.sinceTime) {
      let start = moment.microseconds - Instant.epochUnixSeconds * 1_000_000
      lines.removeAll { $0.at.microseconds < start }
    }
    return options.tail >= 0 ? lines.suffix(options.tail) : lines
  }

  private func print(
    _ line: Process.Piece, _ source: LogSource,
    _ remainingBytes: inout Int,
    _ kubectl: inout KubectlSession
  ) {
    guard remainingBytes > 0 else { return }
    var text = ""
    if options.showsSource { text = "[pod/\(source.pod.name)/\(source.container)] " }
    if options.showsTime {
      let moment = Timestamp(
        microseconds: Instant.epochUnixSeconds * 1_000_000 + line.at.microseconds)
      text += String(moment.microText.dropLast()) + "000Z "
    }
    text += line.text
    let bytes = text.bytes.prefix(remainingBytes)
    remainingBytes -= bytes.count
    kubectl.write(bytes.text)
  }
}
