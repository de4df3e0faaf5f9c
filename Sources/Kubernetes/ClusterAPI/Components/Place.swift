import Tree

/// The machine or container that a program belongs to.
public enum Place: Hashable, Sendable {
  /// The learner's simulated machine, where kubectl and docker are typed.
  case workstation
  /// A node or machine of the world, by name.
  case host(String)
  /// A container, by node, pod UID and container name.
  case container(node: String, pod: String, name: String)

  /// The workstation's host name in the Docker engines and the network.
  public static let workstationName: String = "workstation"

  public func _rawHashValue(seed: Int) -> Int {
    var hash = TextHash()
    switch self {
    case .workstation: break
    case .host(let name): hash.mix(name)
    case .container(let node, let pod, let name):
      hash.mix(pod)
      hash.mix(name)
      hash.mix(node)
    }
    return hash.value ^ seed
  }
}
