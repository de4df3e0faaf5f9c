import Files
import Testing

@testable import Servers

/// Compares nginx's model with what a real nginx 1.22 answered.
@Suite struct NginxTests {
  static let recordings = Recording.all(in: "nginx")

  @Test func recordingsAreThere() { #expect(!Self.recordings.isEmpty) }

  @Test(arguments: recordings.map(\.name)) func answersAsRecorded(_ name: String) throws {
    let recording = try #require(Self.recordings.first { $0.name == name })
    var recorded = RecordedFiles()
    var balance = NginxBalance()
    var count: Int = 0
    var question: Recording.Part? = nil
    for part in recording.parts {
      let words = part.title.split(separator: " ").map(String.init)
      if part.title.hasPrefix("/") {
        recorded.write(words[0], part.text, isReadable: words.count == 1)
      } else if part.title != "answer" {
        question = part
      } else if let question {
        count += 1
        let files = recorded.files
        let found =
          question.title == "nginx -t"
          ? check(files) : try answer(to: question, files, &balance)
        #expect(found == part.text, "\(question.text)")
      }
    }
    #expect(count > 10)
  }

  private func check(_ files: ProgramFiles) -> String {
    let path = "/srv/lab/nginx.conf"
    var lines: [String] = []
    do throws(NginxProblem) {
      let configuration = try NginxConfiguration(path, files: files)
      lines = configuration.warnings.map { "nginx: " + $0.line }
      // Names that end in .invalid never resolve.
      if let (_, problem) = configuration.hosts.first { throw problem }
      lines += [
        "nginx: the configuration file \(path) syntax is ok",
        "nginx: configuration file \(path) test is successful",
      ]
    } catch {
      if error.isLate { lines.append("nginx: the configuration file \(path) syntax is ok") }
      lines += ["nginx: " + error.line, "nginx: configuration file \(path) test failed"]
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private func answer(
    to question: Recording.Part, _ files: ProgramFiles, _ balance: inout NginxBalance
  ) throws -> String {
    let configuration = try NginxConfiguration("/srv/lab/nginx.conf", files: files)
    let port = question.title.split(separator: " ").dropFirst().first.flatMap { Int($0) } ?? 18080
    // Each part of the file ends with a newline that is not the request's own.
    let text = question.text.replacing("\n", with: "\r\n")
    let (bytes, _) = exchange(Array(text.utf8), port, configuration, files, &balance)
    let masked = String(decoding: bytes, as: UTF8.self).replacing("\r\n", with: "\n")
      .split(separator: "\n", omittingEmptySubsequences: false)
      .map { line in
        let name = ["Date", "Expires"].first { line.hasPrefix($0 + ": ") }
        return name.map { "\($0): <date>" } ?? String(line)
      }.joined(separator: "\n")
    return masked.hasSuffix("\n") ? masked : masked + "\n"
  }

  /// Backends are servers of the same configuration.
  private func exchange(
    _ bytes: [UInt8], _ port: Int, _ configuration: NginxConfiguration, _ files: ProgramFiles,
    _ balance: inout NginxBalance
  ) -> ([UInt8], HTTPResponse?) {
    guard configuration.listens.contains(where: { $0.port == port }) else { return ([], nil) }
    let request: HTTPRequest
    switch HTTPRequest.read(bytes) {
    case .request(let read, _): request = read
    case .malformed, .incomplete: request = .malformed
    }
    var exchange = NginxExchange(
      request, on: NginxConnection(port: port), configuration, balance, now: 1_767_323_045,
      version: "1.22.1")
    var step = exchange.begin(files)
    while case .forward(let forward) = step {
      let (_, response) = self.exchange(
        forward.request.bytes, forward.port, configuration, files, &balance)
      step = exchange.resume(
        response.map { .response($0) } ?? .unreachable("111: Connection refused"), files)
    }
    balance = exchange.balance
    guard case .answer(let response) = step else { return ([], nil) }
    return (response.bytes(toHead: request.method == "HEAD"), response)
  }
}
