import Tree

/// The results of a load test: how many of a series of requests each server answered, and how the
/// others failed.
package struct Load: Sendable {
  /// One outcome, and the number of requests that had it.
  package struct Share: Hashable, Sendable {
    package let name: String
    package fileprivate(set) var count: Int
  }

  /// Counts by the host that responded first, which behind a proxy is the final backend. The
  /// largest count comes first.
  package fileprivate(set) var answered: [Share] = []
  /// Counts by HTTP status, for statuses other than 2xx.
  package fileprivate(set) var statuses: [Share] = []
  /// Counts by curl's exit code, such as 7 (connection failed) and 28 (timeout).
  package fileprivate(set) var failures: [Share] = []

  /// Counts a request by curl's exit status, the HTTP status and the host that answered.
  mutating func record(exit: Int32, status: String, server: String?) {
    guard exit == 0 else { return failures.count("\(exit)") }
    if let server { answered.count(server) }
    if status.first != "2" { statuses.count(status) }
  }

  mutating func sortServers() {
    answered.sort { left, right in
      left.count == right.count ? left.name.precedes(right.name) : left.count > right.count
    }
  }
}

/// The URL that a load test requests, and the address to send the requests to.
package struct LoadTarget: Sendable {
  let url: String
  /// The argument of curl's `--resolve`: `HOST:PORT:ADDRESS`.
  let resolveArgument: String

  package init(_ url: String, host: String, port: UInt16, address: String) {
    self.url = url
    resolveArgument = "\(host):\(port):\(address)"
  }

  /// The curl command that requests it and prints only the HTTP status.
  var command: [String] {
    [
      "curl", "-s", "-k", "-o", "/dev/null", "-m", "3", "-w", "%{http_code}", "--resolve",
      resolveArgument,
      url,
    ]
  }
}

extension [Load.Share] {
  fileprivate mutating func count(_ name: String) {
    if let index = firstIndex(where: { $0.name == name }) {
      self[index].count += 1
    } else {
      append(Load.Share(name: name, count: 1))
    }
  }
}
