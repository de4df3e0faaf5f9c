import ClusterAPI
import Machines

extension Fabric {
  /// True if an unplugged cable or a partition separates two machines. The LAN's router stands in
  /// for a client that has no machine in the fabric.
  package func cutsOff(_ host: String, from client: String) -> Bool {
    guard host != client, let there = machine(named: host) else { return false }
    guard let here = machine(named: client) ?? machine(named: Place.outsideName) else {
      return false
    }
    return !reaches(here, there)
  }
}
