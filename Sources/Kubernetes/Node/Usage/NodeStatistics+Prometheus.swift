import Resources
import Simulation
import Tree

// The kubelet's metrics in the Prometheus text format.
extension NodeStatistics {
  /// One line of a metric: its labels, and its value in units of 10 to the power of `-scale`.
  private typealias Sample = (labels: String, value: Int64)

  /// `/metrics/resource` (pkg/kubelet/metrics/collectors/resource_metrics.go).
  package var resourceMetrics: String {
    func labels(_ pod: Object<Pod>) -> String {
      "namespace=\(goQuoted(pod.namespace)),pod=\(goQuoted(pod.name))"
    }
    let containers = pods.flatMap { entry in
      entry.containers.map { ("container=\(goQuoted($0.name))," + labels(entry.pod), $0) }
    }
    let starts: [Sample] = containers.map { ($0.0, $0.1.startedAt.unixSeconds) }
    return [
      usageFamilies("container", containers.map { ($0.0, $0.1.usage) }),
      family("container_start_time_seconds", "Start of the container in Unix time", starts),
      usageFamilies("node", [("", usage)]),
      usageFamilies("pod", pods.map { (labels($0.pod), $0.usage) }),
      family("resource_scrape_error", "1 if reading the metrics failed", [("", 0)], isTimed: false),
    ].joined()
  }

  /// `/metrics/cadvisor`: a series for the root cgroup, each pod's cgroup and each container's.
  package var cadvisorMetrics: String {
    var groups: [(String, CgroupUsage)] = [(Self.labels("/"), usage)]
    var containers: [(String, ContainerEntry)] = []
    for entry in pods {
      let parent = entry.containers[0].cgroup.split(separator: "/").dropLast()
      groups.append((Self.labels("/" + parent.joined(separator: "/"), entry.pod), entry.usage))
      containers += entry.containers.map { (Self.labels($0.cgroup, entry.pod, $0), $0) }
    }
    groups += containers.map { ($0.0, $0.1.usage) }
    func spec(_ name: String, _ help: String, _ value: (ContainerEntry) -> Int64?) -> String {
      let samples = containers.compactMap { labels, entry in value(entry).map { (labels, $0) } }
      return family(name, help, samples, isTimed: false)
    }
    let memory: [Sample] = groups.map { ($0.0, $0.1.memory) }
    return [
      usageFamilies("container", groups, cpuLabel: "cpu=\"total\","),
      family("container_memory_rss", "Anonymous memory in bytes", memory),
      family("container_memory_usage_bytes", "All memory in use, in bytes", memory),
      spec("container_spec_cpu_period", "CFS period in microseconds") { _ in 100_000 },
      spec("container_spec_cpu_quota", "CFS quota in microseconds") {
        $0.cpuLimit.map { max(1_000, $0 *| 100) }
      },
      spec("container_spec_memory_limit_bytes", "Memory limit in bytes") { $0.memoryLimit ?? 0 },
      spec("container_start_time_seconds", "Start of the container in Unix time") {
        $0.startedAt.unixSeconds
      },
      family("machine_cpu_cores", "Logical CPU cores", [("", cores)], isTimed: false),
      family("machine_memory_bytes", "Installed memory", [("", memoryCapacity)], isTimed: false),
    ].joined()
  }

  private static func labels(
    _ cgroup: String, _ pod: Object<Pod>? = nil, _ container: ContainerEntry? = nil
  ) -> String {
    let pairs: [(String, String?)] = [
      ("container", container?.name), ("id", cgroup), ("image", container?.image),
      ("name", container?.id), ("namespace", pod?.namespace), ("pod", pod?.name),
    ]
    return pairs.map { $0.0 + "=" + goQuoted($0.1 ?? "") }.joined(separator: ",")
  }

  /// - Parameter cpuLabel: a label of the CPU series only, which sorts before `id`.
  private func usageFamilies(
    _ level: String, _ series: [(String, CgroupUsage)], cpuLabel: String = ""
  ) -> String {
    let times: [Sample] = series.map {
      ($0.0.replacing(",id=", with: "," + cpuLabel + "id="), $0.1.microseconds)
    }
    let memory: [Sample] = series.map { ($0.0, $0.1.memory) }
    return family(level + "_cpu_usage_seconds_total", "CPU time used, in seconds", times, scale: 6)
      + family(level + "_memory_working_set_bytes", "Working set in bytes", memory)
  }

  private func family(
    _ name: String, _ help: String, _ samples: [Sample], scale: Int = 0, isTimed: Bool = true
  ) -> String {
    if samples.isEmpty { return "" }
    let type = name.hasSuffix("_total") ? "counter" : "gauge"
    let time = isTimed ? " \(now.unixMicroseconds / 1_000)" : ""
    var text = "# HELP \(name) \(help)\n# TYPE \(name) \(type)\n"
    for (labels, value) in samples {
      let braces = labels.isEmpty ? "" : "{\(labels)}"
      text += "\(name)\(braces) \(Self.number(value, scale: scale))\(time)\n"
    }
    return text
  }

  /// A nonnegative decimal as Go's shortest `%g` prints it: with an exponent from 1e+06 on, and below 0.0001.
  private static func number(_ value: Int64, scale: Int) -> String {
    guard value > 0 else { return "0" }
    var digits = String(value)
    let exponent = digits.count - 1 - scale
    while digits.last == "0" { digits.removeLast() }
    if exponent < -4 || exponent >= 6 {
      let fraction = digits.count > 1 ? "." + digits.dropFirst() : ""
      let power = (abs(exponent) < 10 ? "0" : "") + String(abs(exponent))
      return "\(digits.prefix(1))\(fraction)e\(exponent < 0 ? "-" : "+")\(power)"
    }
    if exponent < 0 { return "0." + String(repeating: "0", count: -exponent - 1) + digits }
    let whole = exponent + 1
    if digits.count <= whole { return digits + String(repeating: "0", count: whole - digits.count) }
    return "\(digits.prefix(whole)).\(digits.dropFirst(whole))"
  }
}
