import Messages
import Resources
import Simulation
import Tree
import Typography

/// Two charts with one time axis: an autoscaler's first metric, and its replicas.
package struct AutoscalerPlot {
  package typealias Version = (at: Instant, scaler: Object<HorizontalPodAutoscaler>)

  /// The values that hold from `second` until the next sample. `second` counts from the plot's
  /// start.
  private struct Sample {
    let second: Int64
    let metric: Int64?
    let replicas: Int64
  }

  private static let rows: Int64 = 5
  private static let margin: Int = 7

  private let samples: [Sample]
  /// The length of the time axis, in seconds.
  private let span: Int64
  private let target: Int64
  private let unit: String
  private let title: String
  private let language: Language

  /// - Parameter versions: the autoscaler's history, oldest first.
  package init(
    _ scaler: Object<HorizontalPodAutoscaler>, _ versions: [Version], now: Instant,
    since: Milliseconds?, language: Language
  ) {
    let source = Self.source(of: scaler.spec.metrics.first?.tree)
    let name = source?["name"]?.string ?? source?["metric"]?["name"]?.string ?? ""
    let isPercentage = source?["target"]?["averageUtilization"] != nil
    func amount(_ tree: Value?) -> Int64? {
      if isPercentage { return tree?["averageUtilization"]?.int }
      let text = (tree?["averageValue"] ?? tree?["value"])?.string
      guard let quantity = text.flatMap({ try? Quantity(parsing: $0) }) else { return nil }
      return name == "memory" ? quantity.clampedValue >> 20 : quantity.clampedMilliValue
    }
    let age = (now - (versions.first?.at ?? now)).count / 1_000
    let span = min(age, since.map { $0.count / 1_000 } ?? age)
    let all = versions.map { at, version -> Sample in
      let status = version.status
      let replicas = status.desiredReplicas > 0 ? status.desiredReplicas : status.currentReplicas
      let isActive = !status.conditions.contains {
        $0.type == "ScalingActive" && $0.status != "True"
      }
      return Sample(
        second: max(0, span - (now - at).count / 1_000),
        metric: isActive ? amount(Self.source(of: status.currentMetrics.first)?["current"]) : nil,
        replicas: Int64(replicas))
    }
    samples = Array(all[(all.lastIndex { $0.second == 0 } ?? 0)...])
    self.span = span
    self.language = language
    target = max(1, amount(source?["target"]) ?? 1)
    unit =
      if isPercentage {
        "%"
      } else if name == "memory" {
        "Mi"
      } else {
        "m"
      }
    let kind = isPercentage ? Text("utilization", "利用率") : Text("per pod", "每 Pod 用量")
    title = "hpa/\(scaler.name) \(name) \(kind[language])"
  }

  /// Returns the field of a metric's spec or status that its type selects, such as `resource` for
  /// the type `Resource`.
  private static func source(of metric: Value?) -> Value? {
    guard let type = metric?["type"]?.string else { return nil }
    return metric?[type.prefix(1).lowercased() + type.dropFirst()]
  }

  private var heading: String {
    Text("\(title) (target \(target)\(unit))", "\(title)（目标 \(target)\(unit)）")[language]
  }

  // MARK: Charts

  package func text(columns: Int) -> String {
    let width = Int64(min(60, max(20, columns - Self.margin - 3)))
    // A column shows the highest value in its interval, so that short peaks stay visible.
    let intervals = (0..<width).map { column -> ArraySlice<Sample> in
      let first = samples.lastIndex { $0.second * width <= span * column } ?? 0
      let last = samples.lastIndex { $0.second * width <= span * (column + 1) } ?? 0
      return samples[first...last]
    }
    let metrics = intervals.map { $0.compactMap(\.metric).max() }
    let replicas = intervals.map { $0.map(\.replicas).max() }
    let peak = metrics.compactMap { $0 }.max() ?? 0
    // Choose a row height that fits the peak and puts the target exactly on a row.
    let half = target % 2 == 0 ? target / 2 : target
    let step =
      peak <= half *| Self.rows ? half : peak.dividedRoundingUp(by: target *| Self.rows) *| target
    let maxReplicas = max(1, replicas.compactMap { $0 }.max() ?? 1)
    let replicaStep = maxReplicas.dividedRoundingUp(by: Self.rows + 1)
    var lines = [heading]
    lines += Self.chart(metrics, step: step, rows: Self.rows, unit: unit, target: target)
    lines.append(Text("desired replicas", "期望副本数")[language])
    lines += Self.chart(
      replicas, step: replicaStep, rows: maxReplicas.dividedRoundingUp(by: replicaStep))
    let indent = String(repeating: " ", count: Self.margin)
    let third = Int(width) / 3
    let ticks = (0...2).map { Self.clock(span * $0 / 3).padded(to: third) }.joined()
    let segment = "+" + String(repeating: "-", count: third - 1)
    lines.append(indent + String(repeating: segment, count: 3) + "+")
    lines.append(indent + ticks + Self.clock(span))
    return lines.map { $0 + "\n" }.joined()
  }

  /// Bars rounded to the nearest row; `?` marks an unknown value, and dots mark the target.
  private static func chart(
    _ values: [Int64?], step: Int64, rows: Int64, unit: String = "", target: Int64? = nil
  ) -> [String] {
    (1...rows).reversed().map { row in
      let cells = values.map { value -> Character in
        if value == nil, row == 1 { return "?" }
        if (value ?? 0) *| 2 >= (2 * row - 1) *| step { return "#" }
        return row *| step == target ? "." : " "
      }
      var line =
        "\(row *| step)\(unit) ".padded(to: margin, alignment: .right) + "|" + String(cells)
      while line.last == " " { line.removeLast() }
      return line
    }
  }

  /// Minutes and seconds, as in `2:05`.
  private static func clock(_ seconds: Int64) -> String {
    "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
  }

  // MARK: Sentences

  /// The plot for a screen reader: the latest replica changes, the peak and the current values.
  package var sentences: String {
    func describe(_ sample: Sample, at second: Int64, _ label: Text = .none) -> String {
      let value = sample.metric.map { "\($0)\(unit)" } ?? Text("unknown", "未知")[language]
      return label[language]
        + Text(
          "At \(second) seconds, the metric is \(value) and the replica count is \(sample.replicas).",
          "第 \(second) 秒，指标为 \(value)，期望副本数为 \(sample.replicas)。")[language]
    }
    let changes = samples.indices.filter {
      $0 == 0 || samples[$0].replicas != samples[$0 - 1].replicas
    }
    var lines = [heading] + changes.suffix(10).map { describe(samples[$0], at: samples[$0].second) }
    if let peak = samples.max(by: { ($0.metric ?? 0) < ($1.metric ?? 0) }), peak.metric != nil {
      lines.append(describe(peak, at: peak.second, Text("Peak: ", "峰值：")))
    }
    if let last = samples.last { lines.append(describe(last, at: span, Text("Now: ", "当前："))) }
    return lines.map { $0 + "\n" }.joined()
  }
}
