import Messages
import Resources
import Servers
import Tree

/// Parses the path and query of an API request, such as
/// `/apis/apps/v1/namespaces/shop/deployments/web/scale?dryRun=All`.
package struct ResourcePath {
  package let target: String
  /// The parts of the path, decoded.
  private let parts: [String]
  /// True for the deprecated form of a watch, `/api/v1/watch/pods`.
  private let hasWatchPrefix: Bool
  private let options: [(name: String, value: String)]

  package init(_ target: String) {
    self.target = target
    let halves = target.split(separator: "?", maxSplits: 1).map(String.init)
    var parts = (halves.first ?? "").split(separator: "/").map { String($0).percentDecoded }
    // The group and version take two segments in `/api/v1` and three in `/apis/GROUP/VERSION`.
    let start: Int = parts.first == "api" ? 2 : 3
    hasWatchPrefix = parts.count > start + 1 && parts[start] == "watch"
    if hasWatchPrefix { parts.remove(at: start) }
    self.parts = parts
    options = (halves.count > 1 ? halves[1] : "").split(separator: "&").map { pair in
      let sides = pair.split(separator: "=", maxSplits: 1).map {
        String($0).replacing("+", with: " ").percentDecoded
      }
      return (sides.first ?? "", sides.count > 1 ? sides[1] : "")
    }
  }

  package subscript(option name: String) -> String? {
    options.first { $0.name == name }?.value
  }

  /// The path and query after `…/proxy`; nil if this is not a proxy path.
  package var proxied: String? {
    guard let proxyIndex = parts.firstIndex(of: "proxy"), proxyIndex >= 4,
      proxyIndex == resourceIndex + 2
    else {
      return nil
    }
    let query = target.split(separator: "?", maxSplits: 1).dropFirst().first.map { "?" + $0 } ?? ""
    let isFolder = target.split(separator: "?").first?.hasSuffix("/") ?? false
    let rest = parts[(proxyIndex + 1)...].joined(separator: "/")
    return "/" + rest + (isFolder && !rest.isEmpty ? "/" : "") + query
  }

  /// The target of a path that is `proxied`.
  var proxyTarget: ProxyTarget { ProxyTarget(parts[resourceIndex + 1]) }

  /// The kind and key of the pod or Service that a path proxies to.
  var proxiedObject: (kind: Int, key: ObjectKey)? {
    guard proxied != nil, let kind = Catalog.index(parts[resourceIndex]) else { return nil }
    return (kind, ObjectKey(parts[resourceIndex - 1], proxyTarget.name))
  }

  /// The note for a standard endpoint that is not simulated.
  package var limitation: Limitation? {
    PathLimitations.endpoint("/" + parts.joined(separator: "/"))
  }

  /// The index in `parts` of the resource's plural name.
  private var resourceIndex: Int {
    let start = parts.first == "api" ? 2 : 3
    return parts.count > start + 2 && parts[start] == "namespaces"
      && !["status", "finalize"].contains(parts[start + 2]) ? start + 2 : start
  }

  /// Builds the API request for an HTTP method and a content `type`; nil if the server has no such
  /// resource.
  package func request(
    _ method: String, body: Value? = nil, type: String = "", _ types: [any KindType]
  ) throws(Status) -> Request? {
    let start = parts.first == "api" ? 2 : 3
    guard ["api", "apis"].contains(parts.first ?? ""), parts.count > start else {
      guard ["GET", "HEAD"].contains(method) else {
        throw Status(
          405, "MethodNotAllowed",
          "the server does not allow this method on the requested resource")
      }
      var request = Request(.get, Catalog.namespaces)
      request.path = target
      return request
    }
    let group = start == 3 ? parts[1] : ""
    let index = resourceIndex
    let version: String = group + "/" + parts[start - 1]
    let found = types.firstIndex {
      let resource = $0.resource
      return resource.plural == parts[index] && resource.group == group
        && (resource.version == parts[start - 1] || OlderVersion.served.contains(version))
    }
    guard let kind = found else {
      if group.isEmpty || types.contains(where: { $0.resource.group == group }) { return nil }
      // An APIService may claim the group.
      var request = Request(.get, Catalog.namespaces)
      request.path = target
      return request
    }
    var request = Request(
      try verb(method, isNamed: parts.count > index + 1), kind,
      namespace: index > start ? parts[start + 1] : "",
      name: parts.count > index + 1 ? parts[index + 1] : "")
    request.subresource = parts.count > index + 2 ? parts[index + 2] : ""
    if request.subresource == "proxy" {
      guard proxyTarget.isValid else {
        throw .badRequest(
          "invalid \(types[kind].resource.singular) request \(quoted(request.name))")
      }
      request.name = proxyTarget.name
    }
    if OlderVersion.served.contains(version) { request.apiVersion = version }
    if let body { request.body = .tree(body) }
    applyOptions(contentType: type, to: &request)
    if request.verb == .watch { try applyWatchOptions(to: &request) }
    if method == "DELETE", request.subresource.isEmpty {
      request.body = .none
      try DeleteOptions(body: body, contentType: type, query: self).apply(
        to: &request, for: types[kind].resource)
    } else if request.verb == .create, request.subresource == "eviction" {
      try DeleteOptions(eviction: body, of: request.name, query: self).apply(
        to: &request, for: types[kind].resource)
    }
    return request
  }

  private func verb(_ method: String, isNamed: Bool) throws(Status) -> RequestVerb {
    switch method {
    case "GET", "HEAD":
      if hasWatchPrefix { return .watch }
      if isNamed { return .get }
      let watches: Bool = !["0", "false"].contains(self[option: "watch"]?.lowercased() ?? "0")
      return watches ? .watch : .list
    case "POST": return .create
    case "PUT": return .update
    case "PATCH": return .patch
    case "DELETE": return isNamed ? .delete : .deletecollection
    default:
      throw Status(
        405, "MethodNotAllowed", "the server does not allow this method on the requested resource")
    }
  }

  private func applyWatchOptions(to request: inout Request) throws(Status) {
    if let text = self[option: "timeoutSeconds"], Int64(text) == nil {
      throw .badRequest("strconv.ParseInt: parsing \(quoted(text)): invalid syntax")
    }
    request.resourceVersion = self[option: "resourceVersion"] ?? ""
    if request.resourceVersion.isEmpty || UInt64(request.resourceVersion) != nil { return }
    let text: String = quoted(request.resourceVersion)
    throw Status(
      500, "",
      "resourceVersion: Invalid value: \(text): strconv.ParseUint: parsing \(text): invalid syntax")
  }

  private func applyOptions(contentType: String, to request: inout Request) {
    if let text = self[option: "labelSelector"] { request.labelSelector = text }
    if let text = self[option: "fieldSelector"] { request.fieldSelector = text }
    if self[option: "dryRun"] == "All" { request.isDryRun = true }
    if self[option: "force"] == "true" { request.force = true }
    if let name = self[option: "fieldManager"] { request.manager = name }
    if let text = self[option: "fieldValidation"], let validation = FieldValidation(rawValue: text)
    {
      request.fieldValidation = validation
    }
    guard request.verb == .patch else { return }
    let patchTypes: [String: PatchType] = [
      "application/json-patch+json": .json, "application/merge-patch+json": .merge,
      "application/apply-patch+yaml": .apply,
    ]
    request.patchType = patchTypes[contentType] ?? .strategic
  }
}
