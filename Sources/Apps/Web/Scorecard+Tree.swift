import Lessons
import Tree

extension Scorecard {
  /// `Scorecard` in `Data/js/types/results.d.ts`.
  var tree: Value {
    var log = SessionLog()
    for span in details { log.add(span) }
    var tree: Value = [
      "id": .string(id), "title": title.tree, "note": .sanitized(note),
      "score": .int(Int64(score)), "maximum": .int(Int64(maximum)),
      "details": log.turns(after: 0).array?.first?["blocks"] ?? [],
      "domains": .array(domains.map(\.tree)), "rows": .array(rows.map(\.tree)),
    ]
    tree["lesson"] = lesson.map(Value.string)
    tree["step"] = step.map(Value.string)
    if !links.isEmpty { tree["links"] = .array(links.map(\.tree)) }
    tree["passMark"] = passMark.map { .int(Int64($0)) }
    tree["hasPassed"] = hasPassed.map(Value.bool)
    return tree
  }
}
