/// The published releases of add-ons, oldest first. Served manifests, image tags and chart versions
/// derive from them.
package enum AddOnReleases {
  package static let calico: [String] = expanded(
    "v3.25.0..2 v3.26.0..5 v3.27.0..5 v3.28.0..5 v3.29.0..7 v3.30.0..7 v3.31.0..7")
  package static let gatewayFabric: [String] = expanded("2.0.0..2 2.1.0..4 2.2.0..2 2.3.0 2.4.0..2")
  package static let metricsServer: [String] = expanded("v0.5.0..2 v0.6.0..4 v0.7.0..2 v0.8.0..1")

  /// The controller's image tags, each with the stable chart versions that install it.
  package static let ingressNginx: [(tag: String, charts: [String])] = {
    let early: KeyValuePairs<String, String> = [
      "v1.0.0": "4.0.1", "v1.0.1": "4.0.2", "v1.0.2": "4.0.3", "v1.0.3": "4.0.4..5",
      "v1.0.4": "4.0.6", "v1.0.5": "4.0.7..9", "v1.1.0": "4.0.10..13", "v1.1.1": "4.0.15..17",
      "v1.1.2": "4.0.18", "v1.1.3": "4.0.19", "v1.2.0": "4.1.0..2", "v1.2.1": "4.1.3..4",
      "v1.3.0": "4.2.0..3", "v1.3.1": "4.2.4..5", "v1.4.0": "4.3.0", "v1.5.1": "4.4.0 4.4.2",
      "v1.6.3": "4.5.0", "v1.6.4": "4.5.2", "v1.7.0": "4.6.0", "v1.7.1": "4.6.1", "v1.8.0": "4.7.0",
      "v1.8.1": "4.7.1", "v1.8.2": "4.7.2", "v1.8.4": "4.7.3", "v1.8.5": "4.7.5", "v1.9.0": "4.8.0",
      "v1.9.1": "4.8.1", "v1.9.3": "4.8.2", "v1.9.4": "4.8.3", "v1.9.5": "4.9.0", "v1.9.6": "4.9.1",
    ]
    // From 1.10 on, the chart has the controller's minor and patch numbers.
    let aligned: [String] = expanded("10.0..6 11.0..8 12.0-beta.0 12.0..8 13.0..9 14.0..5 15.0..1")
    var all: [(tag: String, charts: [String])] = early.map { ($0.key, expanded($0.value)) }
    for number in aligned {
      all.append(("v1." + number, number.contains("-") ? [] : ["4." + number]))
    }
    return all
  }()

  /// Expands ranges of patch releases: `1.2.0..2` is 1.2.0, 1.2.1 and 1.2.2.
  private static func expanded(_ list: String) -> [String] {
    list.split(separator: " ").flatMap { item -> [String] in
      let parts: [Substring] = item.split(separator: ".", omittingEmptySubsequences: false)
      let range: [Int] = parts.suffix(3).compactMap { Int($0) }
      guard parts.contains(""), range.count == 2 else { return [String(item)] }
      let series: String = parts.dropLast(3).joined(separator: ".")
      return (range[0]...range[1]).map { "\(series).\($0)" }
    }
  }
}
