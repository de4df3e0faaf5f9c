import AppSupport
import CourseFormat
import LessonContent
import Lessons
import Messages
import Scoring
import Tree
import Typography

/// The greeting when the course is opened: an introduction, or where the learner left off.
package enum Greeting {
  package static func text(
    for session: any Session, in course: Course, isFirstTime: Bool, columns: Int
  ) -> [Span] {
    guard let position = session.asLesson?.lessonPosition else { return [] }
    let lesson: Lesson = position.lesson
    let step: Int = position.stepIndex
    let stepNumber: Int? = session.hasPassed ? nil : step + 1
    let paragraphs =
      isFirstTime
      ? welcome(lesson, course.track(session.sessionSettings.track), course)
      : [Message(welcomeBack(lesson, stepNumber))]
    return paragraphs.map { $0[session.language] }.map { paragraph in
      var span = Span(
        .text, paragraph.plain.wrapped(width: min(columns, 80)).joined(separator: "\n") + "\n\n")
      span.tinted = paragraph.tinted
      return span
    }
  }

  /// The greeting when the most urgent advice from `ProgressReport.next` is not to take a lesson.
  package static func text(for advice: Value) -> Text {
    let title = advice.briefText("title")
    let reason = advice.briefText("reason")
    let end: String = advice["kind"] == "study" ? "\n\n" : "\n  \(advice.briefText("command"))\n\n"
    return Text("Welcome back. \(title). \(reason)\(end)", "欢迎回来。\(title)。\(reason)\(end)")
  }

  private static func welcome(_ lesson: Lesson, _ track: Track, _ course: Course) -> [Message] {
    let path: [CourseItem] = track.has(lesson.id) ? track.lessons : course.present
    let lessonNumber = (path.firstIndex { $0.id == lesson.id } ?? 0) + 1
    let count = path.count
    let partCount: Int = lesson.parts.count
    let parts: Text = partCount > 1 ? Text(" in \(partCount) parts", "，分 \(partCount) 个部分") : .none
    return [
      Message(
        "Learn Docker and Kubernetes on a simulated cluster: predict what will happen, then watch. Type commands as you would on a real system.",
        "在模拟集群上学习 Docker 与 Kubernetes：先猜结果，再看实际情况。命令的用法和真实环境一样。"
      ),
      Message(
        "Lesson \(lessonNumber) of \(count) takes \(lesson.minutes) minutes\(parts.english).",
        "第 \(lessonNumber) 课（共 \(count) 课）约 \(lesson.minutes) 分钟\(parts.chinese)。"
      ),
    ]
  }

  package static let recordingNotice = Message(
    "(Your progress is saved in a local transcript. Type `transcript off` to stop.)",
    "（学习过程和进度会记录在本机；`transcript off` 停止记录。）")

  /// The message on leaving a lesson: how far progress is saved, and where the recording is.
  package static func farewell(to session: any Session, _ recording: Recording, command: String)
    -> String
  {
    let line = { (text: Text) in CLIMessages.fitted(text[session.language] + "\n") }
    // `UnsavedWork` explains what was not saved.
    guard recording.isSaved else { return "" }
    guard !recording.isEmpty, let path = recording.paths.last ?? recording.stoppedPath else {
      return recording.paths.isEmpty
        ? line(Text("Nothing was recorded, so your progress was not saved.", "本次没有记录，进度未保存。")) : ""
    }
    var text = ""
    if recording.stoppedPath != nil {
      text = line(Text("Progress after transcript off was not saved.", "transcript off 之后的进度未保存。"))
    } else if !session.isFinished {
      text =
        line(Text("Progress saved. To continue, run:", "本课尚未完成，进度已保存。继续学习请运行："))
        + "  \(command)\n"
    }
    return text + transcriptLocation(path, session.language)
  }

  /// The message that gives the transcript's path. The path is not wrapped, so that it can be
  /// copied.
  package static func transcriptLocation(_ path: String, _ language: Language) -> String {
    Text("Transcript:", "记录文件：")[language] + "\n  \(path)\n"
  }

  /// - Parameter step: counted from 1; nil if the lesson is passed.
  private static func welcomeBack(_ lesson: Lesson, _ step: Int?) -> Text {
    let title = lesson.title
    let count = lesson.steps.count
    guard let step else {
      return Text(
        "Welcome back. You have completed \(title.english).", "欢迎回来。你已完成“\(title.chinese)”。")
    }
    return Text(
      "Welcome back: \(title.english), step \(step) of \(count).",
      "欢迎回来：\(title.chinese)，第 \(step) 步，共 \(count) 步。")
  }
}
