import Simulation
import Tree

extension NamedValues<Quantity> {
  /// Rounds each amount to a thousandth, as the API server does (`SetDefaults_ResourceList`).
  mutating func roundToMilli() {
    for (name, amount) in self {
      if let rounded = amount.roundedToMilli { self[name] = rounded }
    }
  }
}

extension Quantity {
  /// The integer that Kubernetes computes with: millicores for `cpu`, and whole units for other resources.
  public func units(of resource: String) -> Int64 { resource == "cpu" ? milliValue : value }

  /// The value of a `resourceFieldRef`: the amount divided by `divisor`, rounded up. A missing or
  /// zero divisor means 1.
  public func units(of resource: String, divisor: Value?) -> Int64 {
    let divisorUnits: Int64 =
      divisor.flatMap { try? Quantity(decoding: $0) }?.units(of: resource) ?? 0
    return units(of: resource).dividedRoundingUp(
      by: divisorUnits > 0 ? divisorUnits : Quantity(1).units(of: resource))
  }
}
