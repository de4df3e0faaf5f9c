// Renders a policy rule as iptables rules (felix/rules/policy.go).
extension CalicoRule {
  var lines: [CalicoChain.Line] {
    var chain = CalicoChain("")
    var parts = kind.map { ["-p \($0)"] } ?? []
    let side = direction == .ingress ? "src" : "dst"
    let flag = direction == .ingress ? "--source" : "--destination"
    if !network.isEmpty { parts.append("\(flag) \(network)") }
    if let podSet { parts.append("-m set --match-set \(podSet.name) \(side)") }
    var portMatches = Self.groups(ports).map { "-m multiport --destination-ports \($0)" }
    portMatches += portSets.map { "-m set --match-set \($0.name) dst,dst" }
    var usesScratchMark = false
    if portMatches.count > 1 {
      // Any one port match suffices. Each sets a mark bit, which the final rule tests.
      usesScratchMark = true
      chain.add("--jump MARK --set-mark 0x0/\(CalicoMark.both)")
      for portMatch in portMatches {
        let prefix = portMatch.contains("multiport") ? kind.map { "-p \($0) " } ?? "" : ""
        chain.add(CalicoMark.set(CalicoMark.all), when: prefix + portMatch)
      }
    } else {
      parts += portMatches
    }
    if !exceptions.isEmpty {
      if !usesScratchMark {
        chain.add("--jump MARK --set-mark \(CalicoMark.all)/\(CalicoMark.both)")
      }
      usesScratchMark = true
      for exception in exceptions {
        chain.add(CalicoMark.clear(CalicoMark.all), when: "\(flag) \(exception)")
      }
    }
    if usesScratchMark { parts.append(CalicoMark.isSet(CalicoMark.all)) }
    chain.add(CalicoMark.set(CalicoMark.accept), when: parts.joined(separator: " "))
    chain.add("--jump RETURN", when: CalicoMark.isSet(CalicoMark.accept))
    return chain.lines
  }

  /// Splits ports into multiport matches, each of which holds 15 ports. A range counts as two.
  private static func groups(_ ports: [ClosedRange<UInt16>]) -> [String] {
    var groups: [[String]] = []
    var slotsLeft = 0
    for range in ports {
      let slotsNeeded = range.count == 1 ? 1 : 2
      if slotsLeft < slotsNeeded {
        groups.append([])
        slotsLeft = 15
      }
      slotsLeft -= slotsNeeded
      let text = "\(range.lowerBound)" + (slotsNeeded == 1 ? "" : ":\(range.upperBound)")
      groups[groups.count - 1].append(text)
    }
    return groups.map { $0.joined(separator: ",") }
  }
}
