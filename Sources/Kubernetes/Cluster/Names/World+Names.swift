import Files
import Machines
import Resources
import Wire

// The DNS configuration and resolver files of machines and containers. Hosted DNS resolves Service
// names without CoreDNS pods. A laboratory is a world with machines but no cluster, and
// `controlPlane` is nil when the control plane runs on no node.
extension World {
  /// True for a cluster that was set up without a name server.
  package var lacksClusterDNS: Bool { lacksCoreDNS && !hasHostedDNS }

  var hasHostedDNS: Bool { installation.wrappedValue.setup.usesHostedDNS }

  /// True when NetworkPolicies are enforced, but DNS has no pods that a rule could select.
  package var policiesMissDNS: Bool { !calico.isEmpty && lacksCoreDNS && hasHostedDNS }

  var lacksCoreDNS: Bool {
    !isLaboratory && controlPlane == nil && !kubelets.names.isEmpty
      && api.store.get(Service.self, ObjectKey("kube-system", "kube-dns")) == nil
  }

  /// The machines' own /etc/resolv.conf.
  package var machineResolver: String {
    ResolverFile.ofMachine(server: routerAddress)
  }

  /// A node's /etc/resolv.conf, which the learner may have changed.
  package func resolverFile(of node: String) -> String {
    ResolverFile.edited(on: DiskName.host(node), files) ?? machineResolver
  }

  /// The address that the `/etc/hosts` of a machine or pod has for a name.
  package func listedAddress(of name: String, on host: String) -> IPv4Address? {
    nameFiles(at: .host(host)).first { $0.path == "/etc/hosts" }
      .flatMap { HostsFile.address(of: name, in: $0.text) }
  }

  /// The name resolution files of a place, such as `/etc/hosts` and `/etc/resolv.conf`.
  func nameFiles(at place: ProcessContext.Place) -> [(path: String, text: String)] {
    if isLaboratory { return [] }
    return containerPlace(for: place).map { fileView(at: $0).nameFiles(files) } ?? []
  }

  /// Maps the place of `on POD` to the pod's first container, which has the pod's network. Returns
  /// other places unchanged, and nil if the pod is gone.
  package func containerPlace(for place: Place) -> Place? {
    // The tutor command `on POD COMMAND` runs at `.host("NAMESPACE/POD")`.
    guard case .host(let name) = place, let slash = name.firstIndex(of: "/") else { return place }
    let key = ObjectKey(String(name[..<slash]), String(name[name.index(after: slash)...]))
    guard let pod = pod(key), let first = pod.spec.containers.first else { return nil }
    return .container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: first.name)
  }
}
