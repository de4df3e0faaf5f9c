import Resources

/// Events as `events.k8s.io` describes them: the core group's fields, some under other names.
enum NewEvent {
  /// nil for any other version or kind.
  static func structure(_ version: String, of kind: String) -> Structure? {
    guard version == Catalog.newEvents.apiVersion, kind == Catalog.newEvents.kind,
      let place = Catalog.index("events")
    else { return nil }
    let core = Catalog.builtIn[place].structure
    let fields = core.fields.map {
      FieldShape(names[$0.name] ?? $0.name, $0.shape, FieldTables.text(of: "Event." + $0.name))
    }
    return Structure(core.name, core.text, fields)
  }

  private static let names: [String: String] = [
    "count": "deprecatedCount", "firstTimestamp": "deprecatedFirstTimestamp",
    "involvedObject": "regarding", "lastTimestamp": "deprecatedLastTimestamp", "message": "note",
    "reportingComponent": "reportingController", "source": "deprecatedSource",
  ]
}
