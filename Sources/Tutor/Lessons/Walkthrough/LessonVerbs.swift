import Console
import Resources

/// The words of a lesson, each with one meaning.
package enum LessonVerbs {
  package struct Verb: Sendable {
    package let names: [String]
    package let summary: Text
  }

  package static let all: [Verb] =
    own + CourseCommand.all.map { Verb(names: $0.names, summary: $0.summary) }

  /// The words that only a lesson has.
  static let own: [Verb] = [
    Verb(
      names: ["next", "n"],
      summary: Text(
        "continue the lesson (same as Enter)", "继续课程，到下一个暂停处（与回车相同）")),
    Verb(
      names: ["previous", "prev"],
      summary: Text("show the previous pause, with the cluster as it was", "回看上一个暂停处及当时的集群")),
    Verb(names: ["objective"], summary: Text("show the current step again", "再次显示这一步的内容")),
    Verb(names: ["answer"], summary: Text("answer ANSWER: submit an answer", "answer 答案：你的回答")),
    Verb(names: ["hint"], summary: Text("show a hint; a new one may cost a point", "提示；新提示可能扣一分")),
    Verb(names: ["done"], summary: Text("check the task and show what is missing", "任务完成了吗，还缺什么")),
    Verb(
      names: ["solution"], summary: Text("show the solution (asks for confirmation)", "显示解答（会先询问）")),
    Verb(names: ["skip"], summary: Text("skip this step and show the answer", "跳过；会显示答案")),
    Verb(
      names: ["free", "return"],
      summary: Text("free: experiment freely; return: restore the lesson", "free：自由操作；return：恢复原状")),
    Verb(
      names: ["visit"],
      summary: Text(
        "visit STEP: revisit an earlier step until you type return", "visit 步骤：回到前面的某一步；return 返回")),
    Verb(
      names: ["reset"], summary: Text("restart this step (asks for confirmation)", "重新开始这一步（会先询问）")),
    Verb(
      names: ["lang"], summary: Text("lang en|zh-Hans: switch the language", "lang en|zh-Hans：语言")),
  ]

  package static var words: [String] { all.flatMap(\.names) }

  /// True when the line is one of the usual ways to ask for help.
  static func asksForHelp(_ line: String) -> Bool {
    line.narrowed.lowercased() == "h" || ControlWord.find(line)?.word == .help
  }

  /// The verb that a line begins with.
  static func find(_ line: String) -> (name: String, argument: String)? {
    if let (word, argument) = ControlWord.find(line), words.contains(word.rawValue) {
      return (word.rawValue, argument)
    }
    let parts = line.split(separator: " ", maxSplits: 1).map(String.init)
    guard let first = parts.first else { return ("next", "") }
    let aliases = [
      "n": "next", "prev": "previous", "lesson": "open", "learn": "open", "术语": "glossary",
    ]
    let name = aliases[first.narrowed] ?? first.narrowed
    return words.contains(name) ? (name, parts.count > 1 ? parts[1].trimmed : "") : nil
  }
}
