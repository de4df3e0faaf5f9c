import Resources

/// Rejects every node but the one in the pod's `nodeName`, if that is set
/// (pkg/scheduler/framework/plugins/nodename).
enum NodeName {
  static let name = "NodeName"

  static func filter(_ pod: Object<Pod>, _ info: NodeRecord) -> Rejection? {
    let nodeName = pod.body.spec.nodeName
    if nodeName.isEmpty || nodeName == info.node.name { return nil }
    return Rejection(name, .unresolvable, "node(s) didn't match the requested node name")
  }
}
