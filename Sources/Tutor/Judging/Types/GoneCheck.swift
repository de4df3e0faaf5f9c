import Console
import CourseFormat
import Messages
import Resources

/// `gone`: every object that was selected when the task began has been deleted.
struct GoneCheck: CheckType {
  static let keys: [String] = ["gone"]

  let selection: ObjectSelection

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    try entry.only(key, "namespace", "selector")
    selection = try ObjectSelection(kind: entry.required(key).string(), entry)
  }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    let console: Console = judged.console
    guard let before = judged.beginning.console.records(selection) else { return false }
    let all = ObjectSelection(kind: selection.kind, namespace: selection.namespace, selector: "")
    let remaining = Set((console.records(all) ?? []).map { $0.uid })
    return !before.isEmpty && !before.contains { remaining.contains($0.uid) }
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let console: Console = judged.console
    let before: [any Record] = judged.beginning.console.records(selection) ?? []
    let remaining: Set<String> = Set(console.records(ofKind: selection.kind).map { $0.uid })
    let names: String = before.filter { remaining.contains($0.uid) }.map { $0.name }.joined(
      separator: ", ")
    var found: Text = names.isEmpty ? Text("none left", "已全部删除") : Text(names, "还有 " + names)
    if before.isEmpty { found = Text("none at the start", "一开始就不存在") }
    return [
      Difference(
        .objects(selection), expected: Text("the original ones to be deleted", "原有对象已删除"),
        found: found)
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    Text("The original \(selection.kind) are deleted.", "原有的 \(selection.kind) 已删除。")
  }
}
