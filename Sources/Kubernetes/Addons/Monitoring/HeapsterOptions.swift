import Messages
import Servers
import Simulation
import Tree

/// Heapster's command line (metrics/options/options.go and docs/source-configuration.md).
package struct HeapsterOptions: Sendable {
  private(set) var resolution: Milliseconds = .seconds(60)
  /// True if `--sink=log` is set.
  private(set) var logs: Bool = false
  package private(set) var limitations: [Limitation] = []
  private var source: String = ""

  package init(_ arguments: [String]) {
    let table = MonitoringLimitations.heapster
    var notes: [Limitation?] = []
    var remaining = arguments.dropFirst()
    while let argument = remaining.popFirst() {
      let parts = argument.split(separator: "=", maxSplits: 1).map(String.init)
      let name = (parts.first ?? "").replacing("metric-resolution", with: "metric_resolution")
      let hasSeparateValue = parts.count == 1 && remaining.first?.hasPrefix("-") == false
      let value = (hasSeparateValue ? remaining.popFirst() : parts.dropFirst().first) ?? ""
      let period = (try? GoDuration(parsing: value))?.nanoseconds ?? 0
      switch name {
      case "--source": source = value
      case "--sink" where value == "log": logs = true
      case "--sink": notes.append(table[name, shownAs: name + "=" + value])
      // Heapster refuses periods below five seconds.
      case "--metric_resolution" where period >= 5_000_000_000:
        resolution = Milliseconds(period / 1_000_000)
      default: notes.append(table["other flags", shownAs: argument])
      }
    }
    if !logs, notes.isEmpty { notes.append(table["model API"]) }
    limitations = notes.compactMap { $0 }
  }

  /// False for the older source, whose endpoint kubelets no longer have.
  var usesSummaryAPI: Bool { source.hasPrefix("kubernetes.summary_api") }
  var usesTLS: Bool { parameter("kubeletHttps") == "true" }
  var trustsAnyKubelet: Bool { parameter("insecure") == "true" }
  var port: String { parameter("kubeletPort") ?? "10255" }

  private func parameter(_ name: String) -> String? {
    HTTPRequest("GET", source).queryItems.first { $0.name == name }?.value
  }
}
