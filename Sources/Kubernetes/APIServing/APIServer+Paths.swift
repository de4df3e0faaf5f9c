import ClusterAPI
import Resources
import Tree

// Non-resource paths.
extension APIServer {
  func answer(path: String) -> Response {
    if let health = HealthPath(path) {
      let answer = health.answer(hasStore: self.health.hasStore)
      if answer.isHealthy { return Response(.tree(.string(answer.text))) }
      return Response(
        .failure(
          Status(
            500, "InternalError",
            "an error on the server (\(goQuoted(answer.text))) has prevented the request from succeeding"
          )))
    }
    switch path.split(separator: "?").first {
    case "/"?: return Response(.tree(["paths": .array(paths.map { .string($0) })]))
    case "/version"?, "/version/"?: return Response(.tree(release.tree))
    case "/openapi/v2"?, "/openapi/v3"?: return Response(.tree(.emptyObject))
    case "/.well-known/openid-configuration"?, "/.well-known/openid-configuration/"?:
      return Response(.tree(.string(issuerDocument)))
    case let route?:
      if unavailableServices.contains(where: {
        (route + "/").hasPrefix("/apis/\($0.group)/\($0.version)/")
      }) {
        return Response(
          .failure(
            Status(
              503, "ServiceUnavailable", "the server is currently unable to handle the request")))
      }
      if let found = discovery(at: String(route)) { return Response(.tree(found)) }
      fallthrough
    default:
      return Response(
        .failure(Status(404, "NotFound", "the server could not find the requested resource")))
    }
  }

  /// The OpenID discovery document of the ServiceAccount issuer (`pkg/serviceaccount/openidmetadata.go`).
  private var issuerDocument: String {
    """
    {"issuer":"\(ServiceAccountToken.audience)","jwks_uri":"https://\(advertisedAddress)/openid/v1/jwks",\
    "response_types_supported":["id_token"],"subject_types_supported":["public"],\
    "id_token_signing_alg_values_supported":["RS256"]}
    """
  }

  /// The sorted list of paths that `/` returns.
  private var paths: [String] {
    var paths = [
      "/.well-known/openid-configuration", "/api", "/api/v1", "/apis", "/apis/", "/logs",
      "/metrics",
      "/openapi/v2", "/openapi/v3", "/openapi/v3/", "/openid/v1/jwks", "/version",
    ]
    for type in kinds(after: discovery.count) where !type.resource.group.isEmpty {
      let group = "/apis/" + type.resource.group
      for path in [group, group + "/" + type.resource.version] where !paths.contains(path) {
        paths.append(path)
      }
    }
    for endpoint in ["healthz", "livez", "readyz"] {
      paths.append("/" + endpoint)
      paths += HealthPath.checks(of: endpoint).map { "/\(endpoint)/\($0)" }
    }
    return paths.sorted { $0.precedes($1) }
  }

  /// True when a request needs the store; reviews are computed from the API server's memory.
  package func isStored(_ request: Request) -> Bool {
    if !request.path.isEmpty || request.kind == Catalog.componentStatuses { return false }
    let group = types[request.kind].resource.group
    return group != "authorization.k8s.io" && group != "authentication.k8s.io"
  }
}
