/// An error in creating or applying a patch, worded as by the API server's libraries.
public struct PatchError: Error, Hashable, Sendable, CustomStringConvertible {
  public var description: String

  /// True if an element of a list lacks the key by which the list is merged.
  public let lacksMergeKey: Bool

  public init(_ description: String, lacksMergeKey: Bool = false) {
    self.description = description
    self.lacksMergeKey = lacksMergeKey
  }
}
