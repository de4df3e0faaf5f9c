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

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    let console: Console = scene.console
    guard let before = scene.beginning.console.records(selection) else { return false }
    let all = ObjectSelection(kind: selection.kind, namespace: selection.namespace, selector: "")
    let remaining = Set((console.records(all) ?? []).map { $0.uid })
    return !before.isEmpty && !before.contains { remaining.contains($0.uid) }
  }

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let console: Console = scene.console
    let before: [any Record] = scene.beginning.console.records(selection) ?? []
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

  func defaultGoal(in scene: Check.Scene) -> Text {
    Text("The original \(selection.kind) are deleted.", "原有的 \(selection.kind) 已删除。")
  }
}
