import Cluster
import Console
import Scenarios
import Sites
import Snapshots
import Testing

@Suite struct SitesTests {
  private static let raw: String = "https://raw.githubusercontent.com/"
  private static let sigs: String = "https://github.com/kubernetes-sigs/"

  @Test func exampleAddressesAreStable() throws {
    let names = try TextFixture("Tests/Fixtures/examples.txt").text().split(separator: "\n").map(
      String.init)
    #expect(Sites.names == names)
    for folder in [
      "https://k8s.io/examples/", "http://kubernetes.io/examples/",
      Self.raw + "kubernetes/website/main/content/en/examples/",
    ] {
      for name in names { #expect(Sites.resource(folder + name)?.isEmpty == false, "\(name)") }
      for name in ["", "pods", "addons/canal.yaml", "../addons/canal.yaml"] {
        #expect(Sites.get(folder + name) == .missing)
      }
    }
  }

  @Test func everyExampleParses() throws {
    var console = Console(try #require(Worlds.named("single")), language: .english, isManual: true)
    let shirts = "https://k8s.io/examples/customresourcedefinition/shirt-resource-definition.yaml"
    #expect(console.run("kubectl create -f " + shirts) { _ in (nil, "") }.exit == 0)
    for name in Sites.names where name.hasSuffix(".yaml") {
      // The server has no kinds for devices or for kind's configuration.
      if ["deviceclass", "resourceclaim", "/kind.yaml"].contains(where: { name.contains($0) }) {
        continue
      }
      let line = "kubectl create --dry-run=client -f https://k8s.io/examples/\(name)"
      let outcome = console.run(line) { _ in (nil, "no such file or directory") }
      #expect(outcome.exit == 0, "\(name): \(outcome.err)")
    }
  }

  private static let addons: [(String, String)] = [
    (
      "\(raw)kubernetes/ingress-nginx/controller-v1.12.0/deploy/static/provider/kind/deploy.yaml",
      "controller:v1.12.0"
    ),
    (
      "\(raw)kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/aws/deploy.yaml",
      "type: LoadBalancer"
    ),
    ("\(raw)nginx/nginx-gateway-fabric/v2.2.2/deploy/nodeport/deploy.yaml", "type: NodePort"),
    ("\(raw)nginx/nginx-gateway-fabric/v2.2.2/deploy/crds.yaml", "kind: NginxProxy"),
    ("\(raw)projectcalico/calico/v3.30.7/manifests/canal.yaml", "calico/node:v3.30.7"),
    ("\(raw)rancher/local-path-provisioner/master/deploy/local-path-storage.yaml", ":v0.0.31"),
    ("\(sigs)metrics-server/releases/download/v0.7.2/components.yaml", "metrics-server:v0.7.2"),
    ("\(sigs)gateway-api/releases/download/v1.4.1/standard-install.yaml", "BackendTLSPolicy"),
    ("\(sigs)gateway-api/config/crd?ref=v1.2.1", "bundle-version: v1.2.1"),
  ]

  @Test(arguments: addons) func placeholdersAreFilled(address: String, expected: String) throws {
    let text = try #require(Sites.resource(address))
    #expect(text.contains(expected))
    #expect(!text.contains("<"))
  }

  @Test func pagesAndRepositoriesExist() {
    for address in ["http://info.cern.ch", "https://example.com/"] {
      #expect(Sites.resource(address)?.hasPrefix("<html>") == true)
    }
    #expect(Sites.repositories.map { Sites.repository($0)?.count } == [8, 8, 4])
  }
}
