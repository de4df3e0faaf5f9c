import Tree

/// Helm's coalescing: merges the user's values over a chart's defaults, and passes globals to
/// subcharts.
struct Coalescing {
  private(set) var warnings: [String] = []

  /// Merges `overrides` over the defaults of a chart and its subcharts.
  /// - Parameter keepsNulls: false if a null deletes the default.
  mutating func values(
    _ overrides: Fields, for chart: Chart, keepsNulls: Bool, prefix: String = ""
  ) throws(ChartFailure) -> Fields {
    let path: String = Self.joined(prefix, chart.name)
    var result: Fields = overrides
    for (key, fallback) in keepsNulls
      ? chart.values : Self.withoutNulls(chart.values, keeping: overrides, of: chart)
    {
      switch overrides[key] {
      case nil: result[key] = fallback
      case .null?: if !keepsNulls { result[key] = nil }
      case .object(let inner)?:
        if let defaults: Fields = fallback.object {
          let keeps: Bool = keepsNulls || chart.subcharts.contains { $0.name == key }
          result[key] = .object(
            tables(inner, over: defaults, path: path + "." + key, keepsNulls: keeps))
        } else if !fallback.isNull {
          warn("warning: skipped value for \(path).\(key): Not a table.")
        }
      default: break
      }
    }
    for subchart in chart.subcharts {
      let existing: Value = result[subchart.name] ?? .emptyObject
      guard var inner: Fields = existing.object else {
        let text: String =
          existing.bool.map(String.init)
          ?? (existing.isNull ? "%!t(<nil>)" : "%!t(\(existing.goType)=\(existing.goPrinted))")
        throw .helm("type mismatch on \(subchart.name): \(text)")
      }
      copyGlobals(from: result, to: &inner, path: path)
      result[subchart.name] = .object(
        try values(inner, for: subchart, keepsNulls: keepsNulls, prefix: path))
    }
    return result
  }

  /// Merges one map over another, recursively. `path` is used only in warnings.
  mutating func tables(_ overrides: Fields, over defaults: Fields, path: String, keepsNulls: Bool)
    -> Fields
  {
    var result: Fields = overrides
    for (key, fallback) in defaults {
      let name: String = Self.joined(path, key)
      switch (overrides[key], fallback) {
      case (nil, _): result[key] = fallback
      case (_, .null): break
      case (.null?, _): if !keepsNulls { result[key] = nil }
      case (.object(let inner)?, .object(let innerDefaults)):
        result[key] = .object(
          tables(inner, over: innerDefaults, path: name, keepsNulls: keepsNulls))
      case (_, .object):
        warn("warning: cannot overwrite table with non table for \(name) (\(fallback.goPrinted))")
      case (.object?, _):
        warn(
          "warning: destination for \(name) is a table. Ignoring non-table value (\(fallback.goPrinted))"
        )
      default: break
      }
    }
    return result
  }

  private mutating func copyGlobals(from parent: Fields, to child: inout Fields, path: String) {
    guard var globals: Fields = (child["global"] ?? .emptyObject).object else {
      return warn("warning: skipping globals because destination global is not a table.")
    }
    guard let inherited: Fields = (parent["global"] ?? .emptyObject).object else {
      return warn("warning: skipping globals because source global is not a table.")
    }
    for (key, value) in inherited {
      switch (value, globals[key]) {
      case (.object(let outer), .object(let inner)?):
        globals[key] = .object(tables(outer, over: inner, path: path + "." + key, keepsNulls: true))
      case (.object, _?):
        warn("Conflict: cannot merge map onto non-map for \(goQuoted(key)). Skipping.")
      case (_, .object?): warn("key \(key) is table. Skipping")
      default: globals[key] = value
      }
    }
    child["global"] = .object(globals)
  }

  private mutating func warn(_ text: String) { warnings.append("level=INFO msg=\(text.logValue)") }

  /// The defaults without their nulls. Nulls are kept under a key that the user sets to null, and
  /// under a subchart for which the user supplies values.
  private static func withoutNulls(_ defaults: Fields, keeping overrides: Fields, of chart: Chart)
    -> Fields
  {
    var result: Fields = withoutNulls(defaults)
    for (key, value) in overrides
    where value.isNull || chart.subcharts.contains(where: { $0.name == key }) {
      result[key] = defaults[key]
    }
    return result
  }

  private static func withoutNulls(_ fields: Fields) -> Fields {
    Fields(
      fields.filter { !$0.value.isNull }.map { key, value in
        (key, value.object.map { .object(withoutNulls($0)) } ?? value)
      })
  }

  private static func joined(_ path: String, _ key: String) -> String {
    path.isEmpty ? key : path + "." + key
  }
}
