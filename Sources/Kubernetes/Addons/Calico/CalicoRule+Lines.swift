// How a rule of a policy becomes rules of iptables (felix/rules/policy.go).
extension CalicoRule {
  var lines: [CalicoChain.Line] {
    var chain = CalicoChain("")
    var parts = kind.map { ["-p \($0)"] } ?? []
    let side = direction == .ingress ? "src" : "dst"
    let flag = direction == .ingress ? "--source" : "--destination"
    if !network.isEmpty { parts.append("\(flag) \(network)") }
    if let podSet { parts.append("-m set --match-set \(podSet.name) \(side)") }
    var ends = Self.groups(ports).map { "-m multiport --destination-ports \($0)" }
    ends += portSets.map { "-m set --match-set \($0.name) dst,dst" }
    var isSplit = false
    if ends.count > 1 {
      // One of several must hold: each sets a bit, which the last line asks for.
      isSplit = true
      chain.add("--jump MARK --set-mark 0x0/\(CalicoMark.both)")
      for end in ends {
        let prefix = end.contains("multiport") ? kind.map { "-p \($0) " } ?? "" : ""
        chain.add(CalicoMark.set(CalicoMark.all), when: prefix + end)
      }
    } else {
      parts += ends
    }
    if !exceptions.isEmpty {
      if !isSplit { chain.add("--jump MARK --set-mark \(CalicoMark.all)/\(CalicoMark.both)") }
      isSplit = true
      for hole in exceptions {
        chain.add(CalicoMark.clear(CalicoMark.all), when: "\(flag) \(hole)")
      }
    }
    if isSplit { parts.append(CalicoMark.isSet(CalicoMark.all)) }
    chain.add(CalicoMark.set(CalicoMark.accept), when: parts.joined(separator: " "))
    chain.add("--jump RETURN", when: CalicoMark.isSet(CalicoMark.accept))
    return chain.lines
  }

  /// As many ports as one match takes: fifteen, where a range counts twice.
  private static func groups(_ ports: [ClosedRange<UInt16>]) -> [String] {
    var groups: [[String]] = []
    var room = 0
    for range in ports {
      let need = range.count == 1 ? 1 : 2
      if room < need {
        groups.append([])
        room = 15
      }
      room -= need
      let text = "\(range.lowerBound)" + (need == 1 ? "" : ":\(range.upperBound)")
      groups[groups.count - 1].append(text)
    }
    return groups.map { $0.joined(separator: ",") }
  }
}
