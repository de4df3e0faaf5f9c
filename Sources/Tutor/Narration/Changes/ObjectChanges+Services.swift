import Cluster
import Messages
import Resources
import Tree

// A Service's ready endpoints, and the proxy rules that follow them.
extension ObjectChanges {
  var endpoints: [VisibleChange] {
    guard let service = write.record.metadata.labels[EndpointSlice.serviceLabel] else { return [] }
    let key = ObjectKey(write.key.namespace, service)
    let name: String = Self.name("Service", key).english
    var (added, removed): ([Endpoint], [Endpoint]) = difference(in: Self.ready)
    func change(_ kind: VisibleChange.Kind, by actor: String, _ text: Text) -> VisibleChange {
      VisibleChange(
        kind, Text(name: actor), portChange(kind, of: name) ?? text,
        .object(kind: Catalog.services, key))
    }
    var found: [VisibleChange] = []
    if !added.isEmpty {
      let pods: Text = Self.list(added.map(\.title))
      found.append(
        change(
          .endpointAdded, by: actor,
          Text(
            "adds \(pods.english) to the ready endpoints of \(name)",
            "将 \(pods.chinese) 加入 \(name) 的就绪端点")))
    }
    if !removed.isEmpty {
      let pods: Text = Self.list(removed.map(\.title))
      found.append(
        change(
          .endpointRemoved, by: actor,
          Text(
            "removes \(pods.english) from the ready endpoints of \(name)",
            "将 \(pods.chinese) 移出 \(name) 的就绪端点")
        ).because(reason(forRemoving: removed[0])))
    }
    (added, removed) = difference(in: Self.routed)
    guard !added.isEmpty || !removed.isEmpty, let nodes = proxyNodes(for: key) else { return found }
    if !added.isEmpty {
      let addresses: Text = Self.list(added.flatMap(\.addresses))
      found.append(
        change(
          .ruleAdded, by: "kube-proxy",
          Text(
            "\(nodes.english)adds \(addresses.english) to its rules for \(name)",
            "\(nodes.chinese)将 \(addresses.chinese) 加入 \(name) 的转发规则")))
    }
    if !removed.isEmpty {
      let addresses: Text = Self.list(removed.flatMap(\.addresses))
      found.append(
        change(
          .ruleRemoved, by: "kube-proxy",
          Text(
            "\(nodes.english)removes \(addresses.english) from its rules for \(name)",
            "\(nodes.chinese)将 \(addresses.chinese) 移出 \(name) 的转发规则")))
    }
    return found
  }

  /// Words a change as a port change if this write is part of one, and otherwise returns nil.
  /// Changing a Service's ports replaces its EndpointSlice, which would otherwise read as the same
  /// pods being added and then removed.
  private func portChange(_ kind: VisibleChange.Kind, of service: String) -> Text? {
    guard case .counterpart(let other)? = entry.rationale?.fact,
      let slice = write.record as? Object<EndpointSlice>
    else { return nil }
    let slices: [EndpointSlice] = write.new == nil ? [slice.body, other] : [other, slice.body]
    let ports: [String] = slices.map { slice in
      slice.ports.map { port in
        let tree: Value = port.tree
        let name: String = tree["name"]?.string ?? ""
        let transport: String = tree["protocol"]?.string ?? "TCP"
        return (name.isEmpty ? "" : name + ":") + "\(tree["port"]?.int ?? 0)"
          + (transport == "TCP" ? "" : "/" + transport)
      }.joined(separator: ",")
    }
    let edit: String = ports.joined(separator: " -> ")
    return switch kind {
    case .endpointAdded:
      Text("changes the endpoint port of \(service): \(edit)", "修改 \(service) 的端点端口：\(edit)")
    case .ruleAdded:
      Text(
        "adds rules for the new endpoint port of \(service): \(edit)",
        "为 \(service) 的新端点端口添加转发规则：\(edit)")
    case .endpointRemoved:
      Text(
        "finishes changing the endpoint port of \(service): \(edit)",
        "完成 \(service) 端点端口的修改：\(edit)")
    default:
      Text(
        "now forwards \(service) only to port \(ports[1])", "现在只把 \(service) 的流量转发到端口 \(ports[1])")
    }
  }

  private func reason(forRemoving endpoint: Endpoint) -> Text? {
    guard endpoint.targetRef != nil,
      let now = (write.new as? Object<EndpointSlice>)?.body.endpoints.first(where: {
        $0.addresses == endpoint.addresses
      })
    else { return nil }
    return now.conditions.terminating == true
      ? Text("\(endpoint.title) is terminating.", "\(endpoint.title) 正在终止。")
      : Text(
        "\(endpoint.title) is not ready, and a Service sends traffic only to ready pods.",
        "\(endpoint.title) 未就绪，而 Service 只把流量发给就绪的 Pod。")
  }

  /// Returns a phrase such as "(not on node-1) " that names the nodes whose kube-proxy is stopped,
  /// or an empty phrase if none is. Returns nil if no node updates its rules for the Service.
  private func proxyNodes(for key: ObjectKey) -> Text? {
    let isHeadless: Bool =
      write.record.metadata.labels["service.kubernetes.io/headless"] != nil
      || reader.world.api.store.get(Service.self, key)?.spec.clusterIP == "None"
    let stopped: [String] = reader.stoppedProxies(at: entry)
    guard !isHeadless, stopped.count < reader.world.kubelets.names.count else { return nil }
    guard !stopped.isEmpty else { return Text("", "") }
    let names: Text = Self.list(stopped)
    return Text("(not on \(names.english)) ", "（不包括 \(names.chinese) 上的）")
  }

  private func difference(in list: ((any Record)?) -> [Endpoint])
    -> (added: [Endpoint], removed: [Endpoint])
  {
    let old: [Endpoint] = list(write.old)
    let new: [Endpoint] = list(write.new)
    let before: Set<[String]> = Set(old.map(\.addresses))
    let after: Set<[String]> = Set(new.map(\.addresses))
    return (
      new.filter { !before.contains($0.addresses) }, old.filter { !after.contains($0.addresses) }
    )
  }

  /// Returns the endpoints that kube-proxy routes to: the ready ones or, if there are none, the
  /// terminating ones that are still serving.
  private static func routed(_ record: (any Record)?) -> [Endpoint] {
    let ready: [Endpoint] = ready(record)
    guard ready.isEmpty, let slice = record as? Object<EndpointSlice> else { return ready }
    return slice.body.endpoints.filter {
      $0.conditions.serving == true && $0.conditions.terminating == true
    }
  }

  private static func ready(_ record: (any Record)?) -> [Endpoint] {
    (record as? Object<EndpointSlice>)?.body.endpoints.filter { $0.conditions.ready != false } ?? []
  }

  private static func list(_ names: [String]) -> Text {
    let shown: ArraySlice<String> = names.prefix(3)
    let more: Int = names.count - shown.count
    return Text(
      shown.joined(separator: ", ") + (more > 0 ? " and \(more) more" : ""),
      shown.joined(separator: "、") + (more > 0 ? " 等 \(names.count) 项" : ""))
  }
}

extension Endpoint {
  /// The pod's name, or else the address.
  package var title: String { targetRef?.name ?? addresses.joined(separator: ",") }
}
