/// The chains that dockerd writes (libnetwork's bridge driver).
enum DockerRules {
  static func masquerade(_ network: DockerNetwork) -> String {
    "-A POSTROUTING -s \(network.subnet) ! -o \(network.bridge) -j MASQUERADE"
  }

  static func text(_ engine: DockerEngine) -> String {
    let networks = engine.networks.filter { !$0.subnet.isEmpty }
    var nat = [
      "*nat", ":PREROUTING ACCEPT [0:0]", ":INPUT ACCEPT [0:0]", ":OUTPUT ACCEPT [0:0]",
      ":POSTROUTING ACCEPT [0:0]", ":DOCKER - [0:0]",
      "-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER",
      "-A OUTPUT ! -d 127.0.0.0/8 -m addrtype --dst-type LOCAL -j DOCKER",
    ]
    for network in networks where !network.isInternal && network.vxlanID == 0 {
      nat.append(masquerade(network))
    }
    for container in engine.containers where container.isRunning {
      guard let endpoint = engine.externalEndpoint(of: container), !endpoint.address.isEmpty,
        let bridge = networks.first(where: { $0.name == endpoint.network })?.bridge
      else { continue }
      for port in container.ports where !port.address.contains(":") {
        let destination =
          port.address.isEmpty || port.address == "0.0.0.0" ? "" : "-d \(port.address)/32 "
        nat.append(
          "-A DOCKER \(destination)! -i \(bridge) -p \(port.transport) -m \(port.transport) --dport \(port.host) -j DNAT --to-destination \(endpoint.address):\(port.container)"
        )
      }
    }
    // Isolate the networks from each other, whatever the machine's forwarding policy.
    var filter = [
      "*filter", ":INPUT ACCEPT [0:0]", ":FORWARD ACCEPT [0:0]", ":OUTPUT ACCEPT [0:0]",
      ":DOCKER-ISOLATION-STAGE-1 - [0:0]", ":DOCKER-ISOLATION-STAGE-2 - [0:0]",
      "-A FORWARD -j DOCKER-ISOLATION-STAGE-1",
    ]
    for network in networks {
      filter.append(
        "-A DOCKER-ISOLATION-STAGE-1 -i \(network.bridge) ! -o \(network.bridge) -j DOCKER-ISOLATION-STAGE-2"
      )
    }
    filter.append("-A DOCKER-ISOLATION-STAGE-1 -j RETURN")
    for network in networks {
      filter.append("-A DOCKER-ISOLATION-STAGE-2 -o \(network.bridge) -j DROP")
    }
    filter.append("-A DOCKER-ISOLATION-STAGE-2 -j RETURN")
    return (nat + ["COMMIT"] + filter + ["COMMIT"]).joined(separator: "\n") + "\n"
  }
}
