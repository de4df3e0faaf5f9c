import Messages

/// Reports that a component encountered a feature that kubestep does not simulate.
public final class LimitationEffect: CustomEffect {
  public let limitation: Limitation

  init(_ limitation: Limitation) { self.limitation = limitation }
}

extension Effects {
  /// Asks the tutor to show a note about the limitation, if there is one.
  public mutating func report(_ limitation: Limitation?) {
    if let limitation { add(LimitationEffect(limitation)) }
  }
}
