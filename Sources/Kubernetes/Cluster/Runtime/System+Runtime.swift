import Simulation

// A machine that leaves its cluster: `kubeadm reset` has the runtime remove what its kubelet had made.

extension System {
  /// Removes all that the machine's runtime has for a kubelet.
  package mutating func clearRuntime() throws(Halt) {
    guard case .host(let name) = context.place else { return }
    _ = try perform(.clearRuntime(host: name))
  }
}
