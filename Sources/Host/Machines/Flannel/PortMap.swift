import Wire

/// A pod's `hostPort` mappings, as the CNI plugin portmap receives them.
package struct PortMap: Hashable, Sendable {
  package struct Port: Hashable, Sendable {
    /// `tcp` or `udp`.
    package let transport: String
    /// The `hostIP`; empty for all of the machine's addresses.
    package let address: String
    package let hostPort: UInt16
    package let containerPort: UInt16

    package init(transport: String, address: String, outer: UInt16, inner: UInt16) {
      self.transport = transport
      self.address = address
      self.hostPort = outer
      self.containerPort = inner
    }
  }

  /// The name of flannel's network in its CNI configuration.
  package static let network = "cbr0"

  package let sandbox: String
  /// The pod's DNAT chain: `CNI-DN-` and 21 digits that derive from the network and the sandbox.
  package let chain: String
  package let address: IPv4Address
  package let ports: [Port]

  package init(sandbox: String, chain: String, address: IPv4Address, ports: [Port]) {
    self.sandbox = sandbox
    self.chain = chain
    self.address = address
    self.ports = ports
  }

  /// The jumps into the chain, and the chain's rules (plugins/meta/portmap/portmap_iptables.go).
  fileprivate func lines(_ subnet: CIDR) -> [String] {
    let name = "dnat name: \\\"\(Self.network)\\\" id: \\\"\(sandbox)\\\""
    var lines: [String] = []
    for transport in ["tcp", "udp"] {
      let numbers = ports.filter { $0.transport == transport }.map { String($0.hostPort) }
      if numbers.isEmpty { continue }
      lines.append(
        "-A CNI-HOSTPORT-DNAT -p \(transport) -m comment --comment \"\(name)\" -m multiport --dports \(numbers.joined(separator: ",")) -j \(chain)"
      )
    }
    for port in ports {
      let destination = port.address.isEmpty ? "" : "-d \(port.address)/32 "
      let match = "-p \(port.transport) -m \(port.transport) --dport \(port.hostPort)"
      lines += [
        "-A \(chain) -s \(subnet) \(destination)\(match) -j CNI-HOSTPORT-SETMARK",
        "-A \(chain) -s 127.0.0.1/32 \(destination)\(match) -j CNI-HOSTPORT-SETMARK",
        "-A \(chain) \(destination)\(match) -j DNAT --to-destination \(address):\(port.containerPort)",
      ]
    }
    return lines
  }

  /// All of the plugin's chains on a machine and the jumps to them, in `iptables-save` format.
  fileprivate static func text(_ maps: [PortMap], _ subnet: CIDR) -> String {
    let chains =
      ["CNI-HOSTPORT-DNAT", "CNI-HOSTPORT-MASQ", "CNI-HOSTPORT-SETMARK"] + maps.map(\.chain)
    return
      (["*nat"] + chains.map { ":\($0) - [0:0]" } + [
        "-A PREROUTING -m addrtype --dst-type LOCAL -j CNI-HOSTPORT-DNAT",
        "-A OUTPUT -m addrtype --dst-type LOCAL -j CNI-HOSTPORT-DNAT",
        "-A POSTROUTING -m comment --comment \"CNI portfwd requiring masquerade\" -j CNI-HOSTPORT-MASQ",
        "-A CNI-HOSTPORT-MASQ -m mark --mark 0x2000/0x2000 -j MASQUERADE",
        "-A CNI-HOSTPORT-SETMARK -m comment --comment \"CNI portfwd masquerade mark\" -j MARK --set-xmark 0x2000/0x2000",
      ] + maps.flatMap { $0.lines(subnet) } + ["COMMIT"]).joined(separator: "\n") + "\n"
  }
}

extension Fabric {
  /// Installs the rules for a machine's host ports, and removes the chains of deleted pods.
  package mutating func mapPorts(_ maps: [PortMap], on machine: MachineID) {
    let here = machines[machine.index].namespace
    guard let subnet = podNetworks[machine.index]?.subnet else { return }
    // The plugin lets connections to 127.0.0.1 reach the pods' bridge.
    if let bridge = podNetworks[machine.index].flatMap({ self[here].device(named: $0.bridge) }) {
      self[here].devices[bridge]?.settings.routeLocalnet = true
    }
    // Only the masquerading jump must come before other programs' rules.
    ensureRules(PortMap.text(maps, subnet), prepending: ["POSTROUTING"], in: here)
    guard let nat = self[here].netfilter?.ensureTable("nat") else { return }
    let names: [String] = self[here].netfilter?.tables[nat].chains.map(\.name) ?? []
    let used: [String] = maps.map(\.chain)
    self[here].netfilter?.tables[nat].removeAll(
      names.filter { $0.hasPrefix("CNI-DN-") && !used.contains($0) })
  }
}
