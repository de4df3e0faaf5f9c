import Tree

/// The engine and the course content that produced a transcript.
package struct Provenance: Hashable, Sendable {
  /// The kubestep version.
  package var engine: String = Engine.version
  /// The digest of kubestep's source files; empty before 0.5.0, and until a session is recorded.
  package var build: String = ""
  /// The digest of the lesson or question bank; empty for a sandbox, and before 0.5.0.
  package var content: String = ""
  /// A lesson's step IDs, in order.
  package var steps: [String] = []

  package init() {}

  /// True from 0.9.0 on. Earlier releases showed a line's `Cutoff` only on the screen.
  package var recordsCutoffs: Bool {
    !engine.split(separator: ".").compactMap { Int($0) }.lexicographicallyPrecedes([0, 9])
  }

  init(_ record: Value) {
    engine = record["engine"]?.string ?? ""
    build = record["build"]?.string ?? ""
    content = record["content"]?.string ?? ""
    steps = (record["steps"]?.array ?? []).compactMap(\.string)
  }

  package func added(to record: Value) -> Value {
    var record = record
    record["engine"] = .string(engine)
    record["build"] = .string(build)
    if !content.isEmpty { record["content"] = .string(content) }
    if !steps.isEmpty { record["steps"] = .array(steps.map(Value.string)) }
    return record
  }
}
