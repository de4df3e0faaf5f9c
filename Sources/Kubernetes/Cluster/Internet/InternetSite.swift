import Machines
import Servers
import Sites

/// The web server behind every host of the simulated internet.
enum InternetSite {
  enum Reply {
    case response(HTTPResponse)
    /// The real site may have this URL, but the simulation has no copy.
    case unsimulated(url: String)
  }

  /// - Parameter defaultHost: the site for a request whose Host header names none.
  static func reply(to request: HTTPRequest, defaultHost: String, isSecure: Bool, own: OwnPages)
    -> Reply
  {
    let requestedHost = String((request.headers["Host"] ?? "").prefix { $0 != ":" })
    if let text = own[requestedHost + request.target] {
      return page(200, text, type: "text/plain; charset=utf-8")
    }
    if OutsideHosts.address(of: requestedHost) == nil,
      own.hosts.contains(OutsideHosts.canonical(requestedHost))
    {
      return .unsimulated(url: (isSecure ? "https://" : "http://") + requestedHost + request.target)
    }
    let host: String =
      OutsideHosts.address(of: requestedHost) == nil
      ? defaultHost : OutsideHosts.canonical(requestedHost)
    let url: String = (isSecure ? "https://" : "http://") + host + request.target
    let path: Substring = request.target.prefix { $0 != "?" }
    let answer: Sites.Answer = Sites.get(url)
    if case .page(let text) = answer {
      return page(200, text, type: text.hasPrefix("<") ? "text/html" : "text/plain; charset=utf-8")
    }
    if Sites.isComplete(host) { return page(404, "404 page not found\n", type: "text/plain") }
    if OutsideHosts.isFileHost(host) || path != "/" && (answer == .missing || host == "github.com")
    {
      return .unsimulated(url: url)
    }
    return page(
      200, "<html><head><title>\(host)</title></head><body><h1>\(host)</h1></body></html>\n",
      type: "text/html")
  }

  private static func page(_ status: Int, _ text: String, type: String) -> Reply {
    let headers = HTTPHeaders([
      ("Content-Type", type), ("Content-Length", "\(text.utf8.count)"), ("Connection", "close"),
    ])
    return .response(HTTPResponse(status, headers: headers, body: Array(text.utf8)))
  }
}
