import Console
import CourseFormat
import Messages
import Resources
import Tree

/// `rolledOut`: all of a workload's pods are updated and ready.
struct RolledOutCheck: CheckType {
  static let keys: [String] = ["rolledOut"]

  let name: String
  let replicas: Int?

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    try entry.only(key, "replicas")
    name = try entry.required(key).objectName()
    replicas = try entry["replicas"]?.integer(in: 1...1_000_000)
  }

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    judged.console.isRolledOut(name, replicas: replicas)
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let console: Console = judged.console
    guard let record = console.record(name) else { return [console.absence(of: name)] }
    let pods: [Object<Pod>] = console.pods(of: record)
    let status: Value = record.tree["status"] ?? .null
    let ready: Int = pods.count { $0.isReady }
    let updated: Text =
      (status["updatedReplicas"] ?? status["updatedNumberScheduled"]).map {
        Text(", \($0.brief) updated", "，\($0.brief) 个已更新")
      } ?? .none
    let desired: Text =
      (replicas ?? record.tree[["spec", "replicas"]]?.int.map { max(1, Int($0)) }).map {
        Text("\($0) \($0 == 1 ? "pod" : "pods")", "\($0) 个")
      } ?? Text("all pods", "所有")
    return [
      Difference(
        .object(name),
        expected: Text(desired.english + " updated and ready", desired.chinese + " Pod 已更新并就绪"),
        found: Text(
          "\(ready) of \(pods.count) ready\(updated.english)",
          "\(ready)/\(pods.count) 个就绪\(updated.chinese)"))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    Text("The rollout of \(name) is complete.", "\(name) 已完成发布。")
  }

  func cause(in judged: JudgedState, line: String?) -> CheckCause? {
    judged.cause(about: name, failsStatus: true)
  }
}
