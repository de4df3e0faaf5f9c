import Machines
import Resources
import Store

/// Builds Felix's chains in a node's filter table (felix/rules).
///
/// Its chains in other tables are omitted. They serve host endpoint policies and packets that
/// Calico routes, so they have no effect when flannel does the routing.
struct CalicoTable {
  private var chains: [CalicoChain] = []

  /// - Parameters:
  ///   - endpoints: the node's own pods, with the names of their devices.
  ///   - pods: all pods that have an address.
  static func rules(
    for endpoints: [(pod: Object<Pod>, device: String)], _ policies: [CalicoPolicy],
    among pods: [Object<Pod>], _ labels: [String: StringMap]
  ) -> PolicyRules {
    var table = CalicoTable()
    table.addFixedChains()
    let devices = endpoints.map(\.device).sorted { $0.precedes($1) }
    table.dispatch("cali-from-wl-dispatch", "--in-interface", "cali-fw-", devices)
    table.dispatch("cali-to-wl-dispatch", "--out-interface", "cali-tw-", devices)
    var active: [String: CalicoPolicy] = [:]
    for endpoint in endpoints {
      let selecting = policies.filter { $0.selects(endpoint.pod) }
      for policy in selecting { active[policy.name] = policy }
      table.chains.append(endpointChain(endpoint.device, endpoint.pod, selecting, .ingress))
      table.chains.append(endpointChain(endpoint.device, endpoint.pod, selecting, .egress))
    }
    let used = policies.filter { active[$0.name] != nil }
    for policy in used {
      table.chains += [policy.chain(.ingress), policy.chain(.egress)]
    }
    for profile in Set(endpoints.flatMap { profiles(of: $0.pod) }).sorted(by: { $0.precedes($1) }) {
      table.addProfile(profile)
    }
    var sets: [String: IPSet] = [:]
    for set in used.flatMap({ ($0.ingress ?? []) + ($0.egress ?? []) }).flatMap(\.sets)
    where sets[set.name] == nil {
      sets[set.name] = set.members(pods, labels)
    }
    let names = sets.keys.sorted { $0.precedes($1) }
    return PolicyRules(prefix: "cali", text: table.text, sets: names.compactMap { sets[$0] })
  }

  private var text: String {
    let calicoChains = chains.filter { $0.name.hasPrefix("cali-") }
    return "*filter\n" + calicoChains.map { ":\($0.name) - [0:0]\n" }.joined()
      + chains.map(\.text).joined() + "COMMIT\n"
  }

  private mutating func addFixedChains() {
    for hook in ["INPUT", "FORWARD", "OUTPUT"] {
      chains.append(CalicoChain(hook, [CalicoChain.Line(action: "--jump cali-\(hook)")]))
    }
    var end = CalicoChain("FORWARD")
    end.add(
      "--jump ACCEPT", when: CalicoMark.isSet(CalicoMark.accept),
      "Policy explicitly accepted packet.")
    end.add(CalicoMark.set(CalicoMark.accept))
    chains.append(end)

    var forward = CalicoChain("cali-FORWARD")
    forward.add("--jump MARK --set-mark 0/0x1a0000")
    forward.add("--jump cali-from-hep-forward", when: CalicoMark.isClear(CalicoMark.accept))
    forward.add("--jump cali-from-wl-dispatch", when: "--in-interface cali+")
    forward.add("--jump cali-to-wl-dispatch", when: "--out-interface cali+")
    forward.add("--jump cali-to-hep-forward")
    forward.add("--jump cali-cidr-block")
    var input = CalicoChain("cali-INPUT")
    input.add("--goto cali-wl-to-host", when: "--in-interface cali+")
    var output = CalicoChain("cali-OUTPUT")
    output.add("--jump ACCEPT", when: CalicoMark.isSet(CalicoMark.accept))
    // Traffic from the node itself to its pods is always allowed.
    output.add("--jump RETURN", when: "--out-interface cali+")
    input.add("--jump ACCEPT", when: CalicoMark.isSet(CalicoMark.accept))
    input.addHost("", "cali-from-host-endpoint")
    output.addHost("-m conntrack ! --ctstate DNAT", "cali-to-host-endpoint")
    var host = CalicoChain("cali-wl-to-host")
    host.add("--jump cali-from-wl-dispatch")
    host.add("--jump ACCEPT", "Configured DefaultEndpointToHostAction")
    chains += [forward, input, output, host]
    chains += [
      "cali-cidr-block", "cali-from-hep-forward", "cali-to-hep-forward", "cali-from-host-endpoint",
      "cali-to-host-endpoint",
    ].map { CalicoChain($0) }
  }

  /// Adds a chain that sends each device's packets to that device's chain. Devices whose names
  /// share the first character after the common prefix are grouped in a child chain.
  private mutating func dispatch(
    _ name: String, _ flag: String, _ prefix: String, _ devices: [String]
  ) {
    let dropUnknown = CalicoChain.Line(comments: ["Unknown interface"], action: "--jump DROP")
    func line(_ device: String) -> CalicoChain.Line {
      CalicoChain.Line(match: "\(flag) \(device)", action: "--goto \(prefix)\(device)")
    }
    let common =
      devices.first.map { first in
        devices.dropFirst().reduce(first) { $0.commonPrefix(with: $1) }
      } ?? ""
    var root = CalicoChain(name)
    var rest = devices[...]
    while let first = rest.first {
      let head = String(first.prefix(common.count + 1))
      let group = rest.prefix { $0.hasPrefix(head) }
      rest = rest.dropFirst(group.count)
      guard group.count > 1 else {
        root.lines.append(line(first))
        continue
      }
      let child = "\(name)-\(head.dropFirst(common.count))"
      root.lines.append(CalicoChain.Line(match: "\(flag) \(head)+", action: "--goto \(child)"))
      chains.append(CalicoChain(child, group.map(line) + [dropUnknown]))
    }
    root.lines.append(dropUnknown)
    chains.append(root)
  }

  /// The chain for a pod's ingress or egress: the policies that select the pod, in order. Without
  /// any, all traffic is allowed.
  private static func endpointChain(
    _ device: String, _ pod: Object<Pod>, _ policies: [CalicoPolicy],
    _ direction: CalicoRule.Direction
  ) -> CalicoChain {
    let isIngress = direction == .ingress
    var chain = CalicoChain((isIngress ? "cali-tw-" : "cali-fw-") + device)
    chain.add("--jump ACCEPT", when: "-m conntrack --ctstate RELATED,ESTABLISHED")
    chain.add("--jump DROP", when: "-m conntrack --ctstate INVALID")
    chain.add("--jump MARK --set-mark 0/0x30000")
    if !isIngress {
      chain.add(
        "--jump DROP", when: "-p 17 -m multiport --destination-ports 4789",
        "Drop VXLAN encapped packets originating in workloads")
      chain.add(
        "--jump DROP", when: "-p 4", "Drop IPinIP encapped packets originating in workloads")
    }
    let applicable = policies.filter { $0.rules(direction) != nil }
    if !applicable.isEmpty {
      chain.add(CalicoMark.clear(CalicoMark.pass), "Start of tier default")
      for policy in applicable {
        chain.add(
          "--jump \(policy.chainName(direction))", when: CalicoMark.isClear(CalicoMark.pass))
        chain.add(
          "--jump RETURN", when: CalicoMark.isSet(CalicoMark.accept), "Return if policy accepted")
      }
      chain.add(
        "--jump DROP", when: CalicoMark.isClear(CalicoMark.pass),
        "End of tier default. Drop if no policies passed packet")
    }
    for profile in profiles(of: pod) {
      chain.add("--jump " + CalicoName.chain(isIngress ? "cali-pri-" : "cali-pro-", profile))
      chain.add(
        "--jump RETURN", when: CalicoMark.isSet(CalicoMark.accept), "Return if profile accepted")
    }
    chain.add("--jump DROP", "Drop if no profiles matched")
    return chain
  }

  /// A pod's Calico profiles, one for its namespace and one for its ServiceAccount. The namespace's
  /// profile allows all traffic.
  private static func profiles(of pod: Object<Pod>) -> [String] {
    let account = pod.spec.serviceAccountName
    return ["kns.\(pod.namespace)"] + (account.isEmpty ? [] : ["ksa.\(pod.namespace).\(account)"])
  }

  private mutating func addProfile(_ profile: String) {
    let isNamespace = profile.hasPrefix("kns.")
    let lines = isNamespace ? [CalicoChain.Line(action: CalicoMark.set(CalicoMark.accept))] : []
    for (prefix, direction) in [("cali-pri-", "ingress"), ("cali-pro-", "egress")] {
      chains.append(
        CalicoChain.named(
          CalicoName.chain(prefix, profile), "Profile \(profile) \(direction)", lines))
    }
  }
}

extension CalicoChain {
  /// Appends the jump to a host endpoint chain. That chain is empty, because host endpoint policies
  /// are not simulated.
  fileprivate mutating func addHost(_ match: String, _ chain: String) {
    add("--jump MARK --set-mark 0/0x1b0000")
    add("--jump \(chain)", when: match)
    add(
      "--jump ACCEPT", when: CalicoMark.isSet(CalicoMark.accept),
      "Host endpoint policy accepted packet.")
  }
}

extension String {
  fileprivate func commonPrefix(with other: String) -> String {
    String(zip(self, other).prefix { $0 == $1 }.map(\.0))
  }
}
