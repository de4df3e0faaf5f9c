import Messages

/// A component has met something that is not simulated.
public final class LimitationEffect: CustomEffect {
  public let limitation: Limitation

  init(_ limitation: Limitation) { self.limitation = limitation }
}

extension Effects {
  /// Has the tutor show a note. Nil reports nothing.
  public mutating func report(_ limitation: Limitation?) {
    if let limitation { add(LimitationEffect(limitation)) }
  }
}
