extension Sites {
  /// The URL of an add-on's newest manifest, for the URL of a release that is not served; nil for
  /// any other URL.
  package static func newestManifest(host: Substring, path: Substring) -> String? {
    var parts: [String] = path.split(separator: "/").map(String.init)
    guard parts.count > 4 else { return nil }
    switch parts[1] {
    case "ingress-nginx" where parts.contains("deploy"):
      // The 0.x releases had other file names, such as mandatory.yaml.
      let provider: String = parts.contains("baremetal") ? "baremetal" : "cloud"
      let tag: String = AddOnReleases.ingressNginx.last?.tag ?? ""
      parts[2...] = ["controller-\(tag)/deploy/static/provider/\(provider)/deploy.yaml"]
    case "calico": parts[2] = AddOnReleases.calico.last ?? ""
    case "nginx-gateway-fabric": parts[2] = "v" + (AddOnReleases.gatewayFabric.last ?? "")
    case "metrics-server": parts[4] = AddOnReleases.metricsServer.last ?? ""
    default: return nil
    }
    let url: String = "https://\(host)/" + parts.joined(separator: "/")
    return resource(url) == nil ? nil : url
  }
}
