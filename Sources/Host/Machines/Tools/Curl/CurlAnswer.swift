import Simulation
import TLS
import Wire

/// A server's answer to a request.
struct CurlAnswer {
  /// The status line and the header lines, as `-i` prints them.
  let head: String
  private(set) var body: [UInt8]

  var status: Int {
    head.split(separator: " ").dropFirst().first.flatMap { Int($0.prefix(3)) } ?? 0
  }
  /// Where a redirect leads.
  var place: String? { value("location") }

  /// Exits if the model has no copy of the URL, so that the client saves nothing. The server has reported the note.
  func requireSimulated(by tool: String, _ host: inout HostSystem) throws(Interruption) {
    guard status == 501, let url = value(OutsideHosts.unsimulatedHeader.lowercased()) else {
      return
    }
    throw host.fail("\(tool): unable to fetch \(url)")
  }

  func value(_ name: String) -> String? {
    let line = head.split(separator: "\r\n").first { $0.lowercased().hasPrefix(name + ":") }
    return line.map { String($0.dropFirst(name.count + 1)).trimmed }
  }

  /// Reads what has come so far; nil while something is missing. `isOver`: the server has closed the connection.
  init?(_ bytes: [UInt8], isToHead: Bool, isOver: Bool) {
    let (end, length) = Curl.head(bytes)
    guard let end else { return nil }
    head = String(decoding: bytes.prefix(end), as: UTF8.self)
    let rest = bytes[end...]
    body = []
    if isToHead { return }
    if value("transfer-encoding")?.lowercased() == "chunked" {
      guard let whole = Self.joined(rest) else {
        if !isOver { return nil }
        return
      }
      body = whole
    } else if isOver || length.map({ rest.count >= $0 }) ?? [204, 304].contains(status) {
      body = Array(rest.prefix(length ?? rest.count))
    } else {
      return nil
    }
  }

  /// The same of HTTP/2, as curl writes it out.
  init?(_ message: HTTP2Message?) {
    guard let message, let status = message[":status"] else { return nil }
    let lines = message.fields.filter { !$0.name.hasPrefix(":") }
    head =
      "HTTP/2 \(status) \r\n" + lines.map { "\($0.name): \($0.value)\r\n" }.joined() + "\r\n"
    body = message.body
  }

  /// The data of chunks; nil while the last one has not come.
  private static func joined(_ bytes: ArraySlice<UInt8>) -> [UInt8]? {
    var (data, rest): ([UInt8], ArraySlice<UInt8>) = ([], bytes)
    while let end = rest.firstIndex(of: 10) {
      let digits = String(decoding: rest[..<end], as: UTF8.self).prefix { $0.isHexDigit }
      guard let count = Int(digits, radix: 16), count < 1 << 30,
        rest.endIndex - end - 1 >= count + 2
      else { return nil }
      if count == 0 { return data }
      data += rest[(end + 1)..<(end + 1 + count)]
      rest = rest[(end + 1 + count + 2)...]
    }
    return nil
  }
}

extension Curl {
  /// Reads until the answer is whole, or until the server closes.
  func answer(
    _ channel: inout Channel, _ parts: Parts, _ host: inout HostSystem
  ) throws(Interruption) -> CurlAnswer {
    var bytes: [UInt8] = []
    let isNew = channel.session?.application == "h2"
    func read(isOver: Bool) -> CurlAnswer? {
      isNew
        ? CurlAnswer(HTTP2Message(bytes))
        : CurlAnswer(bytes, isToHead: options.onlyHead, isOver: isOver)
    }
    var (answer, isOver): (CurlAnswer?, Bool) = (nil, false)
    while answer == nil {
      let spentSoFar = try host.now().microseconds - start.microseconds
      let news = try channel.receive(
        timeoutMicroseconds: options.limit.map { $0 - spentSoFar }, &host)
      if case .bytes(let more) = news {
        bytes += more
        isOver = more.isEmpty
        answer = read(isOver: isOver)
        guard isOver, answer == nil else { continue }
        try channel.close(&host)
        if bytes.isEmpty { throw complain(&host, 52, "Empty reply from server") }
        throw complain(&host, 1, "Received HTTP/0.9 when not allowed")
      } else if case .failure(let reason, _) = news {
        throw complain(&host, 56, "Recv failure: \(reason.text)")
      } else {
        let spent = (try host.now().microseconds - start.microseconds) / 1000
        try channel.close(&host)
        throw complain(
          &host, 28,
          "Operation timed out after \(spent) milliseconds with \(bytes.count) bytes received")
      }
    }
    guard let answer, answer.head.hasPrefix("HTTP/") else {
      try channel.close(&host)
      throw complain(&host, 1, "Received HTTP/0.9 when not allowed")
    }
    for _ in 0..<channel.tickets {
      note("TLSv1.3 (IN), TLS handshake, Newsession Ticket (4):", &host)
    }
    if channel.tickets > 0 { note("old SSL session ID is stale, removing", &host) }
    if options.isVerbose {
      for line in answer.head.split(separator: "\r\n", omittingEmptySubsequences: false).dropLast()
      {
        host.printError("< \(line)")
      }
    }
    let isKept = !isOver && answer.value("connection")?.lowercased() != "close"
    note(
      isKept ? "Connection #0 to host \(parts.host) left intact" : "Closing connection 0", &host)
    try channel.close(&host)
    return answer
  }

  /// Prints or keeps an answer, as the options say.
  func show(_ answer: CurlAnswer, _ host: inout HostSystem) throws(Interruption) -> Int32 {
    if options.failsOnError, answer.status >= 400 {
      throw complain(&host, 22, "The requested URL returned error: \(answer.status)")
    }
    if options.showsHead || options.onlyHead { host.print(answer.head, terminator: "") }
    write(answer.head, to: options.headerFile, &host)
    write(cookies(in: answer), to: options.cookieJar, &host)
    let text = String(decoding: answer.body, as: UTF8.self)
    if let output = options.output, output != "-" {
      if output != "/dev/null" {
        host.save(text, as: output)
        showProgress(answer.body.count, &host)
      }
    } else if !options.onlyHead {
      host.print(text, terminator: "")
    }
    try writeOut(answer, size: text.utf8.count, &host)
    return 0
  }

  /// Prints the text of `--write-out`, which follows failed transfers too.
  func writeOut(_ answer: CurlAnswer?, size: Int, _ host: inout HostSystem) throws(Interruption) {
    guard let format = options.format else { return }
    let line = written(format, answer, try host.now().microseconds - start.microseconds, size)
    for part in line.split(separator: "%{", omittingEmptySubsequences: false).dropFirst() {
      host.report(NetworkToolLimitations.skipped("curl -w %{\(part.prefix { $0 != "}" })}"))
    }
    host.print(line, terminator: "")
  }

  /// The last state of the progress meter.
  private func showProgress(_ count: Int, _ host: inout HostSystem) {
    guard !options.isSilent, !host.arguments.contains("--no-progress-meter") else { return }
    if host.arguments.contains("-#") {
      return host.printError(String(repeating: "#", count: 72) + " 100.0%")
    }
    let size: String = leftPadded(count < 100_000 ? "\(count)" : "\(count / 1024)k", 5)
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
    let lines = answer.head.split(separator: "\r\n").filter {
      $0.lowercased().hasPrefix("set-cookie:")
    }.map { line in
      let pair = line.dropFirst(11).prefix { $0 != ";" }.trimmed.split(separator: "=", maxSplits: 1)
      return
        "\(Self.split(options.url).host)\tFALSE\t/\tFALSE\t0\t\(pair.joined(separator: "\t"))\n"
    }
    return "# Netscape HTTP Cookie File\n\n" + lines.joined()
  }

  static func seconds(_ microseconds: Int64) -> String {
    let digits = String(microseconds % 1_000_000)
    return "\(microseconds / 1_000_000)." + String(repeating: "0", count: 6 - digits.count) + digits
  }

  private func written(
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
    .replacing("%{content_type}", with: answer?.value("content-type") ?? "")
    .replacing("%{size_download}", with: "\(size)")
    .replacing("%{redirect_url}", with: answer?.place ?? "").replacing("\\n", with: "\n")
    .replacing("\\t", with: "\t")
  }

  /// Where the header ends, and the length that it announces.
  static func head(_ bytes: [UInt8]) -> (end: Int?, length: Int?) {
    guard bytes.count >= 4 else { return (nil, nil) }
    for place in 0...(bytes.count - 4)
    where bytes[place] == 13 && bytes[place + 1] == 10 && bytes[place + 2] == 13
      && bytes[place + 3] == 10
    {
      let text = String(decoding: bytes[..<place], as: UTF8.self).lowercased()
      for line in text.split(separator: "\r\n") where line.hasPrefix("content-length:") {
        // An invalid Content-Length is ignored: the response ends with the connection.
        let length = Int(String(line.dropFirst(15)).trimmed)
        return (place + 4, length.flatMap { (0...1 << 40).contains($0) ? $0 : nil })
      }
      return (place + 4, nil)
    }
    return (nil, nil)
  }
}
