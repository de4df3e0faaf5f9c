import Cluster
import Messages
import Pictures
import Resources
import Simulation
import Snapshots
import Store
import Tree

/// `plot [hpa/NAME] [-n NAMESPACE] [--since DURATION]`: an autoscaler's metric and replicas over time.
struct PlotVerb: ConsoleVerb {
  let names: [String] = ["plot"]
  let onlyLooks: Bool = true
  let summary = Text("chart an HPA's metric and replicas over time", "画出 HPA 的指标和副本数随时间的变化")
  let usage = Text(
    "plot [hpa/NAME] [-n NAMESPACE] [--since DURATION]\nCharts the first metric and the desired replicas of a HorizontalPodAutoscaler, from the history of its status. The name is optional if there is only one. A real cluster keeps no such history; use kubectl get hpa --watch, or Prometheus and Grafana.",
    "plot [hpa/名称] [-n 命名空间] [--since 时长]\n根据 HPA 状态的历史，画出第一个指标和期望副本数的变化。只有一个 HPA 时可以省略名称。真实集群不保存这些历史，可以用 kubectl get hpa --watch，或者 Prometheus 和 Grafana。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    var name: String? = nil
    var namespace: String? = nil
    var since: Milliseconds? = nil
    var words = arguments.flatMap { $0.split { "=/".contains($0) }.map(String.init) }[...]
    while let word = words.popFirst() {
      let period = (try? GoDuration(parsing: words.first ?? ""))?.nanoseconds ?? 0
      switch word {
      case "hpa", "horizontalpodautoscaler": continue
      case _ where ["-n", "--namespace"].contains(word) && !words.isEmpty:
        namespace = words.removeFirst()
      case "--since" where period >= 1_000_000_000:
        since = Milliseconds(period / 1_000_000)
        words.removeFirst()
      case _ where name == nil && !word.hasPrefix("-"): name = word
      default:
        return console.usageError(
          self, Text("plot takes one HPA, and a duration such as 5m.", "plot 接受一个 HPA，时长的写法如 5m。"))
      }
    }
    let store = console.world.api.store
    let kind = Catalog.index(of: HorizontalPodAutoscaler.self)
    let found = store.tables[kind].sorted(namespace: namespace)
      .compactMap { $0 as? Object<HorizontalPodAutoscaler> }
      .filter { name == nil || $0.name == name }
    guard let scaler = found.first, found.count == 1 else {
      let problem =
        found.isEmpty
        ? Text(
          "There is no such HPA. Create one with kubectl autoscale.",
          "找不到 HPA。可以用 kubectl autoscale 创建。")
        : Text(
          "Several HPAs match. Give a name and a namespace; kubectl get hpa -A lists them.",
          "有多个 HPA 符合条件，请指定名称和命名空间；kubectl get hpa -A 可以列出全部 HPA。")
      return .refused(problem[console.language], exit: 1)
    }
    let now = console.world.now
    let versions = store.history.compactMap { change -> AutoscalerPlot.Version? in
      guard change.kind == kind, let version = change.new as? Object<HorizontalPodAutoscaler>,
        version.uid == scaler.uid
      else { return nil }
      return (change.at, version)
    }
    let plot = AutoscalerPlot(
      scaler, versions.isEmpty ? [(now, scaler)] : versions, now: now, since: since,
      language: console.language)
    return Outcome(
      out: console.settings.isAccessible
        ? plot.sentences : plot.text(columns: console.settings.columns))
  }
}
