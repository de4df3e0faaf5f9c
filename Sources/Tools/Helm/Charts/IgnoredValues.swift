import Charts
import Messages
import Sprig
import Tree

/// Finds the values that a reduced chart ignores, which are those that its values.yaml does not
/// list. A reduced chart is a built-in stand-in for a larger public chart.
enum IgnoredValues {
  /// Maps that have default keys but also accept any other key.
  private static let freeForm: [String] = [
    "livenessProbe", "nodeSelector", "readinessProbe", "resources",
  ]

  /// Returns a note for each reduced chart, among `chart` and its subcharts, that ignores some of
  /// the computed values.
  static func limitations(of values: Fields, for chart: Chart, at prefix: String = "")
    -> [Limitation]
  {
    guard let (folder, notes) = origin(of: chart) else {
      return chart.subcharts.flatMap { subchart -> [Limitation] in
        let aliases: [String] = chart.dependencies.filter { $0["name"]?.string == subchart.name }
          .compactMap { $0["alias"]?.string }
        return ([subchart.name] + aliases).flatMap { key in
          limitations(of: values[key]?.object ?? Fields(), for: subchart, at: prefix + key + ".")
        }
      }
    }
    var chartValues: Fields = values
    // A parent chart passes all its globals, and usually has a condition named `enabled`.
    for key in ["global", "enabled"] where !prefix.isEmpty { chartValues[key] = nil }
    let known: Fields =
      (try? ChartValues.parse(EmbeddedFiles.text(folder + "/values.yaml") ?? "")) ?? Fields()
    let found: [String] = paths(in: chartValues, missingFrom: known, at: prefix).sortedByBytes()
    let shown: [String] = found.count > 12 ? found.prefix(12) + ["… (+\(found.count - 12))"] : found
    guard !found.isEmpty, let note = notes["other values", shownAs: shown.joined(separator: ", ")]
    else { return [] }
    return [note]
  }

  /// A reduced chart's folder in `Data`, and its notes; nil for any other chart.
  private static func origin(of chart: Chart) -> (folder: String, notes: LimitationTable)? {
    if let standIn = BitnamiChart.described(by: chart.metadata) {
      return ("bitnami/" + standIn.folder, BitnamiChart.limitations)
    }
    guard chart.metadata["annotations"]?[IngressNginxChart.marker] != nil else { return nil }
    return ("charts/" + IngressNginxChart.name, IngressNginxChart.values)
  }

  private static func paths(in values: Fields, missingFrom known: Fields, at prefix: String)
    -> [String]
  {
    var found: [String] = []
    for (key, value) in values where ![.null, "", []].contains(value) {
      let inner: Fields = known[key]?.object ?? Fields()
      if known[key] != nil, inner.isEmpty || freeForm.contains(key) { continue }
      found +=
        value.object.map { paths(in: $0, missingFrom: inner, at: prefix + key + ".") } ?? [
          prefix + key
        ]
    }
    return found
  }
}
