import AppSupport
import ArgumentParser
import DiskReading
import HTTPServer
import LiveView
import Messages
import Platform
import Server
import Terminal
import Tree

/// The options that `web` and `preview` share.
struct WebServerOptions: ParsableArguments {
  @Option(
    help: .localized(
      "IP address to listen on, such as 0.0.0.0:8080 in a container (default: 127.0.0.1 and a free port).",
      "监听的 IP 地址，例如在容器中使用 0.0.0.0:8080（默认为 127.0.0.1 和任一空闲端口）。", valueName: "host[:port]"))
  var address: String?
  @Option(
    help: .localized(
      "Listen on this Unix socket, for a reverse proxy.", "监听此 Unix 套接字，供反向代理使用。", valueName: "path"
    ))
  var socket: String?
  @Flag(help: .localized("Do not open a browser.", "不打开浏览器。")) var noOpen: Bool = false
  @Option(help: .learner) var learner: String?
  @Option(help: .language) var lang: String?
  @OptionGroup var reading: AllowReadOptions
  @OptionGroup var encoding: EncodingOption
}

/// `kubestep web`: the tutor in a browser.
struct WebCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "web", abstract: localized("Open the tutor in your browser.", "在浏览器中打开教程。"),
    discussion: localized(
      "Prints a private URL on standard error and serves it until you press Ctrl-C. Progress is shared with the terminal, so you can continue a lesson in either.",
      "在标准错误输出中显示一个私有地址，并持续提供服务，按 Ctrl-C 结束。进度与终端共用，同一课可以在任意一边继续。"))

  @Argument(
    help: .localized(
      "A course's folder or zip; same as --lessons.", "课程的目录或 zip 文件，作用与 --lessons 相同。"))
  var course: String?
  @OptionGroup var options: WebServerOptions
  @Option(
    help: .localized("Folder of assignment files to offer.", "作业文件所在的目录。", valueName: "dir"))
  var assignments: String?
  @Option(
    name: .customLong("class"),
    help: .localized(
      "Also serve the teacher's page for this class folder, which has assignments/ and data/.",
      "同时提供此班级目录的教师页面，目录中应有 assignments/ 和 data/。", valueName: "dir"))
  var classFolder: String?
  @Flag(
    help: .localized(
      "Serve one student of a class behind JupyterHub: take the ID from JUPYTERHUB_USER, read no local files, and apply resource limits.",
      "在 JupyterHub 之后为班级中的一名学生提供服务：从 JUPYTERHUB_USER 获取学号，不读取本机文件，并限制资源用量。"))
  var hosted: Bool = false
  @Option(help: .lessons) var lessons: String?

  private var socket: String? { options.socket }
  private var address: String? { options.address }

  mutating func run() throws {
    lessons = course ?? lessons
    let command: WebCommand = self
    try MainActor.assumeIsolated { try command.start() }
  }

  /// - Parameter lesson: `ID@STEP` for `kubestep preview`.
  @MainActor func start(previewing lesson: String? = nil) throws {
    let (endpoint, isLoopback): (HTTPServer.Endpoint, Bool) = try endpoint()
    let readsDisk: Bool = isLoopback && !hosted
    guard readsDisk || options.reading.paths.isEmpty else {
      throw ExitError(
        Text(
          "--allow-read needs a loopback address, and cannot be combined with --hosted",
          "--allow-read 只能用于回环地址，且不能与 --hosted 同时使用"))
    }
    try options.reading.apply()
    let learner: String? = try learnerID()
    if let assignments {
      _ = try Disk.at(assignments) { try FileSystem.names(in: assignments) }
      guard learner != nil else {
        throw ExitError(Text("--assignments needs --learner", "--assignments 需要与 --learner 一起使用"))
      }
    }
    let folder: String? = try classFolder.map { path in
      _ = try Disk.at(path + "/assignments") { try FileSystem.names(in: path + "/assignments") }
      Disk.makeFolder(path + "/data")
      return try Disk.at(path) { try FileSystem.realPath(path) }
    }
    let offered: String? = folder.map { $0 + "/assignments" }
    let settings = WebSettings(
      learner: learner, lessons: lessons, assignments: assignments ?? offered, isHosted: hosted,
      readsDisk: readsDisk,
      language: try options.lang.map { try Languages.chosen($0, lessons: lessons) },
      classFolder: folder, preview: lesson)
    let tutor = try WebTutor(settings)
    let routes = WebRoutes(queue: tutor.queue, settings)
    let server: HTTPServer
    do {
      server = try HTTPServer(
        endpoint, acceptsPosts: true, forbidding: folder == nil ? "teacher" : nil
      ) { routes.response(to: $0) }
    } catch {
      throw ExitError(path: socket ?? address, socket == nil ? error.listeningText : error.text)
    }
    CurrentProcess.exitOnSignals()
    if hosted { HostedLimits.limitMemory() }
    // Nothing follows the URL on its line, so that a terminal can link it.
    Output.message(localized("kubestep is at \(server.url)\n", "kubestep 的地址：\(server.url)\n"))
    let page: String = folder == nil ? "" : "teacher/"
    let start: String = server.url + page
    if folder != nil {
      Output.message(localized("The teacher's page is at \(start)\n", "教师页面的地址：\(start)\n"))
    }
    if !isLoopback, socket == nil {
      CLIMessages.message(
        localized(
          "The connection is not encrypted. Anyone with this URL can work as you.\n",
          "连接未加密。任何拿到此地址的人都能以你的身份操作。\n"))
    }
    if !hosted { CLIMessages.message(localized("Press Ctrl-C to stop.\n", "按 Ctrl-C 结束。\n")) }
    if !options.noOpen, !hosted, socket == nil { BrowserLauncher.open(server.oneTimeURL + page) }
    tutor.serve(notifying: server)
  }

  private func endpoint() throws -> (HTTPServer.Endpoint, isLoopback: Bool) {
    if let socket {
      guard address == nil else {
        throw ExitError(
          Text("--address cannot be combined with --socket", "--address 不能与 --socket 同时使用"))
      }
      return (.socket(path: socket, isAuthenticated: hosted), false)
    }
    let parsed: ListenAddress =
      try address.map { try ListenAddress($0, option: "--address") } ?? .loopback
    return (.address(parsed), parsed.isLoopback)
  }

  private func learnerID() throws -> String? {
    var id: String? = options.learner?.trimmed
    if hosted {
      id = CurrentProcess.environment["JUPYTERHUB_USER"]
      guard id != nil, options.learner == nil else {
        throw ExitError(
          Text(
            "--hosted takes the learner's ID from JUPYTERHUB_USER, which JupyterHub sets, and not from --learner",
            "--hosted 从 JupyterHub 设置的 JUPYTERHUB_USER 获取学号，不能使用 --learner"))
      }
    }
    guard (1...80).contains(id?.utf8.count ?? 1) else {
      throw ExitError(Text("a learner's ID must have 1 to 80 bytes", "学号应为 1 到 80 字节"))
    }
    return id
  }
}
