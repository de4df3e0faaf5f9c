import Resources

extension [String] {
  /// The first four values as a comma-separated list, with an ellipsis if there are more.
  package var brief: String { prefix(4).joined(separator: ", ").orNone + (count > 4 ? ", …" : "") }
}
