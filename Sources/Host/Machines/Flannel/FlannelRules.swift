import Simulation
import Wire

// flanneld's iptables rules (its pkg/trafficmngr/iptables).
extension Fabric {
  /// `--iptables-resync`, in microseconds.
  private static let resyncPeriod: Int64 = 5_000_000

  /// Sets the time of flanneld's next resync after a node's rules change. The resync runs lazily,
  /// when the rules are next used.
  mutating func expectFlannelResync(in here: NamespaceID) {
    guard self[here].proxy?.flannelResync == nil else { return }
    let due = Instant(microseconds: now.microseconds + Self.resyncPeriod)
    self[here].proxy?.flannelResync = due
  }

  mutating func resyncFlannelIfDue(in here: NamespaceID) {
    guard let due = self[here].proxy?.flannelResync, due <= now,
      isFlanneldAwake(on: self[here].machine)
    else { return }
    ensureFlannelRules(in: here)
  }

  /// Rewrites flanneld's rules if one of them is missing.
  mutating func ensureFlannelRules(in here: NamespaceID) {
    guard let view = self[here].proxy, let present = self[here].netfilter else { return }
    self[here].proxy?.flannelResync = nil
    let desired: Netfilter = .flannel(view)
    if !present.hasRules(of: desired) { self[here].netfilter?.ensure(desired) }
  }
}

extension Netfilter {
  fileprivate static func flannel(_ view: ProxyView) -> Netfilter {
    var next = Netfilter()
    let pods = Rule.Inverted(value: view.node.clusterRange)
    let nonPods = Rule.Inverted(value: view.node.clusterRange, isInverted: true)
    let nodeSubnet = Rule.Inverted(value: view.subnet)
    let filter = next.ensureTable("filter")
    next.tables[filter].append(
      Rule(comment: "flanneld forward", .chain("FLANNEL-FWD")), to: "FORWARD")
    next.tables[filter].add(
      Chain(
        name: "FLANNEL-FWD", policy: nil,
        rules: [
          Rule.flannel("forward", from: pods, .accept), Rule.flannel("forward", to: pods, .accept),
        ]))
    let nat = next.ensureTable("nat")
    next.tables[nat].append(
      Rule(comment: "flanneld masq", .chain("FLANNEL-POSTRTG")), to: "POSTROUTING")
    let unicast = Rule.Inverted(value: CIDR(IPv4Address(224, 0, 0, 0), 4), isInverted: true)
    var marked = Rule(.return)
    marked.matches = [.mark(0x4000, mask: 0x4000, isInverted: false), .comment("flanneld masq")]
    next.tables[nat].add(
      Chain(
        name: "FLANNEL-POSTRTG", policy: nil,
        rules: [
          marked, Rule.flannel("masq", from: nodeSubnet, to: pods, .return),
          Rule.flannel("masq", from: pods, to: nodeSubnet, .return),
          Rule.flannel("masq", from: nonPods, to: nodeSubnet, .return),
          Rule.flannel("masq", from: pods, to: unicast, .masquerade(isRandom: true)),
          Rule.flannel("masq", from: nonPods, to: pods, .masquerade(isRandom: true)),
        ]))
    next.updateTracking()
    return next
  }
}

extension Rule {
  fileprivate static func flannel(
    _ purpose: String, from source: Inverted<CIDR>? = nil, to destination: Inverted<CIDR>? = nil,
    _ target: Target
  ) -> Rule {
    var rule = Rule(comment: "flanneld " + purpose, target)
    rule.source = source
    rule.destination = destination
    return rule
  }
}
