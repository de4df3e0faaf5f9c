import Simulation

extension Ticket {
  /// The ticket for the list and watch requests of a kind. Numbers from -16 down are reserved for
  /// these.
  public static func watch(_ kind: Int) -> Ticket { Ticket(-16 - kind) }
  /// The kind, if this ticket came from `watch(_:)`.
  public var watchedKind: Int? { number <= -16 ? -16 - number : nil }
}

/// The reflectors that fill one program's caches: watches, retried while the API server is unreachable.
///
/// Follows `tools/cache/reflector.go` in client-go: the back-off starts at 800 ms and doubles up to
/// 30 seconds. Jitter is not simulated.
public struct Reflectors: Sendable {
  public let component: Component
  public let user: User
  /// The number of consecutive failures to open a watch, by kind.
  private var failures: [Int: Int] = [:]
  /// The kinds whose first watch is not open yet.
  private var unsynced: [Int] = []
  /// The kinds that have missed events, until a new watch is open.
  private var stale: Set<Int> = []

  public init(_ component: Component, _ user: User) {
    self.component = component
    self.user = user
  }

  /// False while a cache is still empty. Acting on it could delete objects whose owners only seem to be gone
  /// (`WaitForCacheSync`).
  public var hasSynced: Bool { unsynced.isEmpty }

  /// Opens the first watch of a kind, which begins with all existing objects.
  public mutating func start(_ kind: Int, background: Bool = false, _ effects: inout Effects) {
    unsynced.append(kind)
    watch(kind, background: background, &effects)
  }

  /// Opens a watch from a resource version. If events were missed and no version is given, sends a
  /// list request instead, whose response `receive` follows with the watch.
  public func watch(
    _ kind: Int, from version: String = "", background: Bool = false, _ effects: inout Effects
  ) {
    var request = Request(stale.contains(kind) && version.isEmpty ? .list : .watch, kind)
    if !version.isEmpty { request.resourceVersion = version }
    request.user = user
    effects.send(request, .watch(kind), background: background)
  }

  /// Lists a kind again. The caller replaces its cache with the response.
  public mutating func watchEnded(_ kind: Int, _ effects: inout Effects) {
    // A kind that is already stale or unsynced has a request or a retry pending.
    if stale.insert(kind).inserted, !unsynced.contains(kind) { watch(kind, &effects) }
  }

  /// Handles the response to a watch or list request. Returns false if it is for another request.
  public mutating func receive(_ response: Response, _ ticket: Ticket, _ effects: inout Effects)
    -> Bool
  {
    guard let kind = ticket.watchedKind else { return false }
    if case .list(let list) = response.body {
      watch(kind, from: list.resourceVersion, &effects)
      return true
    }
    guard let failure = response.failure, failure.isNoResponse else {
      failures[kind] = nil
      stale.remove(kind)
      unsynced.removeAll { $0 == kind }
      return true
    }
    let count = failures[kind] ?? 0
    failures[kind] = count + 1
    let delay = Milliseconds(min(30_000, 800 << Int64(min(count, 6))))
    effects.wake(component, .reflect(kind: kind), after: delay, background: true)
    return true
  }
}
