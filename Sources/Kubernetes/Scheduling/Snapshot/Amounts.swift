import Resources
import Tree

/// Amounts of resources as the scheduler adds them up, after `framework.Resource`
/// (pkg/scheduler/framework/types.go).
package struct Amounts: Hashable, Sendable {
  /// Any other resource, such as an extended resource or huge pages.
  package struct Scalar: Hashable, Sendable {
    package let name: String
    package var amount: Int64
  }

  /// Thousandths of a core.
  package var cpu: Int64 = 0
  /// Bytes.
  package var memory: Int64 = 0
  /// Bytes of `ephemeral-storage`.
  package var storage: Int64 = 0
  /// In the byte order of their names.
  package private(set) var scalars: [Scalar] = []

  package init() {}

  package init(_ list: NamedValues<Quantity>) {
    for (name, quantity) in list {
      switch name {
      case "cpu": cpu = Self.counted(quantity.milliValue)
      case "memory": memory = Self.counted(quantity.value)
      case "ephemeral-storage": storage = Self.counted(quantity.value)
      case "pods": break
      default: self[name] = Self.counted(quantity.value)
      }
    }
  }

  /// Clamps an amount at 0. A quantity beyond 64 bits wraps, as upstream, and a negative result
  /// must not free any capacity.
  static func counted(_ amount: Int64) -> Int64 { max(0, amount) }

  package subscript(name: String) -> Int64 {
    get {
      for scalar in scalars where scalar.name == name { return scalar.amount }
      return 0
    }
    set {
      if let index = scalars.firstIndex(where: { $0.name == name }) {
        scalars[index].amount = newValue
      } else {
        let index = scalars.firstIndex { name.precedes($0.name) } ?? scalars.count
        scalars.insert(Scalar(name: name, amount: newValue), at: index)
      }
    }
  }

  /// Sums wrap as in Go, so that removing a pod always undoes adding it.
  mutating func add(_ other: Amounts, sign: Int64 = 1) {
    cpu &+= sign * other.cpu
    memory &+= sign * other.memory
    storage &+= sign * other.storage
    for scalar in other.scalars { self[scalar.name] &+= sign * scalar.amount }
  }

  var isZero: Bool { cpu == 0 && memory == 0 && storage == 0 && scalars.isEmpty }
}
