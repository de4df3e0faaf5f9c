import HTTPServer
import Lessons
import Resources
import Tree
import Web

/// The URLs of `kubestep web`. This runs on the server's thread.
///
/// - `GET /`: the page, which holds no progress.
/// - `POST /api/ACTION`: a JSON request for `WebTutor`.
struct WebRoutes: Sendable {
  private let queue: RequestQueue
  private let page: WebPage

  init(queue: RequestQueue, _ settings: WebSettings) {
    self.queue = queue
    page = WebPage(
      title: "kubestep", language: settings.language ?? CLIMessages.language,
      parts: WebAssets.viewer + ["codemirror", "prose", "tutor"], entry: "startTutor",
      data: [
        "learner": .string(settings.learner ?? ""), "isHosted": .bool(settings.isHosted),
        "commands": Controls.commandNames,
        "isLanguageChosen": .bool(settings.language != nil || CLIMessages.language != .english),
      ], connects: true)
  }

  func response(to request: ServerRequest) -> ServerResponse {
    guard let body = request.body else {
      guard request.path == [""] else { return .notFound }
      return .content(page.html, type: "text/html", policy: page.contentSecurityPolicy)
    }
    guard request.path.count == 2, request.path[0] == "api",
      let action = WebRequest.Action(rawValue: request.path[1])
    else { return .notFound }
    guard let fields = try? Value(json: body), fields.object != nil else {
      return WebError.invalid("the body must be a JSON object").response(in: .english)
    }
    let queued = WebRequest(action, fields)
    guard queue.add(queued) else { return WebError.busy.response(in: queued.language) }
    return .later { queued.response }
  }
}
