import Files

// Static content: `try_files`, index pages, listings, files.
extension NginxExchange {
  /// Maps a request path to a file path through `root` or `alias`.
  func filePath(of path: String) -> String {
    guard let alias = settings.first("alias") else {
      return NginxParser.path(text(settings.first("root") ?? "html"), from: "/etc/nginx") + path
    }
    if case .expression? = location?.kind { return text(alias) }
    return text(alias) + path.dropFirst(location?.name.count ?? 0)
  }

  mutating func tryFiles(_ files: ProgramFiles) -> Verdict? {
    guard let words = settings["try_files"].first?.arguments, let last = words.last else {
      return nil
    }
    for word in words.dropLast() {
      let candidate = text(word)
      // Only a trailing slash in the directive asks for a folder, not one that comes from a
      // variable.
      let wantsFolder = word.hasSuffix("/")
      var uri = candidate
      if settings.first("alias") != nil, let name = location?.name, !candidate.hasPrefix(name) {
        uri = name + candidate
      }
      let file = filePath(of: uri.hasPrefix("/") ? uri : "/" + uri)
      let entry = files.entry(at: wantsFolder ? String(file.dropLast()) : file)
      guard let entry, entry.isFolder == wantsFolder else { continue }
      // The directive's slash is dropped, so the request's own path decides between a redirect and
      // an index page.
      path = wantsFolder ? String(uri.dropLast()) : uri
      return nil
    }
    if let status = last.after("=").flatMap({ Int($0) }) {
      refuse(.missingFile(path: filePath(of: path)))
      return .status(status)
    }
    rewriter = settings["try_files"].first
    let fallback = text(last)
    if fallback.hasPrefix("@") { return .named(fallback) }
    let parts = fallback.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
    return .redirect(path: String(parts[0]), query: parts.count > 1 ? String(parts[1]) : "")
  }

  /// The content phase: proxies the request, or serves a script, a status page or a file.
  mutating func content(_ files: ProgramFiles) -> Verdict {
    if let pass = settings["proxy_pass"].first?.arguments.first {
      proxyPass = settings["proxy_pass"].first
      return forward(to: pass)
    }
    if let script = settings["js_content"].first?.arguments.first { return run(script, files) }
    for other in ["fastcgi_pass", "uwsgi_pass", "grpc_pass", "scgi_pass", "memcached_pass"] {
      guard let address = settings[other].first?.arguments.first else { continue }
      logError(
        "error",
        "connect() failed (111: Connection refused) while connecting to upstream, upstream: \"\(other.prefixed(upTo: "_"))://\(text(address))\""
      )
      return .status(502)
    }
    if !settings["stub_status"].isEmpty {
      var answer = HTTPResponse(
        200,
        body: Array(
          "Active connections: 1 \nserver accepts handled requests\n \(connection.number) \(connection.number) \(connection.requests) \nReading: 0 Writing: 1 Waiting: 0 \n"
            .utf8))
      answer.headers.add("Content-Type", "text/plain")
      return .respond(answer)
    }
    guard ["GET", "HEAD", "POST"].contains(method) else { return refuseMethod() }
    return path.hasSuffix("/") ? folder(files) : file(files)
  }

  private mutating func folder(_ files: ProgramFiles) -> Verdict {
    let folder = filePath(of: path)
    let bare = folder.hasSuffix("/") && folder != "/" ? String(folder.dropLast()) : folder
    let names = settings["index"].flatMap(\.arguments)
    for name in names.isEmpty ? ["index.html"] : names {
      let name = text(name)
      if name.hasPrefix("/") { return .redirect(path: name, query: query) }
      if let entry = files.entry(at: folder + name) {
        if entry.isFolder { continue }
        return .redirect(path: path + name, query: query)
      }
      if files.isDenied(folder + name) {
        return deny("\"\(folder + name)\" is forbidden", folder + name, files)
      }
      guard let parent = files.entry(at: bare), parent.isFolder else {
        logError("error", "\"\(folder + name)\" is not found (2: No such file or directory)")
        refuse(.missingFile(path: folder + name))
        return .status(404)
      }
    }
    guard let entry = files.entry(at: bare), entry.isFolder else { return .status(404) }
    if settings.isOn("autoindex") {
      guard entry.isReadable else { return .status(403) }
      return .respond(listing(of: bare, files))
    }
    refuse(.missingFile(path: folder, index: names.first ?? "index.html"))
    logError("error", "directory index of \"\(folder)\" is forbidden")
    return .status(403)
  }

  private mutating func file(_ files: ProgramFiles) -> Verdict {
    let fullPath = filePath(of: path)
    guard let entry = files.entry(at: fullPath) else {
      if files.isDenied(fullPath) { return deny("open() \"\(fullPath)\" failed", fullPath, files) }
      refuse(.missingFile(path: fullPath))
      if settings.isOn("log_not_found", byDefault: true) {
        logError("error", "open() \"\(fullPath)\" failed (2: No such file or directory)")
      }
      return .status(404)
    }
    if entry.isFolder {
      redirection = URLPath.encoded(path) + "/" + (query.isEmpty ? "" : "?" + query)
      return .status(301)
    }
    guard entry.isReadable else { return deny("open() \"\(fullPath)\" failed", fullPath, files) }
    if method == "POST" { return refuseMethod() }
    var answer = HTTPResponse(200, body: entry.bytes)
    answer.headers.add("Content-Type", contentType(of: path))
    answer.headers.add("Last-Modified", HTTPDate(entry.modified).header)
    if settings.isOn("etag", byDefault: true) {
      answer.headers.add(
        "ETag",
        "\"\(String(entry.modified, radix: 16))-\(String(entry.bytes.count, radix: 16))\"")
    }
    answer.headers.add("Accept-Ranges", "bytes")
    return .respond(answer)
  }

  private mutating func refuseMethod() -> Verdict {
    refuse(.method(method))
    return .status(405)
  }

  private mutating func deny(_ attempt: String, _ file: String, _ files: ProgramFiles) -> Verdict {
    refuse(.unreadableFile(path: file, user: files.user.user))
    let text = attempt + " (13: Permission denied)"
    logError("error", text)
    return .status(403)
  }

  /// The MIME type for a path's extension.
  func contentType(of path: String) -> String {
    let name = path.split(separator: "/").last ?? ""
    let fileExtension =
      name.contains(".") ? name.split(separator: ".").last.map { $0.lowercased() } : nil
    if let fileExtension {
      let types = settings["types"].flatMap(\.block)
      if types.isEmpty {
        let defaultTypes = ["html": "text/html", "gif": "image/gif", "jpg": "image/jpeg"]
        if settings["types"].isEmpty, let type = defaultTypes[fileExtension] { return type }
      }
      if let type = types.last(where: { $0.arguments.contains(fileExtension) }) { return type.name }
    }
    return settings.first("default_type") ?? "text/plain"
  }

  /// The directory listing for `autoindex on`.
  private func listing(of folder: String, _ files: ProgramFiles) -> HTTPResponse {
    let all = files.list(folder).filter { !$0.hasPrefix(".") }
      .compactMap { name in files.entry(at: folder + "/" + name).map { (name, $0) } }
    let entries = all.filter(\.1.isFolder) + all.filter { !$0.1.isFolder }
    var text = "<html>\r\n<head><title>Index of \(path.htmlEscaped)</title></head>\r\n<body>\r\n"
    text += "<h1>Index of \(path.htmlEscaped)</h1><hr><pre><a href=\"../\">../</a>\r\n"
    for (name, entry) in entries {
      let slash = entry.isFolder ? "/" : ""
      let length = name.utf8.count
      let shown = length > 50 ? String(name.prefix(47)) : name
      text += "<a href=\"\(URLPath.encoded(name))\(slash)\">\(shown.htmlEscaped)"
      // nginx fits the name and its slash in a column of 50 bytes.
      if length > 50 { text += "..&gt;" }
      if length < 50 { text += slash }
      text += "</a>"
      text += String(repeating: " ", count: max(0, 50 - length - (length < 50 ? slash.count : 0)))
      let size = entry.isFolder ? "-" : "\(entry.node.size)"
      text += " \(HTTPDate(entry.modified).listing) "
      text += String(repeating: " ", count: max(0, 19 - size.count)) + size + "\r\n"
    }
    text += "</pre><hr></body>\r\n</html>\r\n"
    var answer = HTTPResponse(200, body: text.bytes)
    answer.headers.add("Content-Type", "text/html")
    answer.headers.add("Transfer-Encoding", "chunked")
    return answer
  }
}
