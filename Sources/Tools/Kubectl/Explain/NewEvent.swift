import Resources

/// The Event schema in `events.k8s.io`, which has the core Event's fields with some renamed.
enum NewEvent {
  /// Returns the schema, or nil for any other version or kind.
  static func structure(_ version: String, of kind: String) -> Structure? {
    guard version == Catalog.newEvents.apiVersion, kind == Catalog.newEvents.kind,
      let index = Catalog.index("events")
    else { return nil }
    let core = Catalog.builtIn[index].structure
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
