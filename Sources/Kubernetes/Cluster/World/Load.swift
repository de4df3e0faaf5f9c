import Tree

/// Many requests, one after the other: who answered them, and how the others ended.
package struct Load: Sendable {
  /// One outcome, and the number of requests that had it.
  package struct Share: Hashable, Sendable {
    package let name: String
    package fileprivate(set) var count: Int
  }

  /// By the host whose server answered first: behind a proxy the last one in the row. Most first.
  package fileprivate(set) var answered: [Share] = []
  /// By HTTP status, where it is no success.
  package fileprivate(set) var statuses: [Share] = []
  /// By curl's exit status: 7 nobody took the connection, 28 nobody answered in time.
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

/// A page to ask for, and where its host is: `HOST:PORT:ADDRESS`.
package struct LoadTarget: Sendable {
  let url: String
  let place: String

  package init(_ url: String, host: String, port: UInt16, address: String) {
    self.url = url
    place = "\(host):\(port):\(address)"
  }

  /// The curl command that requests it and prints only the HTTP status.
  var command: [String] {
    [
      "curl", "-s", "-k", "-o", "/dev/null", "-m", "3", "-w", "%{http_code}", "--resolve", place,
      url,
    ]
  }
}

extension [Load.Share] {
  fileprivate mutating func count(_ name: String) {
    if let place = firstIndex(where: { $0.name == name }) {
      self[place].count += 1
    } else {
      append(Load.Share(name: name, count: 1))
    }
  }
}
