import Messages
import Resources

/// Why a component sends a request. The journal keeps it with the request, and it is put into words only when asked.
///
/// Its closures capture the few values that decided, and never a cache or a snapshot.
public final class Rationale: Sendable {
  /// What a write means, where the written object does not show it.
  public enum Fact: Sendable {
    case preemptor(ObjectKey)
    /// The EndpointSlice with other ports that the written one replaces, or is replaced by.
    indirect case counterpart(EndpointSlice)
    case probe(ProbeKind)
    case pull(image: String)
    /// The filters' objections to a pod.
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
