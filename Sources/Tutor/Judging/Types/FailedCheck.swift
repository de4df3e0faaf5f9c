import CourseFormat
import Messages

/// `failed`: tests the last line's exit code.
struct FailedCheck: CheckType {
  static let keys: [String] = ["failed"]

  let wantsFailure: Bool

  init(_ entry: Entry, key: String) throws(LessonProblem) {
    wantsFailure = try entry.required(key).flag()
  }

  var text: String? { "failed \(wantsFailure)" }

  func holds(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> Bool {
    (scene.lastExit != 0) == wantsFailure
  }

  func differences(in scene: Check.Scene, _ cache: inout Check.OutputCache) -> [Difference] {
    let expected: Text =
      wantsFailure ? Text("a nonzero exit code", "非零退出码") : Text("exit code 0", "退出码 0")
    return [
      Difference(
        .input, expected: expected,
        found: Text("exit code \(scene.lastExit)", "退出码 \(scene.lastExit)"))
    ]
  }

  func defaultGoal(in scene: Check.Scene) -> Text {
    wantsFailure
      ? Text("Your last command fails.", "上一条命令执行失败。")
      : Text("Your last command succeeds.", "上一条命令执行成功。")
  }
}
