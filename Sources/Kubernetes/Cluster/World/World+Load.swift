import Machines
import Resources
import Simulation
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
}

/// A page to ask for, and where its host is: `HOST:PORT:ADDRESS`.
package struct WebPage: Sendable {
  let url: String
  let place: String

  package init(_ url: String, host: String, port: UInt16, address: String) {
    self.url = url
    place = "\(host):\(port):\(address)"
  }
}

extension World {
  /// Sends requests from a namespace until all are over; meant for a copy of the world.
  package mutating func load(
    _ count: Int, from space: NamespaceID, _ page: WebPage
  ) -> Load {
    var load = Load()
    for _ in 0..<count {
      guard let (exit, status) = request(page, from: space) else { return load }
      guard exit == 0 else {
        load.failures.count("\(exit)")
        continue
      }
      if let name = network?.firstServer { load.answered.count(name) }
      if status.first != "2" { load.statuses.count(status) }
    }
    load.answered.sort { left, right in
      left.count == right.count ? left.name.precedes(right.name) : left.count > right.count
    }
    return load
  }

  /// Asks for a page and runs until that is over; gives back curl's exit status and the HTTP status.
  ///
  /// - Parameter watch: looks on after each event.
  mutating func request(
    _ page: WebPage, from space: NamespaceID, watch: (World) -> Void = { _ in }
  ) -> (exit: Int32, status: String)? {
    guard let tool = HostTools.find("curl") else { return nil }
    network?.firstServer = nil
    let words = [
      "curl", "-s", "-k", "-o", "/dev/null", "-m", "3", "-w", "%{http_code}", "--resolve",
      page.place, page.url,
    ]
    let id = change(cause: nil) { fabric, now, out in
      fabric.within(now, &out) { $0.start(tool, arguments: words, in: space) }
    }
    guard let id else { return nil }
    while network?.fabric.processes[id.number]?.exitStatus == nil, advance() { watch(self) }
    guard let process = network?.fabric.processes[id.number] else { return nil }
    network?.fabric.reap(id)
    return (process.exitStatus ?? 1, process.output.text)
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
