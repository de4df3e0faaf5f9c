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

  func holds(in judged: JudgedState, _ cache: inout OutputCache) -> Bool {
    (judged.lastExit != 0) == wantsFailure
  }

  func differences(in judged: JudgedState, _ cache: inout OutputCache) -> [Difference] {
    let expected: Text =
      wantsFailure ? Text("a nonzero exit code", "非零退出码") : Text("exit code 0", "退出码 0")
    return [
      Difference(
        .input, expected: expected,
        found: Text("exit code \(judged.lastExit)", "退出码 \(judged.lastExit)"))
    ]
  }

  func defaultGoal(in judged: JudgedState) -> Text {
    wantsFailure
      ? Text("Your last command fails.", "上一条命令执行失败。")
      : Text("Your last command succeeds.", "上一条命令执行成功。")
  }
}
