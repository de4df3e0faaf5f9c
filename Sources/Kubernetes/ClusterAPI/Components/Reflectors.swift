import Resources
import Simulation

extension Ticket {
  /// For the watch of a kind.
  public static func watch(_ kind: Int) -> Ticket { Ticket(-16 - kind) }
  /// The kind whose watch it was for.
  public var watchedKind: Int? { number <= -16 ? -16 - number : nil }
}

/// The reflectors that fill one program's caches: watches, retried while the API server is unreachable.
///
/// After `tools/cache/reflector.go` of client-go: 800 ms after the first failure, twice as long after each that follows,
/// 30 seconds at most; the jitter is left out.
public struct Reflectors: Sendable {
  public let component: Component
  public let user: User
  /// How often in a row the watch of a kind could not be opened.
  private var failures: [Int: Int] = [:]

  public init(_ component: Component, _ user: User) {
    self.component = component
    self.user = user
  }

  public func watch(_ kind: Int, background: Bool = false, _ effects: inout Effects) {
    var request = Request(.watch, kind)
    request.user = user
    effects.send(request, .watch(kind), background: background)
  }

  /// Takes in what became of a watch; false for an answer to something else.
  public mutating func receive(_ response: Response, _ ticket: Ticket, _ effects: inout Effects)
    -> Bool
  {
    guard let kind = ticket.watchedKind else { return false }
    guard let failure = response.failure, failure.isSilence else {
      failures[kind] = nil
      return true
    }
    let count = failures[kind] ?? 0
    failures[kind] = count + 1
    let delay = Milliseconds(min(30_000, 800 << Int64(min(count, 6))))
    effects.wake(component, .reflect(kind: kind), after: delay, background: true)
    return true
  }
}
