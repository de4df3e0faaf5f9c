import AppSupport
import HTTPServer
import Messages
import Scoring
import Tree
import Web

/// The URLs of `kubestep web`. This runs on the server's thread.
///
/// - `GET /`: the page, which holds no progress.
/// - `POST /api/ACTION`: a JSON request for `WebTutor`.
/// - `GET /teacher/`, `POST /teacher/api/ACTION` and `GET /teacher/replay/…`: the same for
///   `TeacherDesk`, only with `--class`.
package struct WebRoutes: Sendable {
  /// `WorkDefaults` in `Web/Data/js/types/course.d.ts`.
  private static let defaults: Value = [
    "questions": .int(Int64(PracticeDefaults.questionCount)),
    "tasks": .int(Int64(PracticeDefaults.taskCount)),
    "minutesPerTask": .int(Int64(PracticeDefaults.minutesPerTask)),
    "pass": .int(Int64(PassMark.lesson.percent)),
    "examPass": .int(Int64(PracticeDefaults.examPassMark)),
  ]

  private let queue: RequestQueue
  private let page: WebPage
  private let teacherPage: WebPage?

  package init(queue: RequestQueue, _ settings: WebSettings) {
    self.queue = queue
    let language: Language = settings.language ?? CLIMessages.language
    let isLanguageChosen: Value = .bool(settings.language != nil || language != .english)
    teacherPage = settings.classFolder.map { _ in
      WebPage(
        title: "kubestep", language: language,
        bundle: .teacher,
        data: [
          "teacher": .string(settings.teacher), "isHosted": .bool(settings.isHosted),
          "isLanguageChosen": isLanguageChosen, "defaults": Self.defaults,
        ], connects: true)
    }
    page = WebPage(
      title: "kubestep", language: language,
      bundle: .tutor,
      data: [
        "defaults": Self.defaults, "uploadLimit": .int(Int64(FileStore.uploadLimit)),
        "learner": .string(settings.learner ?? ""), "isHosted": .bool(settings.isHosted),
        "isLanguageChosen": isLanguageChosen, "isTeacher": .bool(teacherPage != nil),
        "preview": settings.preview.map { .string("lesson/" + $0) } ?? .null,
      ], connects: true)
  }

  package func response(to request: ServerRequest) -> ServerResponse {
    let isTeacher: Bool = request.path.first == "teacher"
    let path: [String] = Array(request.path.dropFirst(isTeacher ? 1 : 0))
    guard let page = isTeacher ? teacherPage : page else {
      return WebError.teachersOnly.response(in: .english)
    }
    guard let body = request.body else {
      if isTeacher, path.isEmpty { return .redirect("teacher/") }
      if isTeacher, (4...5).contains(path.count), ["replay", "lesson"].contains(path[0]) {
        let keys: Value = .array(path[2...].map(Value.string))
        return enqueue(
          .teacher,
          ["action": .string(path[0] + "Page"), "language": .string(path[1]), "keys": keys])
      }
      guard path == [""] else { return .notFound }
      return .content(page.html, type: "text/html", policy: page.contentSecurityPolicy)
    }
    guard path.count == 2, path[0] == "api",
      let action = isTeacher ? .teacher : WebRequest.Action(rawValue: path[1])
    else { return .notFound }
    guard var fields = try? Value(json: body), fields.object != nil else {
      return WebError.invalid("the body must be a JSON object").response(in: .english)
    }
    fields["action"] = .string(path[1])
    return enqueue(action, fields)
  }

  private func enqueue(_ action: WebRequest.Action, _ fields: Value) -> ServerResponse {
    let queued = WebRequest(action, fields)
    guard queue.add(queued) else { return WebError.busy.response(in: queued.language) }
    return .later { queued.response }
  }
}
