import Files
import Tree
import Wire

/// The `node` command, which runs a user's script.
struct NodeServer: HTTPHandler {
  private var script: ScriptServer

  static var isStateful: Bool { true }
  var memory: Int64 { 40 << 20 }

  init(_ host: inout ServerHost) throws(ServerHalt) {
    let words = host.arguments.dropFirst()
    let version: String = ScriptInterpreter(host, variables: host.variables).version
    if words.first == "-v" || words.first == "--version" {
      host.print("v" + version)
      throw .exit(0)
    }
    if words.count == 2, words.first == "-p" || words.first == "--print", let code = words.last {
      script = try ScriptServer(.javaScript, "[eval]", code: "console.log(\(code))", &host)
      return
    }
    for word in words.prefix(while: { $0.hasPrefix("-") })
    where !["-e", "--eval", "--watch"].contains(word) {
      host.report(ServerLimitations.option("node " + word.prefixed(upTo: "=")))
    }
    if let index = words.firstIndex(of: "-e") ?? words.firstIndex(of: "--eval") {
      let code = words.indices.contains(index + 1) ? words[index + 1] : ""
      script = try ScriptServer(.javaScript, "[eval]", code: code, &host)
      return
    }
    guard let path = words.first(where: { !$0.hasPrefix("-") }) else {
      // Without a script, node reads one from standard input, which is empty here.
      throw .exit(0)
    }
    var scriptPath = FilePath.absolute(path, in: host.folder)
    if host.files.entry(at: scriptPath)?.isFolder != false {
      scriptPath =
        [scriptPath + ".js", scriptPath + "/index.js"].first { host.files.entry(at: $0) != nil }
        ?? scriptPath
    }
    guard host.files.entry(at: scriptPath)?.isFolder == false else {
      host.print(
        "node:internal/modules/cjs/loader:1228\n  throw err;\n  ^\n\nError: Cannot find module '\(scriptPath)'\n\nNode.js v\(version)",
        isError: true)
      host.failToOpen(scriptPath)
      throw .exit(1)
    }
    script = try ScriptServer(
      .javaScript, scriptPath, isWatching: words.contains("--watch"), &host)
  }

  var alarm: ServerAlarm? { script.alarm }

  mutating func wake(_ host: inout ServerHost) throws(ServerHalt) { try script.wake(&host) }

  func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    try script.receive(signal: signal, &host)
  }

  mutating func answer(
    to request: HTTPRequest, _ call: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> HTTPResponse {
    var answer = try script.answer(to: request, call, &host)
    let isExpress = script.framework(on: call.port) == "express"
    answer.headers =
      HTTPHeaders(isExpress ? [("X-Powered-By", "Express")] : []) + answer.headers
      + HTTPHeaders([
        ("Date", HTTPDate(host.time.seconds).header), ("Connection", "keep-alive"),
        ("Keep-Alive", "timeout=5"),
      ])
    return answer
  }
}
