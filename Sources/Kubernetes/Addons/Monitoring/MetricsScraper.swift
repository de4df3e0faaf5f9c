import ClusterAPI
import Messages
import Resources
import Servers
import Simulation
import Store
import Tree

/// The containers that run metrics-server, and the state of its last scrape.
package struct MetricsServerState: Sendable {
  /// The running containers. There are two during a rollout.
  package var places: [ProcessContext.Place]
  /// The time of the last scrape.
  package var last: Instant
  /// The store's revision at the last scrape. The writes since then count toward the control
  /// plane's CPU usage.
  package var revision: Int64

  package init(places: [ProcessContext.Place], last: Instant, revision: Int64) {
    self.places = places
    self.last = last
    self.revision = revision
  }
}

/// What metrics-server and Heapster need in order to scrape the kubelets.
package protocol MonitoringEnvironment: UsageEnvironment {
  /// True on kubeadm clusters, where each kubelet signs its own serving certificate.
  var hasSelfSignedKubelets: Bool { get }

  /// The error for a connection to a node's kubelet; nil if it is reachable.
  func kubeletProblem(of node: String) -> String?
}

/// Simulates metrics-server's scrapes of the kubelets.
package enum MetricsScraper {
  /// The scrape interval in microseconds (`--metric-resolution`).
  package static let resolution: Int64 = 15_000_000
  /// A pod has no metrics until each of its running containers is this old.
  private static let minContainerAge: Milliseconds = .seconds(10)

  /// Scrapes every kubelet from the metrics-server containers in `places`.
  ///
  /// - Parameters:
  ///   - span: The microseconds since the last scrape.
  ///   - writes: The number of writes to the store in that time.
  package static func collect(
    from places: [ProcessContext.Place], span: Int64, writes: Int64,
    _ env: inout some MonitoringEnvironment
  ) -> (nodes: [Object<NodeMetrics>], pods: [Object<PodMetrics>]) {
    var pods: [Object<PodMetrics>] = []
    var nodes: [Object<NodeMetrics>] = []
    let reached = Set(places.flatMap { scrape(from: $0, &env) })
    for node in env.kubelets.names where reached.contains(node) {
      let found = podMetrics(on: node, span: span, writes: writes, &env)
      pods += found
      if let metrics = nodeMetrics(of: node, found, span: span, env) { nodes.append(metrics) }
    }
    nodes.sort { $0.name.precedes($1.name) }
    pods.sort { $0.key < $1.key }
    return (nodes, pods)
  }

  /// Returns the nodes that one metrics-server can scrape, and logs an error for each of the
  /// others.
  private static func scrape(
    from place: ProcessContext.Place, _ env: inout some MonitoringEnvironment
  ) -> [String] {
    guard var server = env.runtime.servers[place]?.first?.server as? MetricsServer else {
      return []
    }
    var reached: [String] = []
    let refusal = refusal(of: place, env)
    for node in env.kubelets.names {
      if let problem = scrapeProblem(of: node, server, env) ?? refusal {
        let line = MetricsServer.line(
          "E", "scraper.go:149",
          "\"Failed to scrape node\" err=\(goQuoted(problem)) node=\"\(node)\"",
          Timestamp(microseconds: env.now.unixMicroseconds))
        ContainerLogging.appendLog(
          [ServerHost.LogEntry(text: line + "\n", isError: true)], at: place, &env)
        continue
      }
      reached.append(node)
    }
    server.recordScrape(hasFound: !reached.isEmpty)
    env.runtime.servers[place]?[0].server = server
    return reached
  }

  /// Why the kubelets reject a metrics-server's ServiceAccount; nil if they accept it.
  private static func refusal(
    of place: ProcessContext.Place, _ env: some MonitoringEnvironment
  ) -> String? {
    guard case .container(let node, let uid, _) = place,
      let pod = env.kubelets[node]?.worker(uid)?.pod
    else { return nil }
    let account = pod.spec.serviceAccountName
    guard env.api.store.get(ServiceAccount.self, ObjectKey(pod.namespace, account)) != nil else {
      return "request failed, status: \"401 Unauthorized\""
    }
    return env.api.allows(User(serviceAccount: account, in: pod.namespace), "get", "nodes/metrics")
      ? nil : "request failed, status: \"403 Forbidden\""
  }

  /// The connection or TLS error for a kubelet; nil if there is none.
  private static func scrapeProblem(
    of node: String, _ server: MetricsServer, _ env: some MonitoringEnvironment
  ) -> String? {
    guard let kubelet = env.kubelets[node] else { return "unknown node" }
    let target = "\(kubelet.address):\(kubelet.settings.server.port)"
    let start = "Get \"https://\(target)/metrics/resource\": "
    if let problem = env.kubeletProblem(of: node) { return start + problem }
    guard !env.hasSelfSignedKubelets || server.trustsAnyKubelet else {
      return start
        + "tls: failed to verify certificate: x509: cannot validate certificate for \(kubelet.address) because it doesn't contain any IP SANs"
    }
    return nil
  }

  /// Why a pod of metrics-server rejects every kubelet; nil for other pods.
  package static func certificateReason(of pod: Object<Pod>, _ env: some MonitoringEnvironment)
    -> Reason?
  {
    let place = Place.container(node: pod.spec.nodeName, pod: pod.uid, name: "metrics-server")
    guard let server = env.runtime.servers[place]?.first?.server as? MetricsServer,
      env.hasSelfSignedKubelets, !server.trustsAnyKubelet
    else { return nil }
    return Reason(
      .init(pod), .missing(.flag("--kubelet-insecure-tls")),
      Text(
        "metrics-server rejects the kubelets' self-signed certificates",
        "metrics-server 不信任 kubelet 的自签名证书"),
      fix: Text(
        "Have them signed or, on a test cluster, add --kubelet-insecure-tls to its args",
        "为 kubelet 签发证书；测试集群也可以在 args 中加上 --kubelet-insecure-tls"),
      evidence: [.kubectl("logs " + pod.name, in: pod.namespace, shows: "x509")])
  }

  private static func podMetrics(
    on node: String, span: Int64, writes: Int64, _ env: inout some MonitoringEnvironment
  ) -> [Object<PodMetrics>] {
    var found: [Object<PodMetrics>] = []
    for worker in env.kubelets[node]?.workers.values ?? [] where !worker.pod.metadata.isBeingDeleted
    {
      let running = worker.containers.filter(\.isRunning)
      let isYoung = running.contains { ($0.startedAt ?? env.now) + Self.minContainerAge > env.now }
      guard !running.isEmpty, !isYoung else { continue }
      var body = PodMetrics()
      body.timestamp = Time(env.now)
      body.window = "\(span / 1_000_000)s"
      for container in running {
        let place = ProcessContext.Place.container(
          node: node, pod: worker.uid, name: container.name)
        var metrics = ContainerMetrics()
        metrics.name = container.name
        let use = usage(of: place, span: span, writes: writes, &env)
        metrics.usage = quantities(use.cpu, use.memory)
        body.containers.append(metrics)
      }
      var metadata = Metadata(name: worker.pod.name)
      metadata.namespace = worker.pod.namespace
      metadata.labels = worker.pod.metadata.labels
      metadata.creationTimestamp = Time(env.now)
      found.append(Object(metadata, body))
    }
    return found
  }

  private static func nodeMetrics(
    of node: String, _ pods: [Object<PodMetrics>], span: Int64, _ env: some MonitoringEnvironment
  ) -> Object<NodeMetrics>? {
    guard let object = env.api.store.get(Node.self, ObjectKey("", node)) else { return nil }
    var (cpu, memory) = ResourceUsage.systemUsage(of: node, env)
    for pod in pods {
      cpu += pod.body.total("cpu").scaledValue(-9)
      memory += pod.body.total("memory").value
    }
    var body = NodeMetrics()
    body.timestamp = Time(env.now)
    body.window = "\(span / 1_000_000)s"
    body.usage = quantities(cpu, memory)
    var metadata = Metadata(name: node)
    metadata.labels = object.metadata.labels
    metadata.creationTimestamp = Time(env.now)
    return Object(metadata, body)
  }

  /// A container's average CPU usage over `span` microseconds, in nanocores, and its memory in
  /// bytes.
  private static func usage(
    of place: ProcessContext.Place, span: Int64, writes: Int64,
    _ env: inout some MonitoringEnvironment
  ) -> (cpu: Int64, memory: Int64) {
    let microcores = (env.runtime.cpuQuotas[place]?.takeNewUsage() ?? 0) *| 1_000_000 / span
    // The CPU time of one write to the store, in microseconds.
    let program: String = env.runtimeContainer(at: place)?.words.first ?? ""
    let name = FilePath.split(program).name
    let cost: Int64 =
      switch name {
      case "etcd": 500
      case "kube-apiserver": 1_000
      default: 0
      }
    let writeNanocores = writes * cost * 1_000 * 1_000_000 / span
    return ResourceUsage.containerUsage(
      at: place, running: program, serving: min(microcores, 1_000_000_000) * 1_000 + writeNanocores,
      env)
  }

  private static func quantities(_ cpu: Int64, _ memory: Int64) -> NamedValues<Quantity> {
    var usage = NamedValues<Quantity>()
    usage["cpu"] = try? Quantity(parsing: "\(cpu)n")
    usage["memory"] = try? Quantity(parsing: "\(memory >> 10)Ki")
    return usage
  }
}
