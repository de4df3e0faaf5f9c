import Cluster
import Console
import CourseFormat
import Messages
import Resources
import Snapshots
import Tree

/// `happened`: the listed writes to the API server's store were made in order since the task began.
struct HappenedCheck: CheckType {
  static let keys: [String] = ["happened"]

  /// A write to the API server's store.
  struct Write: Sendable {
    enum Verb: String, CaseIterable { case created, changed, deleted }

    let verb: Verb
    let selection: ObjectSelection
    let name: String?
    let pattern: ValuePattern?
  }

  let writes: [Write]

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    try entry.only(key)
    let list: Entry = try entry.required(key)
    writes = try list.list().mapping(Write.init)
    guard !writes.isEmpty else { throw list.problem("expected at least one item") }
  }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    completedCount(in: judged) == writes.count
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let count: Int = completedCount(in: judged)
    guard let write = writes.dropFirst(count).first else {
      return [
        Difference(
          expected: Text("these writes in order", "按顺序完成这些变更"),
          found: Text("all of them", "已全部完成"))
      ]
    }
    let earlier: Text? = writes.prefix(count).last?.text
    return [
      Difference(
        expected: write.text,
        found: earlier.map {
          Text("no such write after " + $0.english, "在“\($0.chinese)”之后没有这项变更")
        } ?? Text("no such write", "没有这项变更"))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    Text("The changes were made in the required order.", "已按要求的顺序完成各项变更。")
  }

  /// The length of the longest prefix of `writes` that has happened in order.
  private func completedCount(in judged: JudgedState) -> Int {
    let console = judged.console
    let start = judged.beginning.console.world.api.store.revision
    var changes = console.world.api.store.history.drop { $0.revision <= start }
    for (number, write) in writes.enumerated() {
      let kind = console.snapshot.kind(write.selection.kind)
      let index = changes.firstIndex {
        $0.kind == kind && write.describes(old: $0.old, new: $0.new, console)
      }
      guard let index else { return number }
      changes = changes[index...].dropFirst()
    }
    return writes.count
  }
}

extension HappenedCheck.Write {
  fileprivate init(_ entry: Entry) throws(LessonProblem) {
    try entry.only("created", "changed", "deleted", "namespace", "selector", "matches")
    let verbs = Verb.allCases.filter { entry[$0.rawValue] != nil }
    guard let verb = verbs.first, verbs.count == 1 else {
      throw entry.problem("expected one of created, changed, deleted")
    }
    let operand = try entry.required(verb.rawValue)
    let scoped = try operand.string().split(separator: ":", maxSplits: 1)
    let parts = (scoped.last ?? "").split(separator: "/", maxSplits: 1).map(String.init)
    guard let kind = parts.first else { throw operand.problem("expected KIND or KIND/NAME") }
    self.init(
      verb: verb,
      selection: try ObjectSelection(
        kind: kind, entry, namespace: scoped.count == 2 ? String(scoped[0]) : "default"),
      name: parts.dropFirst().first, pattern: try entry["matches"].mapping(ValuePattern.init))
    entry.validatePaths(of: .object(kind), isResolved: true)
  }

  /// True if a change in the store matches this write. For `changed` with a pattern, the object
  /// must match after the change and not before it.
  fileprivate func describes(old: (any Record)?, new: (any Record)?, _ console: Console) -> Bool {
    func matches(_ record: (any Record)?) -> Bool {
      guard let record, name == nil || name == record.name,
        ["*", record.namespace].contains(selection.namespace) || record.namespace.isEmpty,
        (try? Selector(parsing: selection.selector))?.matches(record.metadata.labels) == true
      else { return false }
      return pattern?.matches(console.resolved(record)) ?? true
    }
    switch verb {
    case .created: return old == nil && matches(new)
    case .changed: return old != nil && matches(new) && (pattern == nil || !matches(old))
    // A graceful deletion counts from when it is requested.
    case .deleted:
      return old?.isBeingDeleted == false && new?.isBeingDeleted != false && matches(old)
    }
  }

  fileprivate var text: Text {
    let target: String =
      selection.kind + (name.map { "/" + $0 } ?? "")
      + (selection.selector.isEmpty ? "" : " -l " + selection.selector)
    let state: Text = pattern.map { Text(" (\($0.text.english))", "（\($0.text.chinese)）") } ?? .none
    let action: String =
      switch verb {
      case .created: "创建"
      case .changed: "修改"
      case .deleted: "删除"
      }
    return Text("\(target) \(verb.rawValue)\(state.english)", "\(action) \(target)\(state.chinese)")
  }
}
