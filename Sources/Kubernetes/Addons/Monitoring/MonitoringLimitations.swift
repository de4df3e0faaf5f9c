import Resources

/// What the kubelet's HTTP server and Heapster do not simulate.
package enum MonitoringLimitations {
  package static let tables: [LimitationTable] = [endpoints, heapster]

  private static let served = Text(
    "Try /stats/summary, /metrics/resource, /metrics/cadvisor, /configz, /pods or /healthz.",
    "可以访问 /stats/summary、/metrics/resource、/metrics/cadvisor、/configz、/pods 或 /healthz。")

  package static let endpoints = LimitationTable(
    "Kubelet endpoints", prefix: Text("the node endpoint ", "节点端点 "),
    [
      .init(
        ["/metrics", "/metrics/probes", "/metrics/slis"],
        real: Text(
          "A real kubelet reports metrics about its own work there.",
          "真实的 kubelet 会在这里提供自身的运行指标。"),
        instead: served),
      .init(
        ["/logs/", "/containerLogs/"],
        real: Text(
          "A real kubelet serves the logs of its node and containers there.",
          "真实的 kubelet 会在这里提供节点和容器的日志。"),
        instead: Text(
          "Use kubectl logs, or journalctl on the node.", "可以用 kubectl logs，或在节点上运行 journalctl。")),
      .init(
        [
          "/runningpods/", "/debug/", "/run/", "/exec/", "/attach/", "/portForward/",
          "/checkpoint/",
        ],
        real: Text(
          "A real kubelet serves its debugging handlers there.", "真实的 kubelet 会在这里提供调试接口。"),
        instead: served),
      .init(
        ["on other ports"],
        real: Text(
          "A real API server can proxy to any port of a node.", "真实的 API 服务器可以代理到节点的任意端口。"),
        instead: Text("Omit the port to reach the kubelet.", "省略端口即可访问 kubelet。")),
    ])

  static let heapster = LimitationTable(
    "Heapster", prefix: Text("Heapster's ", "Heapster 的 "),
    [
      .init(
        ["--sink", "model API"],
        real: Text(
          "The real Heapster serves recent metrics on port 8082 and can write them to a database.",
          "真实的 Heapster 在 8082 端口提供近期指标，也可以把指标写入数据库。"),
        instead: Text("Pass --sink=log and read the pod's log.", "可以加上 --sink=log，然后查看 Pod 日志。")),
      .init(
        ["other flags"],
        real: Text(
          "Heapster's other flags set its listen address, TLS, logging and label handling.",
          "Heapster 的其他参数用于设置监听地址、TLS、日志和标签处理。"),
        instead: Text(
          "The model reads --source, --sink=log and --metric_resolution.",
          "这里支持 --source、--sink=log 和 --metric_resolution。")),
    ])
}
