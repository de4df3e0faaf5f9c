import Resources
import Simulation
import Tree

/// Heapster: discovers nodes through the API server, and polls their kubelets at a fixed interval.
package struct Heapster: ControllerProgram {
  package static let watched: [String] = ["nodes"]
  package static let name: String = "heapster"

  private let options: HeapsterOptions
  /// The time of the next poll; nil until the first node is known.
  private var due: Instant?

  package init(_ home: ControllerContainer) { options = HeapsterOptions(home.arguments) }

  package func isConcerned(by record: any Record) -> Bool { due == nil }

  package mutating func reconcile(_ context: inout ReconcileContext) {
    if let due {
      guard context.now >= due else { return }
      context.collect(HeapsterScrape(nodes: context.all(Node.self).map(\.name), options: options))
    }
    due = context.now + options.resolution
    context.requeue(after: options.resolution)
  }
}

/// One poll of the kubelets.
package struct HeapsterScrape: Sendable {
  let nodes: [String]
  let options: HeapsterOptions
}

extension Heapster {
  /// Reads each kubelet's statistics with the permissions of `user`, and returns Heapster's log
  /// lines.
  package static func collect(
    _ scrape: HeapsterScrape, as user: User, _ env: some MonitoringEnvironment
  )
    -> [String]
  {
    let stamp = Timestamp(microseconds: env.now.unixMicroseconds).klogText
    var lines: [String] = []
    var nodes: [NodeStatistics] = []
    for node in scrape.nodes {
      let target = "\(env.kubelets[node]?.address ?? node):\(scrape.options.port)"
      guard let problem = scrapeProblem(of: node, at: target, scrape.options, user, env) else {
        nodes.append(NodeStatistics.measure(node, env))
        continue
      }
      let source = scrape.options.usesSummaryAPI ? "kubelet_summary" : "kubelet"
      lines.append(
        "E\(stamp)       1 manager.go:101] Error in scraping containers from \(source):\(target): \(problem)"
      )
    }
    guard scrape.options.logs, !nodes.isEmpty else { return lines }
    let time = (Time(env.now).tree.string ?? "").replacing("T", with: " ").dropLast()
    lines += ["I\(stamp)       1 log_sink.go:77] DataBatch     Timestamp: \(time) +0000 UTC", ""]
    for (key, usage) in Self.metricSets(of: nodes) {
      lines += [
        "MetricSet: " + key, "   Metrics:", "      cpu/usage_rate = \(usage.nanocores / 1_000_000)",
        "      memory/usage = \(usage.memory)", "",
      ]
    }
    return lines
  }

  private static func scrapeProblem(
    of node: String, at target: String, _ options: HeapsterOptions, _ user: User,
    _ env: some MonitoringEnvironment
  ) -> String? {
    let path = options.usesSummaryAPI ? "summary" : "container"
    let request = "Get \(options.usesTLS ? "https" : "http")://\(target)/stats/\(path)/: "
    // The read-only port 10255 is closed.
    if options.port != "10250" {
      return request + "dial tcp \(target): connect: connection refused"
    }
    if let problem = env.kubeletProblem(of: node) { return request + problem }
    func failed(_ status: String, _ body: String) -> String {
      "request failed - \(goQuoted(status)), response: \(goQuoted(body))"
    }
    guard options.usesTLS else {
      return failed("400 Bad Request", "Client sent an HTTP request to an HTTPS server.\n")
    }
    guard !env.hasSelfSignedKubelets || options.trustsAnyKubelet else {
      return request
        + "x509: cannot validate certificate for \(target.prefix { $0 != ":" }) because it doesn't contain any IP SANs"
    }
    guard env.api.allows(user, toRead: "stats", ofNode: node) else {
      return failed(
        "403 Forbidden",
        "Forbidden (user=\(user.name), verb=get, resource=nodes, subresource=stats)"
      )
    }
    return options.usesSummaryAPI ? nil : "\"https://\(target)/stats/container/\" not found"
  }

  /// The usage of the cluster and of each node, namespace, pod and container, sorted by Heapster's
  /// keys. The cluster's usage is the sum of its namespaces.
  private static func metricSets(of nodes: [NodeStatistics]) -> [(String, CgroupUsage)] {
    var sets: [String: CgroupUsage] = [:]
    for node in nodes {
      sets["node:" + node.name] = node.usage
      for entry in node.pods {
        let namespace = "namespace:" + entry.pod.namespace
        let pod = namespace + "/pod:" + entry.pod.name
        for container in entry.containers {
          for key in ["cluster", namespace, pod, pod + "/container:" + container.name] {
            sets[key] = (sets[key] ?? .zero) + container.usage
          }
        }
      }
    }
    return sets.keys.sortedByBytes().map { ($0, sets[$0] ?? .zero) }
  }
}
