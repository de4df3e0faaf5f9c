import Simulation

extension System {
  /// Removes all that the machine's runtime has for a kubelet (`kubeadm reset`).
  package mutating func clearRuntime() throws(Halt) {
    guard case .host(let name) = context.place else { return }
    _ = try perform(.clearRuntime(host: name))
  }
}
