import GoTemplates
import Sprig
import Tree

/// Applies the `dependencies` of Chart.yaml: aliases, tags, conditions and imported values.
extension Chart {
  /// The chart with only its enabled subcharts, under their aliases.
  func resolved(for values: Fields) throws(ChartFailure) -> Chart {
    var chart: Chart = self
    var count: Int = chartCount
    try chart.selectSubcharts(values, path: [], &count)
    try chart.importValues()
    return chart
  }

  static func satisfies(_ version: String, _ range: String) -> Bool {
    guard let version = SemanticVersion(version), let range = VersionConstraint(range) else {
      return false
    }
    return range.allows(version)
  }

  private var chartCount: Int { subcharts.reduce(1) { $0 + $1.chartCount } }

  private func matches(_ dependency: Value) -> Bool {
    dependency["name"]?.string == name
      && Self.satisfies(version, dependency["version"]?.string ?? "")
  }

  /// Applies aliases and removes disabled subcharts, recursively. `count` tracks the size of the
  /// tree.
  private mutating func selectSubcharts(_ userValues: Fields, path: [String], _ count: inout Int)
    throws(ChartFailure)
  {
    var entries: [Value] = dependencies
    guard !entries.isEmpty else { return }
    guard entries.count <= Self.maximumCount else { throw Self.tooManyCharts }
    var selected: [Chart] = subcharts.filter { !entries.contains(where: $0.matches) }
    for (index, entry) in entries.enumerated() {
      entries[index]["name"] = entry["alias"] ?? entry["name"]
      entries[index]["enabled"] = true
      guard var subchart: Chart = subcharts.first(where: { $0.matches(entry) }) else { continue }
      subchart.metadata["name"] = entries[index]["name"]
      selected.append(subchart)
    }
    // Each alias adds a copy of a subchart and of its descendants.
    count += selected.reduce(0) { $0 + $1.chartCount } - (chartCount - 1)
    guard count <= Self.maximumCount else { throw Self.tooManyCharts }
    subcharts = selected
    var coalescing = Coalescing()
    let all: Fields = try coalescing.values(userValues, for: self, keepsNulls: false)
    let disabled: [Value?] = entries.filter { !Self.isEnabled($0, .object(all), path: path) }.map {
      $0["name"]
    }
    metadata["dependencies"] = .array(entries.filter { !disabled.contains($0["name"]) })
    subcharts.removeAll { disabled.contains(.string($0.name)) }
    for index in subcharts.indices {
      try subcharts[index].selectSubcharts(all, path: path + [subcharts[index].name], &count)
    }
  }

  /// The first condition path that has a Boolean value decides. Otherwise the subchart is enabled
  /// unless all of its tags that are set are false.
  private static func isEnabled(_ dependency: Value, _ values: Value, path: [String]) -> Bool {
    for condition in (dependency["condition"]?.string ?? "").trimmed.components(",") {
      if let flag: Bool = values[path + condition.components(".")]?.bool { return flag }
    }
    let tags: [Bool] = (dependency["tags"]?.array ?? []).compactMap {
      values["tags"]?[$0.string ?? ""]?.bool
    }
    return tags.isEmpty || tags.contains(true)
  }

  private mutating func importValues() throws(ChartFailure) {
    for index in subcharts.indices { try subcharts[index].importValues() }
    guard !dependencies.isEmpty else { return }
    var coalescing = Coalescing()
    let all: Fields = try coalescing.values(Fields(), for: self, keepsNulls: true)
    var imported = Fields()
    for dependency in dependencies {
      for entry in dependency["import-values"]?.array ?? [] {
        let child: String = entry.string.map { "exports." + $0 } ?? entry["child"]?.goPrinted ?? ""
        let parent: [String] = (entry["parent"]?.goPrinted ?? ".").components(".")
        guard parent.count <= TemplateEngine.maximumValueDepth / Self.maximumDepth else {
          throw .notSimulated("import-values with a parent path of \(parent.count) levels")
        }
        guard
          var table: Fields = all[dependency["name"]?.string ?? ""]?[child.components(".")]?.object
        else { continue }
        for key in parent.reversed() where parent != ["", ""] { table = [key: .object(table)] }
        imported = coalescing.tables(imported, over: table, path: "", keepsNulls: true)
      }
    }
    values = coalescing.tables(all, over: imported, path: "", keepsNulls: true)
  }
}
