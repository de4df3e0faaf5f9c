import Tree

import struct Wire.IPv4Address

/// The validation of Ingresses, following `ValidateIngressSpec`.
extension Ingress {
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    if spec.rules.isEmpty, spec.defaultBackend == nil {
      errors.invalid(
        "spec", "[]networking.IngressRule(nil)",
        "either `defaultBackend` or `rules` must be specified")
    }
    spec.defaultBackend?.validate(at: "spec.defaultBackend", &errors)
    for (index, rule) in spec.rules.enumerated() {
      rule.validate(at: "spec.rules[\(index)]", &errors)
    }
    for (index, tls) in spec.tls.enumerated() {
      for (hostIndex, host) in tls.hosts.enumerated() {
        for problem in HostRules.problems(host) {
          errors.invalid("spec.tls[\(index)].hosts[\(hostIndex)]", string: host, problem)
        }
      }
      if !tls.secretName.isEmpty {
        errors.check(
          tls.secretName, "spec.tls[\(index)].secretName", with: NameRules.dns1123Subdomain)
      }
    }
    if let name = spec.ingressClassName {
      errors.check(name, "spec.ingressClassName", with: NameRules.dns1123Subdomain)
      if let annotation = metadata.annotations["kubernetes.io/ingress.class"], annotation != name {
        errors.invalid(
          "annotations.kubernetes.io/ingress.class", string: annotation,
          "must match `ingressClassName` when both are specified")
      }
    }
  }
}

/// The rules for host names: `www.example.com` or `*.example.com`.
enum HostRules {
  static func problems(_ host: String) -> [String] {
    host.contains("*") ? NameRules.wildcardDNS1123Subdomain(host) : NameRules.dns1123Subdomain(host)
  }

  /// True for an IPv4 address, or for anything with two or more colons, which is taken as IPv6.
  static func isAddress(_ text: String) -> Bool {
    IPv4Address(parsing: text) != nil || text.count { $0 == ":" } > 1
  }
}

extension IngressRule {
  func validate(at path: String, _ errors: inout FieldErrors) {
    if !host.isEmpty {
      if HostRules.isAddress(host) {
        errors.invalid(path + ".host", string: host, "must be a DNS name, not an IP address")
      }
      for problem in HostRules.problems(host) {
        errors.invalid(path + ".host", string: host, problem)
      }
    }
    guard let http else { return }
    if http.paths.isEmpty { errors.required(path + ".http.paths") }
    for (index, entry) in http.paths.enumerated() {
      entry.validate(at: "\(path).http.paths[\(index)]", &errors)
    }
  }
}

extension IngressPath {
  func validate(at fieldPath: String, _ errors: inout FieldErrors) {
    guard let pathType else {
      return errors.required(fieldPath + ".pathType", "pathType must be specified")
    }
    let types = ["Exact", "ImplementationSpecific", "Prefix"]
    switch pathType {
    case "Exact", "Prefix":
      if !path.hasPrefix("/") {
        errors.invalid(fieldPath + ".path", string: path, "must be an absolute path")
      }
      for part in ["//", "/./", "/../", "%2f", "%2F"] where path.contains(part) {
        errors.invalid(fieldPath + ".path", string: path, "must not contain '\(part)'")
      }
      for end in ["/..", "/."] where path.hasSuffix(end) {
        errors.invalid(fieldPath + ".path", string: path, "cannot end with '\(end)'")
      }
    case "ImplementationSpecific":
      if !path.isEmpty, !path.hasPrefix("/") {
        errors.invalid(fieldPath + ".path", string: path, "must be an absolute path")
      }
    default: errors.unsupported(fieldPath + ".pathType", pathType, types)
    }
    backend.validate(at: fieldPath + ".backend", &errors)
  }
}

extension IngressBackend {
  func validate(at path: String, _ errors: inout FieldErrors) {
    switch (service, resource.isNull) {
    case (_?, false):
      errors.invalid(path, "\"\"", "cannot set both resource and service backends")
    case (nil, false):
      for name in ["kind", "name"] where (resource[name]?.string ?? "").isEmpty {
        errors.required("\(path).resource.\(name)")
      }
    case (let service?, true): validate(service, at: path, &errors)
    case (nil, true): errors.invalid(path, "\"\"", "resource or service backend is required")
    }
  }

  private func validate(
    _ service: IngressService, at path: String, _ errors: inout FieldErrors
  ) {
    if service.name.isEmpty {
      errors.required(path + ".service.name")
    } else {
      errors.check(service.name, path + ".service.name", with: NameRules.dns1035Label)
    }
    switch (service.port.name.isEmpty, service.port.number) {
    case (false, 1...), (false, ..<0):
      errors.invalid(path, "\"\"", "cannot set both port name & port number")
    case (false, _):
      errors.check(service.port.name, path + ".service.port.name", with: NameRules.portName)
    case (true, 0): errors.required(path, "port name or number is required")
    case (true, let number): errors.checkPort(Int64(number), path + ".service.port.number")
    }
  }
}
