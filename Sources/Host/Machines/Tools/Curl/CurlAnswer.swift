import Simulation
import TLS
import Tree
import Wire

/// An HTTP response, as curl and wget receive it.
struct CurlAnswer {
  /// As received, for `-i` and `-v`.
  let head: HTTPHead
  let body: [UInt8]
  /// The number of bytes of the body that were printed as they arrived; nil if nothing was, not
  /// even the head.
  var streamed: Int?

  var status: Int { head.status?.code ?? 0 }
  /// The target of a redirect.
  var location: String? { head.headers["Location"] }

  /// Exits if the URL is not simulated, so that the client saves nothing. The server has already
  /// reported the limitation.
  func requireSimulated(by tool: String, _ host: inout HostSystem) throws(Interruption) {
    guard status == 501, let url = head.headers[OutsideHosts.unsimulatedHeader] else {
      return
    }
    throw host.fail("\(tool): unable to fetch \(url)")
  }

  /// Parses an HTTP/1 response; nil while it is incomplete.
  ///
  /// - Parameter isToHead: true if the request was HEAD.
  /// - Parameter isOver: true if the server has closed the connection.
  init?(_ bytes: [UInt8], isToHead: Bool, isOver: Bool) {
    head = HTTPHead(bytes)
    guard head.length != nil, head.status != nil else { return nil }
    let response: HTTPResponse? = HTTPResponse(bytes, isClosed: isOver, isHead: isToHead)
    guard response != nil || isOver else { return nil }
    body = response?.body ?? []
  }

  /// Converts an HTTP/2 response to the form in which curl prints it.
  init?(_ message: HTTP2Message?) {
    guard let message, let status = message[":status"] else { return nil }
    let lines = message.fields.filter { !$0.name.hasPrefix(":") }
    head = HTTPHeaders(lines.map { ($0.name, $0.value) }).head(after: "HTTP/2 \(status) ")
    body = message.body
  }
}

extension Curl {
  /// Reads until the response is complete or the server closes the connection, which `isOver`
  /// reports.
  private func receive(
    _ channel: inout Channel, _ host: inout HostSystem
  ) throws(Interruption) -> (answer: CurlAnswer, isOver: Bool) {
    var bytes: [UInt8] = []
    let isHTTP2 = channel.session?.application == "h2"
    func read(isOver: Bool) -> CurlAnswer? {
      isHTTP2
        ? CurlAnswer(HTTP2Message(bytes))
        : CurlAnswer(bytes, isToHead: options.onlyHead, isOver: isOver)
    }
    var isOver: Bool = false
    var streamed: Int?
    while true {
      if var answer = read(isOver: isOver) {
        answer.streamed = streamed
        return (answer, isOver)
      }
      if !isHTTP2 { stream(bytes, &streamed, &host) }
      if isOver {
        try channel.close(&host)
        if bytes.isEmpty { throw fail(&host, 52, "Empty reply from server") }
        throw fail(&host, 1, "Received HTTP/0.9 when not allowed")
      }
      let elapsed = try host.now().microseconds - start.microseconds
      let received = try channel.receive(
        timeoutMicroseconds: options.maxTime.map { $0 - elapsed }, &host)
      if case .bytes(let more) = received {
        bytes += more
        isOver = more.isEmpty
      } else if case .failure(let reason, _) = received {
        throw fail(&host, 56, "Recv failure: \(reason.text)")
      } else {
        let spent = (try host.now().microseconds - start.microseconds) / 1000
        try channel.close(&host)
        throw fail(
          &host, 28,
          "Operation timed out after \(spent) milliseconds with \(streamed ?? bytes.count) bytes received"
        )
      }
    }
  }

  /// Prints the new chunks of a body that has not ended, such as the events of a watch.
  private func stream(_ bytes: [UInt8], _ streamed: inout Int?, _ host: inout HostSystem) {
    let head = HTTPHead(bytes)
    guard let end = head.length, head.status?.code == 200, head.headers.isChunked,
      options.output ?? "-" == "-",
      let body = HTTPRequest.chunks(bytes[end...], isPartial: true)?.data
    else { return }
    if streamed == nil, options.showsHead { host.print(head.text, terminator: "") }
    host.print(body.dropFirst(streamed ?? 0).text, terminator: "")
    streamed = body.count
  }

  /// Receives the response, reports it for `-v` and closes the connection.
  func answer(
    _ channel: inout Channel, _ parts: Parts, _ host: inout HostSystem
  ) throws(Interruption) -> CurlAnswer {
    let (answer, isOver): (CurlAnswer, Bool) = try receive(&channel, &host)
    for _ in 0..<channel.tickets {
      logVerbose("TLSv1.3 (IN), TLS handshake, Newsession Ticket (4):", &host)
    }
    if channel.tickets > 0 { logVerbose("old SSL session ID is stale, removing", &host) }
    if options.isVerbose { for line in answer.head.lines + [""] { host.printError("< \(line)") } }
    let isKept = !isOver && answer.head.headers["connection"]?.lowercased() != "close"
    logVerbose(
      isKept ? "Connection #0 to host \(parts.host) left intact" : "Closing connection 0", &host)
    try channel.close(&host)
    return answer
  }

  /// Prints or saves a response according to the options, and returns the exit status.
  func show(_ answer: CurlAnswer, _ host: inout HostSystem) throws(Interruption) -> Int32 {
    if options.failsOnError, answer.status >= 400 {
      throw fail(&host, 22, "The requested URL returned error: \(answer.status)")
    }
    // The headers go wherever the body goes.
    let head: String =
      options.showsHead && answer.streamed == nil || options.onlyHead ? answer.head.text : ""
    if options.output ?? "-" == "-", !head.isEmpty { host.print(head, terminator: "") }
    write(answer.head.text, to: options.headerFile, &host)
    write(cookies(in: answer), to: options.cookieJar, &host)
    let text = answer.body.text
    if let output = options.output, output != "-" {
      if output != "/dev/null" {
        host.save(head + text, as: output)
        showProgress(answer.body.count, &host)
      }
    } else if !options.onlyHead {
      let rest = answer.body.dropFirst(answer.streamed ?? 0)
      host.print(rest.text, terminator: "")
    }
    try writeOut(answer, size: answer.body.count, &host)
    return 0
  }

  /// Prints the text of `--write-out`, which follows failed transfers too.
  func writeOut(_ answer: CurlAnswer?, size: Int, _ host: inout HostSystem) throws(Interruption) {
    guard let format = options.format else { return }
    let line = expandedFormat(
      format, answer, try host.now().microseconds - start.microseconds, size)
    for part in line.split(separator: "%{", omittingEmptySubsequences: false).dropFirst() {
      host.report(NetworkToolLimitations.skipped("curl -w %{\(part.prefix { $0 != "}" })}"))
    }
    host.print(line, terminator: "")
  }

  /// Prints the final state of the progress meter.
  private func showProgress(_ count: Int, _ host: inout HostSystem) {
    guard !options.isSilent, !host.arguments.contains("--no-progress-meter") else { return }
    if host.arguments.contains("-#") {
      return host.printError(String(repeating: "#", count: 72) + " 100.0%")
    }
    let size: String = (count < 100_000 ? "\(count)" : "\(count / 1024)k").leftPadded(to: 5)
    host.printError(
      """
        % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current
                                       Dload  Upload   Total   Spent    Left  Speed
      100 \(size)  100 \(size)    0     0  \(size)      0 --:--:-- --:--:-- --:--:-- \(size)
      """)
  }

  private func write(_ text: @autoclosure () -> String, to file: String?, _ host: inout HostSystem)
  {
    guard let file, file != "/dev/null" else { return }
    if file == "-" { host.print(text(), terminator: "") } else { host.save(text(), as: file) }
  }

  /// A cookie jar in the Netscape format.
  private func cookies(in answer: CurlAnswer) -> String {
    let lines = answer.head.headers.all("Set-Cookie").map { cookie in
      let pair = cookie.prefix { $0 != ";" }.trimmed.split(separator: "=", maxSplits: 1)
      return
        "\(Self.split(options.url).host)\tFALSE\t/\tFALSE\t0\t\(pair.joined(separator: "\t"))\n"
    }
    return "# Netscape HTTP Cookie File\n\n" + lines.joined()
  }

  static func seconds(_ microseconds: Int64) -> String {
    "\(microseconds / 1_000_000)." + (microseconds % 1_000_000).zeroPadded(to: 6)
  }

  /// Expands the variables of a `--write-out` format. `total` is in microseconds.
  private func expandedFormat(
    _ format: String, _ answer: CurlAnswer?, _ total: Int64, _ size: Int
  ) -> String {
    let seconds = Self.seconds(total)
    let code: String = answer.map { "\($0.status)" } ?? "000"
    let unconnected: [(name: String, value: String)] = [
      ("remote_ip", ""), ("remote_port", "0"), ("url_effective", options.url),
      ("time_namelookup", "0.000000"), ("time_connect", "0.000000"),
    ]
    return (variables + unconnected).reduce(format) {
      $0.replacing("%{\($1.name)}", with: $1.value)
    }
    .replacing("%{http_code}", with: code)
    .replacing("%{response_code}", with: code)
    .replacing("%{time_total}", with: seconds)
    .replacing("%{content_type}", with: answer?.head.headers["content-type"] ?? "")
    .replacing("%{size_download}", with: "\(size)")
    .replacing("%{redirect_url}", with: answer?.location ?? "").replacing("\\n", with: "\n")
    .replacing("\\t", with: "\t")
  }
}
