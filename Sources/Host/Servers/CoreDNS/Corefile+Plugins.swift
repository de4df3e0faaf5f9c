import Patterns
import Tree

// The setup function of each plugin (plugin/NAME/setup.go).
extension Corefile {
  mutating func configure(
    _ directive: CorefileDirective, _ server: inout Server, _ read: (String) -> String?
  ) throws(CorefileError) {
    let name = directive.name
    if name == "hosts" && server.hosts != nil || name == "kubernetes" && server.kubernetes != nil
      || name == "cache" && server.cache != nil
    {
      throw CorefileError(
        text: "plugin/\(name): this plugin can only be used once per Server Block")
    }
    switch name {
    case "errors": server.logsErrors = true
    case "loop": server.detectsLoops = true
    case "loadbalance": server.shufflesAnswers = true
    case "log":
      server.logsQueries = true
      if directive.arguments.contains(where: { $0 != "." }) { noteOption("log", "NAMES FORMAT") }
    case "health": addEndpoint("/health", port: 8080, directive)
    case "ready": addEndpoint("/ready", port: 8181, directive)
    case "prometheus": addEndpoint("/metrics", port: 9153, directive)
    case "reload":
      reloadSeconds = max(2, directive.arguments.first.map(NginxExchange.seconds) ?? 30)
    case "cache": return server.cache = try cache(directive, server)
    case "hosts": return server.hosts = try hosts(directive, server, read)
    case "kubernetes": return server.kubernetes = try kubernetes(directive, server)
    case "forward": return server.forwards.append(try forward(directive, read))
    case "template": return try addTemplate(directive, &server)
    case "rewrite":
      guard let rule = try CorefileRewrite(directive) else {
        return noteOption(name, directive.arguments.prefix(2).joined(separator: " "))
      }
      return server.rewrites.append(rule)
    default: return note(name)
    }
    for option in directive.block where option.name != "lameduck" { noteOption(name, option.name) }
  }

  private mutating func noteOption(_ plugin: String, _ option: String) {
    if let note = CorefileLimitations.option(option, of: plugin) { limitations.append(note) }
  }

  /// Handles an option that the plugin does not act on.
  private mutating func skip(
    _ option: CorefileDirective, of plugin: String
  ) throws(CorefileError) {
    guard CorefileLimitations.options["\(plugin) \(option.name)"] != nil else {
      throw option.error(plugin, "unknown property '\(option.name)'")
    }
    noteOption(plugin, option.name)
  }

  private mutating func addEndpoint(_ path: String, port: UInt16, _ directive: CorefileDirective) {
    let configuredPort = directive.arguments.first?.split(separator: ":").last.flatMap {
      UInt16($0)
    }
    httpEndpoints.append((configuredPort ?? port, path))
  }

  private func zones(_ words: some Collection<String>, or fallback: String) -> [String] {
    words.isEmpty ? [fallback] : words.map(Self.zone)
  }

  private func timeToLive(_ option: CorefileDirective, _ plugin: String) throws(CorefileError)
    -> UInt32
  {
    guard let seconds = option.arguments.first.flatMap({ UInt32($0) }) else {
      throw option.argumentError(plugin)
    }
    return seconds
  }

  private mutating func cache(
    _ directive: CorefileDirective, _ server: Server
  ) throws(CorefileError) -> Cache {
    let seconds = directive.arguments.first.flatMap { UInt32($0) }
    if seconds == 0 {
      throw CorefileError(text: "plugin/cache: cache TTL can not be zero or negative: 0")
    }
    let names = directive.arguments.dropFirst(seconds == nil ? 0 : 1)
    var cache = Cache(zones: zones(names, or: server.zone), seconds: seconds ?? 3600)
    for option in directive.block {
      let listed = zones(option.arguments.dropFirst(), or: "")
      switch (option.name, option.arguments.first) {
      case ("disable", "success"): cache.uncachedAnswers += listed
      case ("disable", "denial"): cache.uncachedDenials += listed
      default: try skip(option, of: "cache")
      }
    }
    return cache
  }

  private mutating func hosts(
    _ directive: CorefileDirective, _ server: Server, _ read: (String) -> String?
  ) throws(CorefileError) -> Hosts {
    var hosts = Hosts(
      zones: zones(directive.arguments.dropFirst(), or: server.zone),
      text: read(directive.arguments.first ?? "/etc/hosts") ?? "")
    for option in directive.block {
      switch option.name {
      case "fallthrough": hosts.fallthroughZones = zones(option.arguments, or: "")
      case "ttl": hosts.timeToLive = try timeToLive(option, "hosts")
      case "reload", "no_reverse": try skip(option, of: "hosts")
      default: hosts.text += "\n" + ([option.name] + option.arguments).joined(separator: " ")
      }
    }
    return hosts
  }

  private mutating func kubernetes(
    _ directive: CorefileDirective, _ server: Server
  ) throws(CorefileError) -> Kubernetes {
    var plugin = Kubernetes(zones: zones(directive.arguments, or: server.zone))
    guard plugin.zones.contains(where: { !$0.hasSuffix(".arpa") }) else {
      throw CorefileError(text: "plugin/kubernetes: non-reverse zone name must be used")
    }
    for option in directive.block {
      switch option.name {
      case "fallthrough": plugin.fallthroughZones = zones(option.arguments, or: "")
      case "ttl": plugin.timeToLive = try timeToLive(option, "kubernetes")
      case "namespaces": plugin.namespaces += option.arguments
      case "pods":
        guard let mode = option.arguments.first else { throw option.argumentError("kubernetes") }
        guard ["disabled", "insecure", "verified"].contains(mode) else {
          throw CorefileError(
            text:
              "plugin/kubernetes: wrong value for pods: \(mode),  must be one of: disabled, verified, insecure"
          )
        }
        plugin.servesPods = mode != "disabled"
        if mode == "verified" { noteOption("kubernetes", "pods verified") }
      default: try skip(option, of: "kubernetes")
      }
    }
    return plugin
  }

  private mutating func forward(
    _ directive: CorefileDirective, _ read: (String) -> String?
  ) throws(CorefileError) -> Forward {
    guard directive.arguments.count > 1 else { throw directive.argumentError("forward") }
    var forward = Forward(zone: Self.zone(directive.arguments[0]))
    for word in directive.arguments.dropFirst() {
      let isTLS = word.hasPrefix("tls://")
      if isTLS { note("tls", shownAs: "tls://") }
      let parts = word.dropFirst(isTLS || word.hasPrefix("dns://") ? 6 : 0).split(separator: ":")
      if let address = parts.first, Self.isAddress(address) {
        let port = parts.count > 1 && !isTLS ? UInt16(parts[1]) : nil
        forward.upstreams.append((String(address), port ?? 53))
      } else if parts.count > 2 {
        noteOption("forward", word)
      } else if let text = read(word) {
        for line in text.scannedLines {
          let words = line.split(whereSeparator: \.isWhitespace).map(String.init)
          if words.count > 1, words[0] == "nameserver" { forward.upstreams.append((words[1], 53)) }
        }
      } else {
        throw CorefileError(text: "plugin/forward: not an IP address or file: \(goQuoted(word))")
      }
    }
    if forward.upstreams.isEmpty {
      throw CorefileError(text: "plugin/forward: no nameservers found")
    }
    for option in directive.block {
      switch option.name {
      case "except": forward.exceptions += option.arguments.map(Self.zone)
      // These tune connections, which changes no answer.
      case "max_concurrent", "prefer_udp", "expire", "health_check", "max_fails": continue
      default: try skip(option, of: "forward")
      }
    }
    return forward
  }

  private mutating func addTemplate(
    _ directive: CorefileDirective, _ server: inout Server
  ) throws(CorefileError) {
    guard directive.arguments.count > 1 else { throw directive.argumentError("template") }
    var template = Template(
      type: directive.arguments[1], zones: zones(directive.arguments.dropFirst(2), or: server.zone))
    for option in directive.block {
      switch option.name {
      case "fallthrough": template.fallthroughZones = zones(option.arguments, or: "")
      case "rcode": template.code = option.arguments.first ?? ""
      case "match":
        for pattern in option.arguments {
          guard let regex = try? Regex(pattern, .perl) else {
            throw option.error("template", "could not parse regex: \(pattern)")
          }
          template.patterns.append(regex)
        }
      case "answer":
        for answer in option.arguments {
          let words = answer.filter { $0 != "{" && $0 != "}" }.split(separator: " ")
          guard words.count >= 3, words[0] == ".Name", words[words.count - 2] == "A",
            let address = words.last, Self.isAddress(address)
          else { return noteOption("template", "answer") }
          template.addresses.append((String(address), UInt32(words[1]) ?? 3600))
        }
      default: try skip(option, of: "template")
      }
    }
    server.templates.append(template)
  }
}
