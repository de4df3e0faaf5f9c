import Cluster
import Resources
import Tree

/// `minikube addons`. An add-on is enabled while its objects are in the cluster.
struct MinikubeAddons {
  let installation: Installation
  let node: String

  static let simulated: [String] = [
    "default-storageclass", "ingress", "metrics-server", "storage-provisioner",
  ]
  /// From pkg/minikube/assets/addons.go.
  static let all: [(name: String, maintainer: String)] = [
    ("ambassador", "3rd party (Ambassador)"), ("amd-gpu-device-plugin", "3rd party (AMD)"),
    ("auto-pause", "minikube"), ("cloud-spanner", "Google"), ("csi-hostpath-driver", "Kubernetes"),
    ("dashboard", "Kubernetes"), ("default-storageclass", "Kubernetes"),
    ("efk", "3rd party (Elastic)"), ("freshpod", "Google"), ("gcp-auth", "Google"),
    ("gvisor", "minikube"), ("headlamp", "3rd party (kinvolk.io)"), ("ingress", "Kubernetes"),
    ("ingress-dns", "minikube"), ("istio", "3rd party (Istio)"),
    ("istio-provisioner", "3rd party (Istio)"), ("kong", "3rd party (Kong HQ)"),
    ("kubeflow", "3rd party"), ("kubevirt", "3rd party (KubeVirt)"),
    ("logviewer", "3rd party (unknown)"), ("metallb", "3rd party (MetalLB)"),
    ("metrics-server", "Kubernetes"), ("nvidia-device-plugin", "3rd party (NVIDIA)"),
    ("portainer", "3rd party (Portainer.io)"), ("registry", "minikube"),
    ("registry-aliases", "3rd party (unknown)"), ("registry-creds", "3rd party (UPMC Enterprises)"),
    ("storage-provisioner", "minikube"), ("storage-provisioner-rancher", "3rd party (Rancher)"),
    ("volcano", "third-party (volcano)"), ("volumesnapshots", "Kubernetes"),
    ("yakd", "3rd party (marcnuri.com)"),
  ]
  private static let ingressURL: String =
    "https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.11.3/deploy/static/provider/baremetal/deploy.yaml"
  /// The commands that install ingress-nginx as minikube configures it: as the default class,
  /// serving Ingresses without a class, and listening on the node's ports 80 and 443.
  private static let ingressSetup: [String] = [
    "kubectl apply -f " + ingressURL,
    "kubectl annotate --overwrite ingressclass nginx ingressclass.kubernetes.io/is-default-class=true",
    #"""
    kubectl -n ingress-nginx patch deployment ingress-nginx-controller --type=json -p '[
      {"op":"add","path":"/spec/strategy/rollingUpdate/maxUnavailable","value":1},
      {"op":"add","path":"/spec/template/spec/containers/0/ports/0/hostPort","value":80},
      {"op":"add","path":"/spec/template/spec/containers/0/ports/1/hostPort","value":443},
      {"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--watch-ingress-without-class=true"}]'
    """#,
    "kubectl -n ingress-nginx rollout status deployment ingress-nginx-controller --timeout=6m",
  ]

  func run(_ words: [String], _ system: inout System) throws(Halt) {
    guard let verb = words.first, ["list", "enable", "disable"].contains(verb) else {
      return system.print("Usage:\n  minikube addons SUBCOMMAND [flags] [options]")
    }
    guard words.count == (verb == "list" ? 1 : 2) else {
      let usage: String = "usage: minikube addons " + verb + (verb == "list" ? "" : " ADDON_NAME")
      throw Minikube.failure(14, "MK_USAGE", usage)
    }
    if verb == "list" {
      let rows: [[String]] = Self.all.map {
        [$0.name, node, isEnabled($0.name, &system) ? "enabled" : "disabled", $0.maintainer]
      }
      return system.print(
        Minikube.table([["ADDON NAME", "PROFILE", "STATUS", "MAINTAINER"]] + rows))
    }
    try Minikube.requireRunning(node, &system)
    try set(words[1], isEnabled: verb == "enable", &system)
    system.print(
      verb == "enable"
        ? "* The '\(words[1])' addon is enabled" : "* \"The '\(words[1])' addon is disabled")
  }

  func isEnabled(_ name: String, _ system: inout System) -> Bool {
    if name == "ingress" {
      return system.isStored(
        Catalog.deployments, namespace: "ingress-nginx", name: "ingress-nginx-controller")
    }
    guard let object = objects(of: name).last, let kind = system.kind(of: object) else {
      return false
    }
    return system.isStored(kind, namespace: object.objectNamespace, name: object.objectName)
  }

  func set(_ name: String, isEnabled: Bool, _ system: inout System) throws(Halt) {
    let reason: String = isEnabled ? "MK_ADDON_ENABLE" : "MK_ADDON_DISABLE"
    let failed: String = isEnabled ? "enable failed: " : "disable failed: "
    guard Self.all.contains(where: { $0.name == name }) else {
      throw Minikube.failure(10, reason, failed + "\(name) is not a valid addon")
    }
    if isEnabled, let limitation = ClusterClientLimitations.addons[name] {
      system.report(limitation)
      throw .exit(1, "")
    }
    guard name == "ingress" else {
      return try system.send(isEnabled ? .create : .delete, objects(of: name), as: "minikube")
    }
    if isEnabled { system.print("* Verifying ingress addon...") }
    for line in isEnabled
      ? Self.ingressSetup : ["kubectl delete --ignore-not-found -f " + Self.ingressURL]
    {
      let (status, text) = try system.output(of: line, on: node)
      if status != 0 { throw Minikube.failure(10, reason, failed + text) }
    }
  }

  /// The add-on's objects in the world's setup.
  private func objects(of name: String) -> [Value] {
    installation.setup.objects.filter { object in
      switch name {
      case "default-storageclass": object["kind"]?.string == "StorageClass"
      case "metrics-server": object.objectName.contains("metrics")
      case "storage-provisioner": object.objectName == name
      default: false
      }
    }
  }
}
