import Simulation
import Tree

/// The API server's connection to the store, and the requests that wait for it.
struct StoreAccess: Sendable {
  struct Waiting: Sendable {
    let number: Int
    let request: Request
    let ticket: Ticket
    let isBackground: Bool
    /// The error that the client gets when the request times out.
    let failure: Status
  }

  /// When the API server lost its connection to etcd; nil while it is connected.
  var lostAt: Instant?
  private(set) var waiting: [Waiting] = []
  private var issued = 0

  private mutating func add(
    _ request: Request, _ ticket: Ticket, background: Bool, failure: Status
  ) -> Int {
    issued += 1
    waiting.append(
      Waiting(
        number: issued, request: request, ticket: ticket, isBackground: background,
        failure: failure))
    return issued
  }

  mutating func take(_ number: Int) -> Waiting? {
    waiting.firstIndex { $0.number == number }.map { waiting.remove(at: $0) }
  }

  mutating func drop(requestsOf client: Component) {
    waiting.removeAll { $0.request.client == client }
  }

  mutating func takeAll() -> [Waiting] {
    defer { waiting = [] }
    return waiting
  }

  /// The time of the next reconnection attempt; nil while connected. The delay starts at one second
  /// and grows by a factor of 1.6, up to two minutes (gRPC's connection backoff, without jitter).
  func nextTry(after now: Instant) -> Instant? {
    guard var next = lostAt else { return nil }
    var delay: Int64 = 1000
    repeat {
      next = next + Milliseconds(delay)
      delay = min(delay * 8 / 5, 120_000)
    } while next <= now
    return next
  }

  /// True when the API server reaches a store that can write.
  func canWrite(to etcd: Etcd) -> Bool { etcd.leader != nil && lostAt == nil }

  /// Holds a request that cannot be answered now, and returns its number and timeout; nil if it can be answered.
  mutating func hold(
    _ request: Request, _ ticket: Ticket, background: Bool, api: APIServer, etcd: Etcd,
    isServerHung: Bool
  ) -> (number: Int, timeout: Milliseconds)? {
    guard var (time, failure) = timeout(of: request, api, etcd, isServerHung) else { return nil }
    if request.timeout > .zero, request.timeout < time {
      time = request.timeout
      failure = .deadlineExceeded
    }
    return (add(request, ticket, background: background, failure: failure), time)
  }

  /// A request's timeout and the resulting error; nil when the request can be answered now.
  private func timeout(of request: Request, _ api: APIServer, _ etcd: Etcd, _ isServerHung: Bool)
    -> (time: Milliseconds, failure: Status)?
  {
    if isServerHung {
      return request.client.isClusterComponent
        ? (.seconds(45), .deadlineExceeded) : (.seconds(10), .handshakeTimeout)
    }
    if canWrite(to: etcd) { return nil }
    let resource = api.type(request.kind).resource
    guard api.isStored(request) else { return nil }
    switch request.verb {
    case .get, .list, .watch: return (.seconds(60), .timeout(request, resource))
    case .create where etcd.isReachable && lostAt == nil:
      return (Milliseconds(7_500), Status(500, "", "etcdserver: request timed out"))
    default: return (.seconds(34), .writeTimeout)
    }
  }
}
