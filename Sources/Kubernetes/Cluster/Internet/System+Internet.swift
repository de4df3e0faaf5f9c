import Machines
import Simulation
import Sites
import Wire

extension System {
  /// Resolves a host and connects to it from this place, for clients whose protocol is not simulated.
  ///
  /// A success takes no simulated time. A failure takes as long as its timeouts.
  package mutating func connectionFailure(to host: String, port: UInt16) throws(Halt)
    -> ConnectionFailure?
  {
    let world = world
    let place = context.network ?? context.place
    let answer = tape.perform(at: {
      let result = world.tryConnection(to: host, port: port, from: place)
      return .connection(result.failure, milliseconds: result.microseconds / 1000)
    })
    guard case .connection(let failure?, let time) = answer else { return nil }
    if time > 0 { try sleep(Milliseconds(time)) }
    return failure
  }

  package var ownPages: OwnPages { world.pages }

  /// The error of Go's HTTP client if it cannot connect to a URL's host.
  ///
  /// Also nil for a public host that is not simulated, which needs a note instead.
  package mutating func goDialError(for url: String) throws(Halt) -> String? {
    try dial(url).map { $0.failure.goText(host: $0.host, port: $0.port) }
  }

  /// The same for git, which uses libcurl.
  package mutating func gitDialError(for url: String) throws(Halt) -> String? {
    try dial(url).map {
      "fatal: unable to access '\(url)/': " + $0.failure.curlText(host: $0.host, port: $0.port)
    }
  }

  private mutating func dial(_ url: String) throws(Halt) -> (
    failure: ConnectionFailure, host: String, port: UInt16
  )? {
    let parts = URLParts(url)
    let host: String = parts.host
    if OutsideHosts.isPublic(host), OutsideHosts.address(of: host) == nil { return nil }
    let port: UInt16 = parts.port.flatMap { UInt16($0) } ?? (parts.scheme == "http" ? 80 : 443)
    return try connectionFailure(to: host, port: port).map { ($0, host, port) }
  }
}
