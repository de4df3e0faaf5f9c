import Tree

/// The validation of a pod's host names, DNS settings and host ports, following `ValidatePodSpec`.
extension PodSpec {
  func validateNetwork(at path: String, _ errors: inout FieldErrors) {
    for name in ["hostname", "subdomain"] {
      guard let text = rest[name]?.string, !text.isEmpty else { continue }
      errors.check(text, "\(path).\(name)", with: NameRules.dns1123Label)
    }
    for (index, alias) in (rest["hostAliases"]?.array ?? []).enumerated() {
      errors.checkAddress(alias["ip"]?.string ?? "", "\(path).hostAliases[\(index)].ip")
    }
  }

  /// Validates `dnsConfig`, which must have a name server if `dnsPolicy` is None.
  func validateDNSConfig(at path: String, _ errors: inout FieldErrors) {
    let servers = (rest["dnsConfig"]?["nameservers"]?.array ?? []).compactMap(\.string)
    if dnsPolicy == "None" {
      if rest["dnsConfig"] == nil {
        errors.required(
          path + ".dnsConfig", "must provide `dnsConfig` when `dnsPolicy` is None")
      } else if servers.isEmpty {
        errors.required(
          path + ".dnsConfig.nameservers",
          "must provide at least one DNS nameserver when `dnsPolicy` is None")
      }
    }
    if servers.count > 3 {
      let list = servers.map(quoted).joined(separator: ", ")
      errors.invalid(
        path + ".dnsConfig.nameservers", "[]string{\(list)}",
        "must not have more than 3 nameservers")
    }
    for (index, server) in servers.enumerated() {
      errors.checkAddress(server, "\(path).dnsConfig.nameservers[\(index)]")
    }
  }

  /// Checks that host ports are unique, and that they equal the container ports under
  /// `hostNetwork`.
  func validateHostPorts(at path: String, _ errors: inout FieldErrors) {
    var taken: [String] = []
    for (containerIndex, container) in containers.enumerated() {
      for (index, port) in container.ports.enumerated() where port.hostPort != 0 {
        let key = "\(port.protocol)/\(port.hostIP)/\(port.hostPort)"
        let field = "\(path).containers[\(containerIndex)].ports[\(index)]"
        if taken.contains(key) {
          errors.duplicate(field + ".hostPort", quoted(key))
        } else {
          taken.append(key)
        }
        if hostNetwork, port.hostPort != port.containerPort {
          errors.invalid(
            field + ".hostPort", Int64(port.hostPort),
            "must match `containerPort` when `hostNetwork` is true")
        }
      }
    }
  }
}

extension FieldErrors {
  /// Checks that a string is an IP address (`IsValidIP`).
  mutating func checkAddress(_ text: String, _ path: String) {
    if HostRules.isAddress(text) { return }
    invalid(path, string: text, "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)")
  }

  /// Traffic cannot be sent to an unspecified, loopback or link-local address.
  mutating func checkRoutable(_ text: String, _ path: String) {
    for (prefix, problem) in [
      ("0.0.0.0", "unspecified (0.0.0.0)"),
      ("127.", "in the loopback range (127.0.0.0/8, ::1/128)"),
      ("169.254.", "in the link-local range (169.254.0.0/16, fe80::/10)"),
    ] where text.hasPrefix(prefix) {
      invalid(path, string: text, "may not be " + problem)
    }
  }
}
