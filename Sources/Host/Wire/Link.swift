/// The link type, which says which header captured bytes begin with.
public enum Link: Hashable, Sendable {
  case ethernet
  /// A TUN device has no link header.
  case raw
}
