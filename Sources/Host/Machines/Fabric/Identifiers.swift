/// A network namespace's permanent index in the fabric.
package struct NamespaceID: Hashable, Comparable, Sendable {
  package let index: Int
  package init(_ index: Int) { self.index = index }
  package static func < (left: NamespaceID, right: NamespaceID) -> Bool { left.index < right.index }
}

/// A device's slot in its namespace; the interface index is one more.
package typealias DeviceIndex = Int

/// A device in a namespace.
package struct InterfaceID: Hashable, Sendable {
  package let namespace: NamespaceID
  package let device: DeviceIndex
  package init(_ namespace: NamespaceID, _ device: DeviceIndex) {
    self.namespace = namespace
    self.device = device
  }
}

package struct MachineID: Hashable, Comparable, Sendable {
  package let index: Int
  package init(_ index: Int) { self.index = index }
  package static func < (left: MachineID, right: MachineID) -> Bool { left.index < right.index }
}

package struct ProcessID: Hashable, Comparable, Sendable {
  package let number: Int
  package init(_ number: Int) { self.number = number }
  package static func < (left: ProcessID, right: ProcessID) -> Bool { left.number < right.number }
}

package struct SocketID: Hashable, Sendable {
  package let number: Int
  package init(_ number: Int) { self.number = number }
}

/// The caller of a blocking call: a process of the fabric, or outside code identified by a token.
package enum Waiter: Hashable, Sendable {
  case process(ProcessID)
  case outside(UInt64)
}
