import HTTPServer
import Messages
import Tree

/// A refused request. Its text is shown on the page, so it names no path of the server.
package struct WebError: Error {
  let status: Int32
  package let text: Text

  package init(_ status: Int32, _ english: String, _ chinese: String) {
    self.status = status
    text = Text(english, chinese)
  }

  /// Converts a usage error to a 400 response. Any other error is logged and becomes a 500.
  package init(_ error: any Error) {
    if let error = error as? WebError {
      self = error
      return
    }
    let exitError: ExitError? = error as? ExitError
    guard let text = exitError?.text, exitError?.status == 2 else {
      CLIMessages.message((exitError?.message ?? "kubestep: \(error)") + "\n")
      self.init(
        500, "The course has an error. The server's log has the details.", "课程文件有误，详情见服务器日志。")
      return
    }
    self.init(400, "Cannot start: \(text.english).", "无法开始：\(text.chinese)。")
  }

  package static let notFound = WebError(
    404, "There is no such lesson, assignment or file.", "没有这个课程、作业或文件。")
  package static let noTranscript = WebError(404, "This student has no transcript.", "该学生没有记录。")
  package static let noPage = WebError(422, "This transcript cannot be read.", "无法读取这份记录。")
  package static let busy = WebError(
    503, "Another session is still running a command.", "另一个会话中的命令仍在运行。")
  package static let examInProgress = WebError(
    403, "This is not available until you submit your exam.", "交卷之前不能使用此功能。")
  package static let teachersOnly = WebError(
    403, "Only a teacher can use this page.", "只有教师可以使用此页面。")
  package static let openElsewhere = WebError(
    409, "This session is open in a terminal. Type quit there, then try again.",
    "此会话已在终端中打开。请先在终端输入 quit，再重试。")

  /// For a request that the tutor's own page would not send.
  package static func invalid(_ reason: String) -> WebError {
    WebError(400, "Invalid request: \(reason).", "请求无效：\(reason)。")
  }

  package static func notSaved(_ reason: Text) -> WebError {
    WebError(
      507, "Not saved: \(reason.english). Your earlier work is safe.",
      "未能保存：\(reason.chinese)。之前的内容不受影响。")
  }

  package func response(in language: Language) -> ServerResponse {
    let body: Value = ["error": .string(text[language])]
    return .json(body.json(escapingHTML: true), status: status)
  }
}
