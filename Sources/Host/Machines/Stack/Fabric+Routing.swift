import Simulation
import Wire

extension Fabric {
  /// Adds a routing decision to the current packet's trace, if the fabric's owner has asked to
  /// observe frames.
  mutating func recordRoute(_ decision: RouteDecision, _ here: NamespaceID) {
    guard outbox.observesFrames else { return }
    pendingHops.append(.route(decision, device: self[here].deviceName(decision.route.device)))
  }

  /// The routing decision for a destination: the local table, then the longest prefix of the main
  /// table.
  func lookup(_ destination: IPv4Address, in here: NamespaceID) -> Result<RouteDecision, Errno> {
    if let device = self[here].localDevice(destination) {
      var route = Route(CIDR(destination, 32), device: device)
      route.kind = .local
      route.scope = .host
      route.origin = .kernel
      route.source = destination
      return .success(RouteDecision(route: route, nextHop: destination))
    }
    if destination == .broadcast || self[here].broadcastDevice(destination) != nil {
      var route = Route(CIDR(destination, 32), device: self[here].broadcastDevice(destination) ?? 0)
      route.kind = .broadcast
      route.origin = .kernel
      return .success(RouteDecision(route: route, nextHop: destination))
    }
    let stored = storedRoute(destination, here)
    // The routes to other nodes' pod subnets are derived from flannel's leases instead of being
    // stored on every node. Such a shared route wins only if its prefix is strictly longer.
    if let shared = sharedRoute(destination, here),
      stored.map({ $0.destination.length < shared.destination.length }) ?? true
    {
      return .success(RouteDecision(route: shared, nextHop: shared.gateway ?? destination))
    }
    guard let route = stored else { return .failure(.networkUnreachable) }
    switch route.kind {
    case .blackhole: return .failure(.invalid)
    case .unreachable: return .failure(.hostUnreachable)
    case .prohibit: return .failure(.permission)
    default:
      // A gateway that is the device's own address means that the destination is on the link.
      let gateway: IPv4Address? = route.gateway.flatMap {
        self[here].localDevice($0) == route.device ? nil : $0
      }
      return .success(RouteDecision(route: route, nextHop: gateway ?? destination))
    }
  }

  /// The routes of the main table that cover a destination, the chosen one first. Empty for a local
  /// address.
  package func routes(to destination: IPv4Address, in here: NamespaceID) -> [Route] {
    // `live` is empty for a namespace that is only planned or was removed.
    guard !slots[here.index].live.isEmpty,
      case .success(let decision) = lookup(destination, in: here), decision.route.kind == .unicast
    else { return [] }
    let all: [Route] = self[here].routes + [sharedRoute(destination, here)].compactMap { $0 }
    let others: [Route] = all.filter {
      $0 != decision.route && $0.destination.contains(destination)
        && !Route.precedes($0, decision.route)
    }
    return [decision.route] + others.sorted(by: Route.precedes)
  }

  /// The stored route with the longest prefix that covers a destination. That is the first match,
  /// because routes are kept sorted by `Route.precedes`. A unicast route's device must be up.
  private func storedRoute(_ destination: IPv4Address, _ here: NamespaceID) -> Route? {
    for index in 0..<self[here].routes.count
    where self[here].routes[index].destination.contains(destination) {
      let device = self[here].routes[index].device
      if self[here].routes[index].kind != .unicast
        || self[InterfaceID(here, device)]?.isUp == true
      {
        return self[here].routes[index]
      }
    }
    return nil
  }

  /// The MTU toward a destination: the route's if it has one, otherwise the device's. With
  /// `learned`, which is for locally generated packets, a smaller learned path MTU takes
  /// precedence.
  func mtu(
    _ decision: RouteDecision, to destination: IPv4Address, learned: Bool, _ here: NamespaceID
  ) -> Int {
    let device = InterfaceID(here, decision.route.device)
    var mtu = decision.route.mtu ?? self[device]?.mtu ?? 1500
    if decision.isLocal { mtu = 65_536 }
    if learned {
      for entry in self[here].pathMTUs where entry.destination == destination && entry.expires > now
      {
        mtu = min(mtu, entry.mtu)
      }
    }
    return mtu
  }

  /// Remembers a smaller MTU for ten minutes (ip_rt_mtu_expires).
  mutating func learnMTU(_ mtu: Int, to destination: IPv4Address, _ here: NamespaceID) {
    // 552 is Linux's default for net.ipv4.route.min_pmtu.
    let mtu = max(mtu, 552)
    guard case .success(let decision) = lookup(destination, in: here),
      mtu < self.mtu(decision, to: destination, learned: true, here)
    else { return }
    let now = now
    self[here].pathMTUs.removeAll { $0.destination == destination || $0.expires <= now }
    self[here].pathMTUs.append(
      NetworkNamespace.PathMTU(
        destination: destination, mtu: mtu, expires: now.after(microseconds: 600_000_000)))
  }

  /// The source address of a locally generated packet.
  func sourceAddress(_ decision: RouteDecision, _ here: NamespaceID) -> IPv4Address? {
    if decision.isLocal { return decision.nextHop }
    return decision.route.source
      ?? self[here].address(of: decision.route.device, towards: decision.nextHop)
  }
}
