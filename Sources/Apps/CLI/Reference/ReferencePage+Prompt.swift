import AppSupport
import Console
import Lessons
import PracticeSessions

extension ReferencePage {
  /// Adds the tables that `help` prints at each kind of prompt.
  mutating func addPromptCommands() {
    heading(2, localized("Commands at the prompt", "提示符下的命令"))
    paragraph(
      localized(
        "The prompt accepts these tutor commands in addition to simulated programs such as `kubectl` and `docker`.",
        "除了 `kubectl`、`docker` 等模拟程序，提示符下还可以使用以下教学命令。"))
    heading(3, localized("Console", "控制台"))
    paragraph(
      localized(
        "Available in the sandbox, lessons and quizzes. Exams allow only `ssh` and `help`.",
        "可在沙箱、课程和测验中使用。考试中只能使用 `ssh` 和 `help`。"))
    table(localized("Command", "命令"), Verbs.all.map(Self.row))
    addVerbs(localized("Lesson", "课程"), Walkthrough.table.commands)
    addVerbs(localized("Quiz", "测验"), Quiz.table.commands)
    addVerbs(localized("Exam", "考试"), Exam.table.commands)
    addVerbs(localized("Interview", "面试"), Interview.table.commands)
  }

  private static func row(_ verb: any ConsoleVerb) -> (term: String, description: String) {
    let lines = verb.usage[CLIMessages.language].split(separator: "\n")
    let forms = lines.prefix(1).flatMap { $0.split(separator: " | ") }.map { String($0) }
    return (code(forms + verb.names.dropFirst()), lines.dropFirst().joined(separator: " "))
  }

  private mutating func addVerbs(_ title: String, _ verbs: [TutorCommand]) {
    heading(3, title)
    table(
      localized("Command", "命令"),
      verbs.map { (Self.code($0.names), $0.summary[CLIMessages.language]) })
  }
}
