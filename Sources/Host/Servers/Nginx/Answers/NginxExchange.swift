import Files

/// The processing of one request by nginx. Each phase returns a `Verdict` that names the next
/// phase, until there is a response or a request for a backend. The exchange also records which
/// directives decided the result, for the `why` command.
///
/// The extensions, in phase order: `+Routing` (server and location), `+Rewrite`, `+Access`, content
/// (`+Files`, `+Proxy`, `+Scripts`), `+Errors` and `+Headers` (output filters).
package struct NginxExchange: Sendable {
  let configuration: NginxConfiguration
  package let request: HTTPRequest
  let connection: NginxConnection
  /// Seconds since 1970.
  let now: Int64
  let machineName: String
  let version: String
  let requestID: String

  /// The current path and query, which rewrites and internal redirects change.
  var path = "/"
  var query = ""
  var method: String
  /// The requested host, without its port, in lowercase.
  var host = ""
  var user = ""
  var server: NginxServer?
  var location: NginxLocation?
  /// The directives currently in effect, including those of the `if` blocks that were entered.
  var settings: NginxSettings
  var captures: [String] = []
  var variables: [String: String] = [:]

  var isInternal = false
  /// The status to send with the error page; nil to keep the page's own status.
  var errorStatus: Int?
  /// The first error or redirect that nginx itself chose.
  var ownStatus: Int?
  /// True once `error_page` must not apply again.
  var hasErrorPage = false
  /// The remaining budget of rewrites and internal redirects, which stops cycles.
  var changesLeft = 10
  var redirection: String?
  /// True when the redirect target comes from nginx, which makes it an absolute URL, and not from a backend.
  var ownsRedirection = true
  /// True if an error requires closing the connection.
  var mustClose = false

  /// The URL of `proxy_pass`.
  var target: NginxURL?
  /// The backend addresses that have not been tried.
  var candidates: [String] = []
  var tried: [String] = []
  var forwarded: NginxForward?
  var upstreamResponse: HTTPResponse?
  /// The number of Unix sockets of the same nginx that the request has passed through.
  var sockets = 0
  var balance: NginxBalance

  package internal(set) var response: HTTPResponse?
  private(set) var cause: ServerRefusal?
  /// False if the server answers only because it is the default.
  var isServerNamed: Bool = false
  /// The directives that last changed the path, passed the request on, and mapped it to a file.
  var rewriter: NginxDirective?, proxyPass: NginxDirective?
  private(set) var root: NginxDirective?
  /// Messages for the error log. A NUL in `text` separates the message from its `upstream:` field.
  var errors: [(level: String, text: String)] = []

  package init(
    _ request: HTTPRequest, on connection: NginxConnection, _ configuration: NginxConfiguration,
    _ balance: NginxBalance = NginxBalance(), now: Int64 = 0, machineName: String = "localhost",
    version: String = "1.27.5", requestID: String = "00000000000000000000000000000000"
  ) {
    self.request = request
    self.connection = connection
    self.configuration = configuration
    self.balance = balance
    self.now = now
    self.machineName = machineName
    self.version = version
    self.requestID = requestID
    method = request.method
    settings = configuration.settings
  }

  /// The result of running the phases: a response, or a request to send to a backend first.
  package enum Step: Sendable {
    case answer(HTTPResponse)
    case forward(NginxForward)
  }

  /// The result of a phase.
  enum Verdict {
    /// Run the phases of the server.
    case start
    /// Find the location for the current path.
    case search
    /// Run the phases of the current location.
    case enter
    case redirect(path: String, query: String)
    case named(String)
    /// An error, or a redirect to `redirection`, whose page still has to be built.
    case status(Int)
    case respond(HTTPResponse)
    case forward(NginxForward)
  }

  package mutating func begin(_ files: ProgramFiles) -> Step {
    run(receive(), files)
  }

  /// Continues with the result of a proxied request.
  package mutating func resume(_ answer: NginxBackendAnswer, _ files: ProgramFiles) -> Step {
    run(handleBackendResult(answer), files)
  }

  private mutating func run(_ first: Verdict, _ files: ProgramFiles) -> Step {
    var verdict = first
    while true {
      switch verdict {
      case .start: verdict = runServerPhases(files)
      case .search: verdict = findLocation()
      case .enter: verdict = runLocationPhases(files)
      case .redirect(let newPath, let newQuery):
        guard spendChange("internally redirecting to \"\(newPath)\"") else {
          verdict = .status(500)
          continue
        }
        path = newPath
        query = newQuery
        isInternal = true
        verdict = runServerPhases(files)
      case .named(let name):
        guard spendChange("redirect to named location \"\(name)\"") else {
          verdict = .status(500)
          continue
        }
        isInternal = true
        guard let found = server?.locations.first(where: { $0.name == name }) else {
          logError("error", "could not find named location \"\(name)\"")
          verdict = .status(500)
          continue
        }
        enter(found)
        verdict = .enter
      case .status(let status): verdict = specialResponse(status)
      case .respond(let answer):
        let finished = filtered(answer, files)
        response = finished
        return .answer(finished)
      case .forward(let forward): return .forward(forward)
      }
    }
  }

  /// Counts a change of the path. Returns false, and logs a cycle, if there have been too many.
  mutating func spendChange(_ purpose: String) -> Bool {
    changesLeft -= 1
    if changesLeft >= 0 { return true }
    logError("error", "rewrite or internal redirection cycle while \(purpose)")
    if let rewriter { refuse(.redirectCycle(rewriter.source, path: path)) }
    hasErrorPage = true
    return false
  }

  /// The host of `proxy_pass`: an upstream's name or a host name.
  package var backend: String? { target?.host }

  /// Records why the request itself fails. What happens to its error page does not count.
  mutating func refuse(_ refusal: ServerRefusal) {
    guard ownStatus == nil else { return }
    cause = refusal
    root = settings["alias"].first ?? settings["root"].first
  }

  mutating func refuse(by directive: NginxDirective?) {
    if let directive { refuse(.directive(directive.source)) }
  }

  mutating func logError(_ level: String, _ text: String) { errors.append((level, text)) }

  mutating func enter(_ found: NginxLocation) {
    location = found
    settings = found.settings
  }

  /// Runs a location's phases: rewrite, access, `try_files` and content.
  private mutating func runLocationPhases(_ files: ProgramFiles) -> Verdict {
    let before = path
    if let location, let verdict = rewrite(location.steps, inLocation: true, files) {
      guard case .search = verdict else { return verdict }
      guard spendChange("processing \"\(before)\"") else { return .status(500) }
      return .search
    }
    if let status = refusal(files) { return .status(status) }
    if let verdict = tryFiles(files) { return verdict }
    return content(files)
  }

  /// Runs the server block's rewrite phase, before a location is selected.
  mutating func runServerPhases(_ files: ProgramFiles) -> Verdict {
    settings = server?.settings ?? configuration.settings
    location = nil
    if let server, let verdict = rewrite(server.steps, inLocation: false, files) {
      return verdict
    }
    return .search
  }
}
