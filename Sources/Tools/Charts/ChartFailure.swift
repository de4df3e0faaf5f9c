/// Why a chart could not be loaded or rendered.
package enum ChartFailure: Error, Hashable, Sendable {
  /// Helm fails too, with this text after `Error: `.
  case helm(String)
  /// Helm would succeed, but the simulator lacks this feature or has reached one of its limits.
  case notSimulated(String)

  /// Helm loads a chart of API version v3, but neither renders nor packages it.
  package static let unusableFormat: ChartFailure = .helm("invalid chart apiVersion")

  /// The same failure, with context before Helm's text.
  package func prefixed(_ context: String) -> ChartFailure {
    if case .helm(let text) = self { .helm(context + text) } else { self }
  }
}
