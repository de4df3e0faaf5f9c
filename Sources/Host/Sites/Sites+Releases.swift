extension Sites {
  /// The response for a project's release file or a special page; nil if the URL is neither.
  static func release(_ host: String, _ path: [String]) -> Answer? {
    switch (host, path.first, path.dropFirst().first) {
    case ("raw.githubusercontent.com", "kubernetes", "ingress-nginx"): ingressNginx(path)
    case ("raw.githubusercontent.com", "nginx", "nginx-gateway-fabric"): gatewayFabric(path)
    case ("github.com", "kubernetes-sigs", "gateway-api"): gatewayAPI(path)
    case ("raw.githubusercontent.com", "projectcalico", "calico"): calico(path)
    case ("github.com", "flannel-io", "flannel"),
      ("raw.githubusercontent.com", "flannel-io", "flannel"),
      ("raw.githubusercontent.com", "coreos", "flannel"):
      path.last == "kube-flannel.yml" ? .page(flannel()) : nil
    case ("github.com", "kubernetes-sigs", "metrics-server"): metricsServer(path)
    case ("raw.githubusercontent.com", "rancher", "local-path-provisioner"):
      path.last == "local-path-storage.yaml" ? .page(localPathStorage()) : .missing
    case ("pkgs.k8s.io", "core:", "stable:"):
      path.suffix(2) == ["deb", "Release.key"] ? signingKey(of: host) : nil
    case ("download.docker.com", "linux", "debian"), ("download.docker.com", "linux", "ubuntu"):
      path.dropFirst(2) == ["gpg"] ? signingKey(of: host) : nil
    case ("charts.kubestep.example", "website-operator.yaml", nil):
      .page(EmbeddedFiles.render("addons/website-operator.yaml"))
    // The documentation's init container example downloads this page, the first website.
    case ("info.cern.ch", _, _):
      .page(EmbeddedFiles.render("pages/info.cern.ch.html"))
    case ("example.com", _, _), ("www.example.com", _, _):
      path.joined().isEmpty
        ? .page(EmbeddedFiles.render("pages/example.com.html")) : .missing
    default: nil
    }
  }

  /// Serves `/kubernetes/ingress-nginx/controller-TAG/deploy/static/provider/PROVIDER/deploy.yaml`.
  private static func ingressNginx(_ path: [String]) -> Answer {
    guard path.count == 8, path[3...5] == ["deploy", "static", "provider"],
      path[7] == "deploy.yaml",
      (["aws", "baremetal", "cloud"] + substitutedProviders).contains(path[6]),
      let release = AddOnReleases.ingressNginx.last(where: {
        ["main", "master", "controller-" + $0.tag].contains(path[2])
      })
    else { return .missing }
    return .page(ingressNginx(version: release.tag, hasCloud: ["aws", "cloud"].contains(path[6])))
  }

  /// The ingress-nginx providers that get the bare-metal manifest instead of their own, with a
  /// note.
  private static let substitutedProviders: [String] = ["do", "exoscale", "kind", "oracle", "scw"]

  /// Serves `/projectcalico/calico/VERSION/manifests/canal.yaml`.
  private static func calico(_ path: [String]) -> Answer {
    guard path.count == 5, path[3] == "manifests", path[4] == "canal.yaml",
      AddOnReleases.calico.contains(path[2]) || path[2] == "master"
    else { return .missing }
    return .page(path[2] == "master" ? canal() : canal(version: path[2]))
  }

  /// Serves `/kubernetes-sigs/metrics-server/releases/download/VERSION/components.yaml`, and the
  /// same file under `releases/latest/download`.
  private static func metricsServer(_ path: [String]) -> Answer {
    guard path.count == 6, path[2] == "releases", path[5] == "components.yaml",
      path[3] == "latest" || AddOnReleases.metricsServer.contains(path[4])
    else {
      return .missing
    }
    return .page(path[3] == "latest" ? metricsServer() : metricsServer(version: path[4]))
  }

  /// Serves `/kubernetes-sigs/gateway-api/releases/download/VERSION/standard-install.yaml`.
  private static func gatewayAPI(_ path: [String]) -> Answer {
    let known = [
      "v1.1.0", "v1.1.1", "v1.2.0", "v1.2.1", "v1.3.0", "v1.4.0", "v1.4.1", "v1.5.0", "v1.5.1",
      "v1.6.0", "v1.6.1",
    ]
    guard path.count == 6, path[2] == "releases", path[5] == "standard-install.yaml",
      known.contains(path[4])
    else { return .missing }
    return .page(gatewayDefinitions(version: path[4]))
  }

  /// Serves `crds.yaml` and `VARIANT/deploy.yaml` in `/nginx/nginx-gateway-fabric/VERSION/deploy`.
  private static func gatewayFabric(_ path: [String]) -> Answer {
    // The 1.x releases are not served, because they ran nginx in the controller's own pod.
    guard path.count > 4, AddOnReleases.gatewayFabric.contains(where: { "v" + $0 == path[2] }),
      path[3] == "deploy"
    else { return .missing }
    switch path.dropFirst(4).joined(separator: "/") {
    case "crds.yaml": return .page(gatewayFabricDefinitions)
    case "default/deploy.yaml":
      return .page(gatewayFabric(version: String(path[2].dropFirst()), type: "LoadBalancer"))
    case "nodeport/deploy.yaml":
      return .page(gatewayFabric(version: String(path[2].dropFirst()), type: "NodePort"))
    default: return .missing
    }
  }

  // MARK: Kustomizations

  /// The output of `kubectl kustomize` for the URL of a folder in a remote repository; nil if that
  /// folder is not simulated.
  package static func kustomization(_ address: String) -> String? {
    let parts = address.split(separator: "?ref=", maxSplits: 1).map(String.init)
    var location = parts.first ?? ""
    if location.hasPrefix("https://") { location = String(location.dropFirst(8)) }
    let version = parts.count > 1 ? parts[1] : ""
    switch location {
    case "github.com/kubernetes-sigs/gateway-api/config/crd":
      return gatewayDefinitions(version: version.hasPrefix("v") ? version : "v1.4.0")
    case "github.com/nginx/nginx-gateway-fabric/config/crd/gateway-api/standard":
      let isOlder = ["v2.0", "v2.1", "v2.2"].contains { version.hasPrefix($0) }
      return gatewayDefinitions(version: isOlder ? "v1.3.0" : "v1.4.1")
    default: return nil
    }
  }

  /// A remote manifest or folder that a kustomization builds on; nil for a local path.
  package static func resource(_ address: String) -> String? {
    if let text = kustomization(address) { return text }
    guard address.hasPrefix("https://") || address.hasPrefix("http://"),
      case .page(let text) = get(address)
    else { return nil }
    return text
  }
}
