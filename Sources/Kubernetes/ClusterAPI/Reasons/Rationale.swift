import Messages
import Resources

/// Why a component sends an API request. The journal keeps it with the request, and its text is
/// built only on demand. It must not affect the simulation.
///
/// Its closures must capture only the few values that decided the request, never a cache or a
/// snapshot.
public final class Rationale: Sendable {
  /// Context for a write that the written object does not show.
  public enum Fact: Sendable {
    /// The pod for which the written pod is preempted.
    case preemptor(ObjectKey)
    /// The EndpointSlice with other ports that the written one replaces, or is replaced by.
    indirect case counterpart(EndpointSlice)
    case probe(ProbeKind)
    case pull(image: String)
    /// Why the scheduler's filters rejected the nodes for a pod.
    case unschedulable(String)
  }

  public let fact: Fact?
  private let makeReason: (@Sendable () -> Text?)?
  private let makeChoice: (@Sendable () -> Choice?)?

  public init(
    _ fact: Fact? = nil, reason: (@Sendable () -> Text?)? = nil,
    choice: (@Sendable () -> Choice?)? = nil
  ) {
    self.fact = fact
    makeReason = reason
    makeChoice = choice
  }

  /// A whole sentence, with its period.
  public var reason: Text? { makeReason?() }
  public var hasChoice: Bool { makeChoice != nil }
  public var choice: Choice? { makeChoice?() }
}
