import Hashing
import Resources
import Tree

// API discovery: the groups, their versions, and the resources of each version.
extension APIServer {
  /// The response for `/api`, `/apis` or a path below them. Nil for any other path.
  func discovery(at path: String) -> Value? {
    let parts = path.split(separator: "/").map(String.init)
    switch (parts.first, parts.count) {
    case ("api"?, 1):
      return [
        "kind": "APIVersions", "versions": ["v1"],
        "serverAddressByClientCIDRs": [
          ["clientCIDR": "0.0.0.0/0", "serverAddress": .string(advertisedAddress)]
        ],
      ]
    case ("api"?, 2): return resourceList("", parts[1])
    case ("apis"?, 1):
      return [
        "kind": "APIGroupList", "apiVersion": "v1", "groups": .array(groups.map(group)),
      ]
    case ("apis"?, 2) where groups.contains(parts[1]):
      var tree = group(parts[1])
      tree["kind"] = "APIGroup"
      tree["apiVersion"] = "v1"
      return tree
    case ("apis"?, 3): return resourceList(parts[1], parts[2])
    default: return nil
    }
  }

  /// The API server's advertised address and port, from the endpoints of the `kubernetes` Service.
  var advertisedAddress: String {
    let endpoints = store.get(Endpoints.self, ObjectKey("default", "kubernetes"))
    let subset = endpoints?.body.subsets.first
    let address = subset?.addresses.first?.ip ?? "127.0.0.1"
    return "\(address):\(subset?.ports.first?.port ?? 6443)"
  }

  private var resources: [Resource] {
    kinds(after: discovery.count).map(\.resource).filter { !$0.kind.isEmpty } + [
      Catalog.newEvents, OlderVersion.resource,
    ]
  }

  /// The groups by their priority (`pkg/controlplane`); those of custom kinds come last.
  private var groups: [String] {
    let ranked = [
      "apiregistration.k8s.io", "apps", "events.k8s.io", "authentication.k8s.io",
      "authorization.k8s.io", "autoscaling", "batch", "certificates.k8s.io", "networking.k8s.io",
      "policy", "rbac.authorization.k8s.io", "storage.k8s.io", "admissionregistration.k8s.io",
      "apiextensions.k8s.io", "scheduling.k8s.io", "coordination.k8s.io", "node.k8s.io",
      "discovery.k8s.io", "flowcontrol.apiserver.k8s.io",
    ]
    var found: [String] = []
    for resource in resources where !resource.group.isEmpty && !found.contains(resource.group) {
      found.append(resource.group)
    }
    for service in unavailableServices where !found.contains(service.group) {
      found.append(service.group)
    }
    return ranked.filter(found.contains) + found.filter { !ranked.contains($0) }.sortedByBytes()
  }

  private func group(_ name: String) -> Value {
    var versions: [String] = []
    for resource in resources where resource.group == name && !versions.contains(resource.version) {
      versions.append(resource.version)
    }
    versions += unavailableServices.filter { $0.group == name && !versions.contains($0.version) }
      .map(\.version)
    let entries = versions.map { version -> Value in
      ["groupVersion": .string(name + "/" + version), "version": .string(version)]
    }
    return [
      "name": .string(name), "versions": .array(entries),
      "preferredVersion": entries.first ?? .null,
    ]
  }

  // MARK: Resources

  private func resourceList(_ group: String, _ version: String) -> Value? {
    let found = resources.filter { $0.group == group && $0.version == version }
    guard let first = found.first else { return nil }
    let entries = found.flatMap(entries).sorted {
      ($0["name"]?.string ?? "").precedes($1["name"]?.string ?? "")
    }
    var tree: Value = [
      "kind": "APIResourceList", "groupVersion": .string(first.apiVersion),
      "resources": .array(entries),
    ]
    if !group.isEmpty { tree["apiVersion"] = "v1" }
    return tree
  }

  /// The discovery entries for a resource and its subresources.
  private func entries(of resource: Resource) -> [Value] {
    func list(_ texts: [String]) -> Value { .array(texts.map(Value.string)) }
    var main: Value = [
      "name": .string(resource.plural), "singularName": .string(resource.singular),
      "namespaced": .bool(resource.isNamespaced), "kind": .string(resource.kind),
      "verbs": list(resource.verbs),
    ]
    if !resource.shortNames.isEmpty { main["shortNames"] = list(resource.shortNames) }
    if !resource.categories.isEmpty { main["categories"] = list(resource.categories) }
    if resource.verbs.contains("watch") {
      let name = "\(resource.group)/\(resource.version)/\(resource.kind)"
      main["storageVersionHash"] = .string(
        Base64.encoded(SHA256.bytes(of: Array(name.utf8)).prefix(8)))
    }
    var subresources = Resource.subresources(of: resource.groupResource).filter {
      $0 != "resize" || release.has(.inPlaceResize)
    }
    if resource.hasStatus { subresources.append("status") }
    if resource.hasScale { subresources.append("scale") }
    return [main]
      + subresources.map { subresource in
        let (kind, verbs) = Self.subresource(subresource, of: resource)
        var entry: Value = [
          "name": .string(resource.plural + "/" + subresource), "singularName": "",
          "namespaced": .bool(resource.isNamespaced), "kind": .string(kind.kind),
          "verbs": list(verbs),
        ]
        if !kind.group.isEmpty, kind.group != resource.group {
          entry["group"] = .string(kind.group)
          entry["version"] = .string(kind.version)
        }
        return entry
      }
  }

  /// A subresource's request kind and its verbs.
  private static func subresource(
    _ name: String, of resource: Resource
  ) -> (kind: (group: String, version: String, kind: String), verbs: [String]) {
    let parentKind = ("", "", resource.kind)
    switch name {
    case "attach", "exec", "portforward":
      let action = ["attach": "Attach", "exec": "Exec"][name] ?? "PortForward"
      return (("", "", "Pod\(action)Options"), ["create", "get"])
    case "binding": return (("", "", "Binding"), ["create"])
    case "eviction": return (("policy", "v1", "Eviction"), ["create"])
    case "log": return (parentKind, ["get"])
    case "proxy":
      return (
        ("", "", resource.kind + "ProxyOptions"), ["create", "delete", "get", "patch", "update"]
      )
    case "finalize": return (parentKind, ["update"])
    case "token": return (("authentication.k8s.io", "v1", "TokenRequest"), ["create"])
    case "scale": return (("autoscaling", "v1", "Scale"), ["get", "patch", "update"])
    default: return (parentKind, ["get", "patch", "update"])
    }
  }
}
