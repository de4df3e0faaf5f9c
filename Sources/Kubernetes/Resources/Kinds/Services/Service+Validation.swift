import Tree
import Wire

/// The validation of Services, following `ValidateService`.
extension Service {
  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    let isHeadless = spec.clusterIP == "None"
    if spec.ports.isEmpty, !isHeadless, spec.type != "ExternalName" {
      errors.required("spec.ports")
    }
    switch spec.type {
    case "LoadBalancer", "NodePort":
      if isHeadless {
        errors.invalid(
          "spec.clusterIPs[0]", string: "None", "may not be set to 'None' for \(spec.type) services"
        )
      }
    case "ExternalName":
      if spec.externalName.isEmpty {
        errors.required("spec.externalName")
      } else {
        let name = String(spec.externalName.dropLast(spec.externalName.hasSuffix(".") ? 1 : 0))
        errors.check(name, "spec.externalName", with: NameRules.dns1123Subdomain)
      }
    default: break
    }
    validatePorts(isHeadless: isHeadless, &errors)
    validateTraffic(&errors)
    errors.checkLabels(spec.selector, "spec.selector")
    errors.checkOneOf(spec.sessionAffinity, "spec.sessionAffinity", "ClientIP", "None")
    errors.checkOneOf(
      spec.type, "spec.type", "ClusterIP", "ExternalName", "LoadBalancer", "NodePort")
  }

  /// Validates session affinity, external IPs, traffic policies, IP families and source ranges.
  private func validateTraffic(_ errors: inout FieldErrors) {
    if spec.sessionAffinity == "ClientIP",
      let seconds = spec.rest["sessionAffinityConfig"]?["clientIP"]?["timeoutSeconds"]?.int,
      seconds <= 0 || seconds > 86400
    {
      errors.invalid(
        "spec.sessionAffinityConfig.clientIP.timeoutSeconds", seconds,
        "must be greater than 0 and less than 86400")
    }
    for (index, address) in spec.externalIPs.enumerated() {
      errors.checkAddress(address, "spec.externalIPs[\(index)]")
      errors.checkRoutable(address, "spec.externalIPs[\(index)]")
    }
    let isExternal =
      ["NodePort", "LoadBalancer"].contains(spec.type)
      || spec.type == "ClusterIP" && !spec.externalIPs.isEmpty
    if !spec.externalTrafficPolicy.isEmpty {
      if !isExternal {
        errors.invalid(
          "spec.externalTrafficPolicy", string: spec.externalTrafficPolicy,
          "may only be set for externally-accessible services")
      } else if !["Cluster", "Local"].contains(spec.externalTrafficPolicy) {
        errors.unsupported(
          "spec.externalTrafficPolicy", spec.externalTrafficPolicy, ["Cluster", "Local"])
      }
    }
    errors.checkOneOf(spec.internalTrafficPolicy, "spec.internalTrafficPolicy", "Cluster", "Local")
    errors.checkOneOf(
      spec.ipFamilyPolicy, "spec.ipFamilyPolicy", "PreferDualStack", "RequireDualStack",
      "SingleStack")
    for (index, family) in spec.ipFamilies.enumerated() {
      errors.checkOneOf(family, "spec.ipFamilies[\(index)]", "IPv4", "IPv6")
    }
    let ranges: [String] = spec.rest["loadBalancerSourceRanges"]?.array?.compactMap(\.string) ?? []
    for (index, range) in ranges.enumerated()
    where !range.contains("/") || !range.contains(":") && CIDR(parsing: range.trimmingSpaces) == nil
    {
      errors.invalid(
        "spec.LoadBalancerSourceRanges[\(index)]", string: range,
        "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)")
    }
    if spec.type != "LoadBalancer", !ranges.isEmpty {
      errors.forbidden(
        "spec.LoadBalancerSourceRanges", "may only be used when `type` is 'LoadBalancer'")
    }
  }

  private func validatePorts(isHeadless: Bool, _ errors: inout FieldErrors) {
    for (index, port) in spec.ports.enumerated() {
      let path = "spec.ports[\(index)]"
      if port.name.isEmpty {
        if spec.ports.count > 1 { errors.required(path + ".name") }
      } else {
        errors.check(port.name, path + ".name", with: NameRules.dns1123Label)
        if spec.ports[..<index].contains(where: { $0.name == port.name }) {
          errors.duplicate(path + ".name", quoted(port.name))
        }
      }
      errors.checkPort(Int64(port.port), path + ".port")
      errors.checkOneOf(port.protocol, path + ".protocol", "SCTP", "TCP", "UDP")
      switch port.targetPort {
      case .int(let number)?: errors.checkPort(Int64(number), path + ".targetPort")
      case .string(let name)?:
        errors.check(name, path + ".targetPort", with: NameRules.portName)
      case nil: break
      }
      if port.nodePort != 0, spec.type == "ClusterIP" {
        errors.forbidden(path + ".nodePort", "may not be used when `type` is 'ClusterIP'")
      }
      let isRepeated = spec.ports[..<index].contains {
        $0.port == port.port && $0.protocol == port.protocol
      }
      if isRepeated {
        errors.duplicate(
          path,
          "core.ServicePort{Name:\"\", Protocol:\(quoted(port.protocol)), AppProtocol:(*string)(nil), Port:\(port.port), TargetPort:intstr.IntOrString{Type:0, IntVal:0, StrVal:\"\"}, NodePort:0}"
        )
      }
    }
  }

  public func validateUpdate(from old: Service, _ metadata: Metadata, _ errors: inout FieldErrors) {
    let usesAddress = spec.type != "ExternalName" && old.spec.type != "ExternalName"
    if usesAddress, !old.spec.clusterIP.isEmpty, spec.clusterIP != old.spec.clusterIP {
      errors.invalid(
        "spec.clusterIPs[0]", "[]string{\(quoted(spec.clusterIP))}", "may not change once set")
    }
    let balancerClass = spec.rest["loadBalancerClass"]?.string
    if spec.type == "LoadBalancer", old.spec.type == "LoadBalancer",
      balancerClass != old.spec.rest["loadBalancerClass"]?.string
    {
      errors.invalid(
        "spec.loadBalancerClass", string: balancerClass ?? "null", "may not change once set")
    }
  }
}
