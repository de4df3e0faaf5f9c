import Resources

/// A seccomp or AppArmor profile that has to be on the node.
enum SecurityProfile {
  case seccomp(file: String)
  case appArmor(name: String)

  /// The Localhost profiles of a container; its own security context overrides the pod's.
  static func all(of spec: Container, _ pod: Object<Pod>) -> [SecurityProfile] {
    func local(_ field: String) -> String? {
      (spec.rest["securityContext"]?[field] ?? pod.spec.securityContext[field])?[
        "localhostProfile"]?.string
    }
    var found: [SecurityProfile] = []
    if let name = local("appArmorProfile") {
      found.append(.appArmor(name: name))
    } else if !pod.metadata.annotations.isEmpty,
      let text = pod.metadata.annotations[
        "container.apparmor.security.beta.kubernetes.io/" + spec.name],
      text.hasPrefix("localhost/")
    {
      found.append(.appArmor(name: String(text.dropFirst("localhost/".count))))
    }
    if let file = local("seccompProfile") {
      found.append(.seccomp(file: "/var/lib/kubelet/seccomp/" + file))
    }
    return found
  }
}
