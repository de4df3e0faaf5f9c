/// Values that live until the process exits: freeing a world of 150,000 pods takes seconds and is needless.
@MainActor package enum KeptUntilExit {
  private static var values: [Any] = []

  package static func add(_ value: Any) { values.append(value) }
}
