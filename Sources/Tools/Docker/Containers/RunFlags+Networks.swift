import Cluster
import Flags
import Tree
import Wire

// The flags of `docker run` for networks, names and ports.
extension RunFlags {
  static func applyNetworks(
    _ flags: ParsedFlags, to options: inout DockerCreateOptions, _ docker: inout DockerClient
  ) throws(Halt) {
    var endpoints: [DockerEndpoint] = []
    for text in flags.list("network") + flags.list("net") {
      let endpoint = try endpoint(text, &docker)
      if endpoints.contains(where: { $0.network == endpoint.network }) {
        throw docker.usageError("network \(goQuoted(endpoint.network)) is specified multiple times")
      }
      endpoints.append(endpoint)
    }
    let isUserDefined = endpoints.map {
      !["default", "bridge", "host", "none"].contains($0.network)
        && !$0.network.hasPrefix("container:")
    }
    if isUserDefined.contains(true), isUserDefined.contains(false) {
      throw docker.usageError(
        "conflicting options: cannot attach both user-defined and non-user-defined network-modes")
    }
    options.network = endpoints.first?.network ?? "default"
    options.otherNetworks = Array(endpoints.dropFirst())
    options.aliases =
      (endpoints.first?.aliases ?? []) + flags.list("network-alias") + flags.list("net-alias")
    if !options.aliases.isEmpty, isUserDefined.first != true {
      throw docker.usageError("network-scoped aliases are only supported for user-defined networks")
    }
    options.address = flags.isSet("ip") ? flags.string("ip") : endpoints.first?.staticAddress ?? ""
    for text in flags.list("publish") { options.ports += try ports(text, &docker) }
    if options.network == "host", !options.ports.isEmpty {
      docker.system.printError(
        "WARNING: Published ports are discarded when using host network mode")
    }
    for text in flags.list("expose") {
      if text.contains(":") { throw docker.usageError("invalid port format for --expose: \(text)") }
      options.exposed += try ports(text, &docker).map { "\($0.container)/\($0.transport)" }
    }
    for text in flags.list("add-host") { options.hosts.append(try extraHost(text, docker)) }
    for text in flags.list("dns") where !isAddress(text) {
      throw docker.invalid(text, for: "--dns", "IP address is not correctly formatted: \(text)")
    }
    options.dns = flags.list("dns")
    options.dnsSearch = flags.list("dns-search")
    options.dnsOptions = flags.list("dns-option") + flags.list("dns-opt")
    for link in flags.list("link") { options.hosts += try hosts(ofLink: link, options, &docker) }
  }

  /// `NETWORK`, or `name=NETWORK,alias=NAME,ip=ADDRESS`.
  private static func endpoint(
    _ text: String, _ docker: inout DockerClient
  ) throws(Halt) -> DockerEndpoint {
    guard text.contains("=") else { return DockerEndpoint(network: text) }
    var endpoint = DockerEndpoint(network: "")
    for (key, value) in CommaSeparated.split(text).map(splitAssignment) {
      switch key {
      case "name": endpoint.network = value
      case "alias": endpoint.aliases.append(value)
      case "ip": endpoint.staticAddress = value
      case "ip6", "mac-address", "link-local-ip", "driver-opt", "gw-priority":
        docker.report(flag: "network", value: key)
      default: throw docker.invalid(text, for: "--network", "invalid field key \(key)")
      }
    }
    guard !endpoint.network.isEmpty else {
      throw docker.invalid(text, for: "--network", "network name/id is not specified")
    }
    return endpoint
  }

  /// IPv6 addresses are only checked for their characters.
  static func isAddress(_ text: String) -> Bool {
    IPv4Address(parsing: text, as: .strict) != nil
      || text.count { $0 == ":" } > 1 && text.allSatisfy { $0.isHexDigit || ":.".contains($0) }
  }

  private static func extraHost(_ text: String, _ docker: DockerClient) throws(Halt) -> String {
    let separator: Character = text.contains("=") ? "=" : ":"
    let name = text.prefix { $0 != separator }
    guard !name.isEmpty, name.count < text.count, !name.contains(":") else {
      throw docker.invalid(text, for: "--add-host", "bad format for add-host: \(goQuoted(text))")
    }
    let address = text.dropFirst(name.count + 1).filter { $0 != "[" && $0 != "]" }
    guard address == "host-gateway" || isAddress(address) else {
      throw docker.invalid(
        text, for: "--add-host", "invalid IP address in add-host: \(goQuoted(address))")
    }
    return "\(name):\(address)"
  }

  /// The entries of `/etc/hosts` for `--link NAME[:ALIAS]`.
  private static func hosts(
    ofLink link: String, _ options: DockerCreateOptions, _ docker: inout DockerClient
  ) throws(Halt) -> [String] {
    let parts = link.split(separator: ":").map(String.init)
    let name = parts.first ?? link
    let alias = parts.last ?? link
    guard case .success(.container(let linked)) = try docker.try(.container(name)) else {
      throw docker.usageError(
        "Error response from daemon: could not get container for \(name): No such container: \(name)"
      )
    }
    let endpoint =
      linked.endpoints.first { $0.network == options.network } ?? linked.endpoints.first
    guard linked.isRunning, let address = endpoint?.address else {
      throw docker.usageError(
        "Error response from daemon: Cannot link to a non running container: /\(linked.name) AS /\(options.name)/\(alias)"
      )
    }
    docker.report(feature: "--link", shownAs: "--link (ALIAS_*)")
    return (alias == linked.name ? [alias] : [alias, linked.name]).map { "\($0):\(address)" }
  }
}
