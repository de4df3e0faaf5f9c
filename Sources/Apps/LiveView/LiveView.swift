import AppSupport
import HTTPServer
import Messages
import Platform
import Terminal
import Web

/// The live view: a web page that draws the cluster of a terminal session. There is one per
/// process, and it outlives sessions, so that a browser tab follows from lesson to lesson.
@MainActor
package enum LiveView {
  static var address: ListenAddress = .loopback
  private static var server: HTTPServer?
  private static let history = FrameHistory()
  /// The frame that a page shows now.
  private(set) static weak var latest: FrameHistory.Entry?

  static var isOn: Bool { server != nil }

  /// Starts the server unless it is running, and returns the message with its URL.
  package static func start(_ language: Language) throws(Problem) -> String {
    let routes = ViewRoutes(history: history, language: language)
    let running: HTTPServer
    do {
      running =
        if let server { server } else {
          try HTTPServer(.address(address)) { routes.response(to: $0) }
        }
    } catch {
      throw Problem(text: failure(error))
    }
    server = running
    // Nothing follows the URL on its line, so that a terminal can link it.
    let line = Text("Live view: \(running.url)\n", "实时视图：\(running.url)\n")[language]
    guard !address.isLoopback else { return line }
    return line
      + Text(
        "Listening on \(address.host) without encryption. Anyone with this URL can read the session.\n",
        "正在监听 \(address.host)，连接未加密。任何拿到此地址的人都能查看本次会话。\n")[language]
  }

  package static func stop() { server = nil }

  /// Tells open pages that the process is about to exit.
  package static func finish() { server?.finish() }

  static func publish(_ frame: ViewFrame, events: Int) -> FrameHistory.Entry {
    let entry = history.append(frame, events: events, limit: isOn ? .whileServing : .whileOff)
    latest = entry
    server?.notify()
    return entry
  }

  /// Keeps the view open after the last frame, until Enter, Ctrl-C or the end of the input.
  package static func waitBeforeExit() {
    guard isOn else { return }
    if TerminalProfile.current().isInputTerminal {
      CLIMessages.message(localized("Press Enter to close the live view.\n", "按回车关闭实时视图。\n"))
    }
    Interrupts.install()
    while !FileDescriptor.standardInput.poll(milliseconds: 50) { if Interrupts.take() { return } }
    _ = try? FileDescriptor.standardInput.read(upTo: 4_096, retryOnInterrupt: false)
  }

  /// Why the server could not start.
  package struct Problem: Error { package let text: Text }

  private static func failure(_ error: SystemError) -> Text {
    let endpoint = address.host + (address.port == 0 ? "" : ":\(address.port)")
    let reason: Text = error.listeningText
    return Text(
      "cannot serve the live view on \(endpoint): \(reason.english)",
      "无法在 \(endpoint) 上启动实时视图：\(reason.chinese)")
  }
}
