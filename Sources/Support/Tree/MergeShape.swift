/// Describes how a type's members are merged, like the upstream struct tags `patchStrategy` and
/// `patchMergeKey`.
public protocol MergeShape: Sendable {
  /// Returns nil for an unknown member.
  func field(_ name: String) -> MergeField?

  /// The name of the Go type, for messages.
  var typeName: String { get }
}

extension MergeShape {
  public var typeName: String { "" }
}

/// How one member is merged.
public struct MergeField: Sendable {
  /// The values of `patchStrategy`, besides `retainKeys`.
  public enum Strategy: Hashable, Sendable { case merge, replace }

  /// The shape of the member, of its elements if it is a list, or of its values if it is a map.
  public var shape: (any MergeShape)?
  /// nil for the default: objects are merged, lists replaced.
  public var strategy: Strategy?
  /// True when members that the patch does not name are cleared.
  public var retainsKeys: Bool
  /// The key that identifies the elements of a merged list; nil for a list of scalars.
  public var mergeKey: String?

  public init(
    shape: (any MergeShape)? = nil, strategy: Strategy? = nil, retainsKeys: Bool = false,
    mergeKey: String? = nil
  ) {
    self.shape = shape
    self.strategy = strategy
    self.retainsKeys = retainsKeys
    self.mergeKey = mergeKey
  }
}

/// The shape of a map whose values all have one shape. Without `values`, it accepts any content.
public struct MapShape: MergeShape {
  public var values: (any MergeShape)?

  public init(values: (any MergeShape)? = nil) { self.values = values }

  public func field(_ name: String) -> MergeField? { MergeField(shape: values ?? MapShape()) }
}
