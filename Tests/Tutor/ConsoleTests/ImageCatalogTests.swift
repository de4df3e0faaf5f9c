import Console
import Resources
import Simulation
import Sites
import Testing

@testable import Cluster
@testable import ImageCatalog

@Suite struct ImageCatalogTests {
  /// Images that fail without a password, arguments, a volume or a CRD, as the real ones do.
  private static let demanding = [
    "library/postgres", "library/mysql", "library/mariadb", "library/maven", "bitnami/postgresql",
    "bitnami/mysql", "curlimages/curl", "alpine/curl", "polinux/stress", "calico/cni",
    "metrics-server", "kube-apiserver", "hello-frontend", "website-operator",
  ]

  @Test func everyImageStarts() {
    var world = World(.numbered(4), interpreter: Console.shell)
    let digest = "@sha256:" + String(repeating: "a", count: 64)
    for (place, recipe) in ImageRegistry.catalog.enumerated() {
      let line = "kubectl run i\(place) --restart=Never --image=\(recipe.repository)\(digest)"
      _ = world.start(Process(line: line, context: ProcessContext()))
      world.run(until: world.now + .seconds(1))
    }
    world.run(until: world.now + .seconds(300))
    for (place, recipe) in ImageRegistry.catalog.enumerated() {
      let pod = world.api.store.get(Pod.self, ObjectKey("default", "i\(place)"))
      let phase = pod?.tree["status"]?["phase"]?.string ?? ""
      let fails = Self.demanding.contains { recipe.repository.hasSuffix($0) }
      let healthyPhases = recipe.isServer ? ["Running"] : ["Running", "Succeeded"]
      let expected = fails ? ["Failed"] : healthyPhases
      #expect(expected.contains(phase), "\(recipe.repository)")
    }
  }

  @Test func everyImageOfTheSitesCanBePulled() {
    let registry = ImageRegistry()
    let raw = "https://raw.githubusercontent.com/"
    let versioned: [(releases: [String], url: String)] = [
      (
        AddOnReleases.ingressNginx.map { $0.tag },
        raw + "kubernetes/ingress-nginx/controller-*/deploy/static/provider/cloud/deploy.yaml"
      ),
      (
        AddOnReleases.gatewayFabric,
        raw + "nginx/nginx-gateway-fabric/v*/deploy/default/deploy.yaml"
      ),
      (AddOnReleases.calico, raw + "projectcalico/calico/*/manifests/canal.yaml"),
      (
        AddOnReleases.metricsServer,
        "https://github.com/kubernetes-sigs/metrics-server/releases/download/*/components.yaml"
      ),
    ]
    var addons: [String] = []
    for (releases, url) in versioned {
      addons += releases.map { url.replacing("*", with: $0) }
      let unpublished: String = url.replacing("*", with: releases[0] + "99")
      #expect(Sites.get(unpublished) == .missing)
    }
    addons += [
      raw + "kubernetes/ingress-nginx/refs/heads/main/deploy/static/provider/kind/deploy.yaml",
      raw + "projectcalico/calico/master/manifests/canal.yaml",
      raw + "flannel-io/flannel/master/Documentation/kube-flannel.yml",
      "https://charts.kubestep.example/website-operator.yaml",
      raw + "rancher/local-path-provisioner/master/deploy/local-path-storage.yaml",
      "https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml",
    ]
    // These pages need an image that does not exist, or one whose program is not simulated.
    let absent = ["non-existing-repo", "node-problem-detector", "dra-example-driver", "/windows/"]
    for url in addons + Sites.names.map({ "https://k8s.io/examples/" + $0 }) {
      guard case .page(let text) = Sites.get(url) else {
        Issue.record("no page at \(url)")
        continue
      }
      for bytes in Array(text.utf8).split(separator: 10)
      where bytes.drop(while: { $0 == 32 || $0 == 45 }).starts(with: "image:".utf8) {
        let line = String(decoding: bytes, as: UTF8.self)
        let words = line.split { " '\"".contains($0) }.filter { $0 != "-" }
        guard words.count > 1, words[0] == "image:", !words[1].hasPrefix("<") else { continue }
        let isAbsent = absent.contains { words[1].contains($0) }
        #expect((registry.find(String(words[1])) == nil) == isAbsent, "\(url): \(words[1])")
      }
    }
  }
}
