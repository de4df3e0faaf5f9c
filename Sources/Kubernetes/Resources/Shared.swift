/// A copy-on-write box, which makes copying a large value as cheap as copying a pointer.
///
/// Two boxes that share their storage compare equal without comparing their contents.
@propertyWrapper
public struct Shared<Part: Sendable>: Sendable {
  /// Always holds one element. The array provides the copy-on-write behavior.
  @usableFromInline var storage: ContiguousArray<Part>

  @inlinable public init(wrappedValue: consuming Part) {
    storage = [consume wrappedValue]
  }

  @inlinable public var wrappedValue: Part {
    _read { yield storage[0] }
    _modify { yield &storage[0] }
  }

  /// True when both values share the same storage, rather than only being equal.
  public func isIdentical(to other: Shared) -> Bool {
    storage.withUnsafeBufferPointer { mine in
      other.storage.withUnsafeBufferPointer { mine.baseAddress == $0.baseAddress }
    }
  }
}

extension Shared: Equatable where Part: Equatable {}
extension Shared: Hashable where Part: Hashable {}
