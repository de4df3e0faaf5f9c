import Simulation
import Tree

extension NamedValues<Quantity> {
  /// The API server keeps no amount finer than a thousandth (`SetDefaults_ResourceList`).
  mutating func roundToMilli() {
    for (name, amount) in self {
      if let rounded = amount.roundedToMilli { self[name] = rounded }
    }
  }
}

extension Quantity {
  /// The integer that Kubernetes computes with: millicores for `cpu`, and whole units for other resources.
  public func units(of resource: String) -> Int64 { resource == "cpu" ? milliValue : value }

  /// The value of a `resourceFieldRef`, rounded up. A divisor of zero is the API's way to omit it.
  public func units(of resource: String, divisor: Value?) -> Int64 {
    let given: Int64 = divisor.flatMap { try? Quantity(decoding: $0) }?.units(of: resource) ?? 0
    return units(of: resource).dividedRoundingUp(
      by: given > 0 ? given : Quantity(1).units(of: resource))
  }
}
