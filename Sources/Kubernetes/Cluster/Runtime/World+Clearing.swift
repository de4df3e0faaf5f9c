import Simulation

// A machine that leaves its cluster: `kubeadm reset` has the runtime remove what its kubelet had made.
extension World {
  mutating func clearRuntime(of node: String, cause: EventID) {
    let component = Component.kubelet(node)
    var effects = Effects(now: now, event: cause, from: component)
    kubelets.clear(node: node, &effects)
    apply(effects)
    follow(component, cause: cause)
  }
}

extension System {
  /// Removes all that the machine's runtime has for a kubelet.
  package mutating func clearRuntime() throws(Halt) {
    guard case .host(let name) = context.place else { return }
    _ = try perform(.clearRuntime(host: name))
  }
}
