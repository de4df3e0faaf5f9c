import Files
import Tree

// A request on its way through the routes of an application.
extension ScriptRun {
  /// The answer of an application: what it made, or the page that its framework has for failures.
  mutating func respond(
    _ app: Int, to asked: HTTPRequest, from peer: String
  ) throws(ScriptStop) -> HTTPResponse {
    let answer = record(
      ScriptFields([
        "status": .number(200), "body": .text(""), "headers": record(ScriptFields()),
        "isDone": .flag(false),
      ]), kind: "response")
    // A framework refuses a body that is no JSON before the script sees it.
    do throws(ScriptStop) {
      request = try makeRequest(asked, peer, readsJSON: memory[app].kind != "http")
    } catch {
      guard case .raised(let problem) = error else { throw error }
      return HTTPResponse(
        400,
        language == .python
          ? Self.page(
            "400 Bad Request", "Bad Request",
            "The browser (or proxy) sent a request that this server could not understand.")
          : Self.nodePage(text(problem)), type: "text/html; charset=utf-8")
    }
    do throws(ScriptStop) {
      if language == .python { return try answerOfFunction(app, asked) }
      if try pass(memory[app].items, asked, asked.path, answer) { return response(answer) }
    } catch {
      guard case .raised(let problem) = error else { throw error }
      host.print(traceback(problem), isError: true)
      let call: FailedCall = failure(of: problem)
      host.refuse(.exception(call))
      return language == .python
        ? HTTPResponse(
          500,
          Self.page(
            "500 Internal Server Error", "Internal Server Error",
            "The server encountered an internal error and was unable to complete your request. Either the server is overloaded or there is an error in the application."
          ), type: "text/html; charset=utf-8")
        : HTTPResponse(
          500, Self.nodePage(text(problem)), type: "text/html; charset=utf-8")
    }
    refuseRoute(app, asked)
    return HTTPResponse(
      404, Self.nodePage("Cannot \(asked.method) \(asked.path)"), type: "text/html; charset=utf-8")
  }

  private mutating func refuseRoute(_ app: Int, _ asked: HTTPRequest) {
    let known: [String] = memory[app].items.compactMap { item in
      guard let method = object(item)?.fields["method"], let path = object(item)?.fields["path"]
      else { return nil }
      return ["", "use"].contains(text(method)) ? nil : text(method) + " " + text(path)
    }
    host.refuse(.route(method: asked.method, path: asked.path, known: known))
  }

  private static func nodePage(_ text: String) -> String {
    "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n<title>Error</title>\n</head>\n<body>\n<pre>\(text)</pre>\n</body>\n</html>\n"
  }

  private static func page(_ title: String, _ heading: String, _ text: String) -> String {
    "<!doctype html>\n<html lang=en>\n<title>\(title)</title>\n<h1>\(heading)</h1>\n<p>\(text)</p>\n"
  }

  /// An error as the interpreter prints it.
  func traceback(_ value: ScriptValue) -> String {
    let name = object(value)?.fields["name"].map { text($0) } ?? "Error"
    let message = object(value)?.fields["message"].map { text($0) } ?? text(value)
    let file = memory.modules.first?.name ?? ""
    return language == .python
      ? "Traceback (most recent call last):\n  File \"\(file)\", line \(line)\n\(name): \(message)"
      : "\(file):\(line)\n\n\(name): \(message)\n    at \(file):\(line)"
  }

  private mutating func makeRequest(
    _ asked: HTTPRequest, _ peer: String, readsJSON: Bool
  ) throws(ScriptStop) -> ScriptValue {
    var query = ScriptFields()
    var headers = ScriptFields()
    for (name, value) in asked.queryItems { query[name] = .text(value) }
    for line in asked.headers.lines { headers[line.name.lowercased()] = .text(line.value) }
    let body = String(decoding: asked.body, as: UTF8.self)
    var parsed = ScriptValue.nothing
    var form = ScriptFields()
    if headers["content-type"].map({ text($0).contains("json") }) ?? false {
      if readsJSON, !body.isEmpty { parsed = try parseJSON(body) }
    } else {
      for pair in body.split(separator: "&") where pair.contains("=") {
        let name = String(pair.prefix { $0 != "=" })
        form[name] = .text(
          URLPath.decoded(
            String(pair.dropFirst(name.count + 1)).replacing("+", with: " ")))
      }
    }
    let arguments = record(query)
    let fields = record(form)
    return record(
      ScriptFields([
        "method": .text(asked.method), "url": .text(asked.target),
        "originalUrl": .text(asked.target), "path": .text(asked.path), "query": arguments,
        "args": arguments, "headers": record(headers, kind: "headers"),
        "params": record(ScriptFields()),
        "body": parsed == .nothing ? fields : parsed, "json": parsed, "form": fields,
        "data": .text(body), "ip": .text(peer), "remote_addr": .text(peer),
        "hostname": headers["host"] ?? .text(""),
      ]), kind: "request")
  }

  /// The parts of a path that a pattern leaves open; nil where it does not fit.
  private func match(_ pattern: String, _ path: String, isPrefix: Bool) -> ScriptFields? {
    let wanted = pattern.split(separator: "/")
    let found = path.split(separator: "/")
    guard wanted.count == found.count || isPrefix && wanted.count <= found.count else { return nil }
    var fields = ScriptFields()
    for (part, own) in zip(wanted, found) {
      if part == "*" { continue }
      if let first = part.first, ":<{".contains(first) {
        let name = part.dropFirst().filter { $0 != ">" && $0 != "}" }.split(separator: ":").last
        let text = URLPath.decoded(String(own))
        fields[String(name ?? "")] =
          part.hasPrefix("<int:") ? Int64(text).map { .number($0) } ?? .text(text) : .text(text)
      } else if part != own {
        return nil
      }
    }
    return fields
  }

  // MARK: Node

  /// Gives a request to one handler after the other; true when one has answered.
  private mutating func pass(
    _ routes: [ScriptValue], _ asked: HTTPRequest, _ path: String, _ answer: ScriptValue
  ) throws(ScriptStop) -> Bool {
    for item in routes {
      guard let route = object(item), let own = route.fields["path"],
        let way = route.fields["method"]
      else { continue }
      let pattern = text(own)
      let method = text(way)
      let isUse = method == "use"
      let head = asked.method == "HEAD" ? "GET" : asked.method
      guard method.isEmpty || isUse || method == head,
        let fields = pattern.isEmpty
          ? ScriptFields() : match(pattern, path, isPrefix: isUse)
      else { continue }
      if case .object(let place) = request { memory[place].fields["params"] = record(fields) }
      let rest =
        isUse
        ? "/"
          + path.split(separator: "/").dropFirst(pattern.split(separator: "/").count).joined(
            separator: "/") : path
      for handler in route.items {
        if let inner = object(handler), inner.kind == "router" || inner.kind == "express" {
          if try pass(inner.items, asked, rest, answer) { return true }
          continue
        }
        if let inner = object(handler), inner.kind == "static" {
          if sendFile(inner.fields["folder"].map { text($0) } ?? "", rest, answer) { return true }
          continue
        }
        let next = record(ScriptFields(), kind: "next")
        _ = try call(handler, ScriptArguments([request, answer, .method(next, "next")]))
        if isTrue(object(answer)?.fields["isDone"] ?? .nothing) { return true }
        let isPassedOn = handler == .library("next") || object(next)?.fields["called"] != nil
        // Nobody will answer any more.
        if !isPassedOn { return true }
      }
    }
    return false
  }

  private mutating func sendFile(_ folder: String, _ path: String, _ answer: ScriptValue) -> Bool {
    guard case .object(let place) = answer else { return false }
    let root = FilePath.absolute(folder, in: host.folder)
    var whole = FilePath.absolute(root + path, in: "/")
    guard FilePath.isWithin(whole, root) else { return false }
    if host.files.entry(at: whole)?.isFolder == true { whole += "/index.html" }
    guard let file = host.files.entry(at: whole), !file.isFolder else { return false }
    memory[place].fields["body"] = .text(file.text)
    memory[place].fields["headers"] = record(
      ScriptFields(["Content-Type": .text(MediaType.of(whole) ?? "application/octet-stream")]))
    memory[place].fields["isDone"] = .flag(true)
    return true
  }

  private func response(_ value: ScriptValue) -> HTTPResponse {
    guard let answer = object(value) else { return HTTPResponse(500) }
    let status: Int =
      if case .number(let number)? = answer.fields["status"] { Int(clamping: number) } else { 200 }
    var result = HTTPResponse(
      status, body: Array((answer.fields["body"].map { text($0) } ?? "").utf8))
    let headers = answer.fields["headers"].flatMap { object($0) }?.fields ?? ScriptFields()
    for name in headers.names { result.headers.add(name, text(headers[name] ?? .nothing)) }
    return result
  }

  // MARK: Python

  /// The answer is the value that the function of a route gives back.
  private mutating func answerOfFunction(
    _ app: Int, _ asked: HTTPRequest
  ) throws(ScriptStop) -> HTTPResponse {
    let isFlask = memory[app].kind == "flask"
    var knowsPath = false
    for item in memory[app].items {
      guard let route = object(item), let handler = route.items.first,
        let fields = match(text(route.fields["path"] ?? .nothing), asked.path, isPrefix: false)
      else { continue }
      knowsPath = true
      let head = asked.method == "HEAD" ? "GET" : asked.method
      guard
        text(route.fields["method"] ?? .nothing).split(separator: " ").contains(where: {
          $0 == head
        })
      else { continue }
      var given = ScriptArguments()
      given.named = fields
      var result = try call(handler, given)
      var status: Int?
      if let pair = object(result), pair.kind == "list", isFlask, pair.items.count > 1,
        case .number(let number) = pair.items[1]
      {
        result = pair.items[0]
        status = Int(clamping: number)
      }
      var answer: HTTPResponse
      if object(result)?.kind == "response" {
        answer = response(result)
      } else if ["str", "bytes"].contains(kind(of: result)), isFlask {
        answer = HTTPResponse(200, decoded(result), type: "text/html; charset=utf-8")
      } else if result == .nothing, isFlask {
        throw error(
          "TypeError",
          "The view function did not return a valid response. The function either returned None or ended without a return statement."
        )
      } else {
        if isFlask { result = try serializable(result) }
        answer = HTTPResponse(200, json(result) + (isFlask ? "\n" : ""), type: "application/json")
      }
      answer.status = status ?? answer.status
      return answer
    }
    refuseRoute(app, asked)
    if !isFlask {
      return HTTPResponse(
        knowsPath ? 405 : 404, "{\"detail\":\"\(knowsPath ? "Method Not Allowed" : "Not Found")\"}",
        type: "application/json")
    }
    return knowsPath
      ? HTTPResponse(
        405,
        Self.page(
          "405 Method Not Allowed", "Method Not Allowed",
          "The method is not allowed for the requested URL."), type: "text/html; charset=utf-8")
      : HTTPResponse(
        404,
        Self.page(
          "404 Not Found", "Not Found",
          "The requested URL was not found on the server. If you entered the URL manually please check your spelling and try again."
        ), type: "text/html; charset=utf-8")
  }
}
