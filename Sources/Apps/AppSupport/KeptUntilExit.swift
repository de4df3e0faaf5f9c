/// Keeps values alive until the process exits, because freeing a world of 150,000 pods would waste
/// seconds.
@MainActor package enum KeptUntilExit {
  private static var values: [Any] = []

  package static func add(_ value: Any) { values.append(value) }
}
