import Cluster
import Simulation
import Tree

/// The certificates, kubeconfig files and static pod manifests that `init` and `join` write on a control plane node.
struct ControlPlaneFiles {
  static let home: String = "/etc/kubernetes/"
  static let folder: String = home + "manifests"
  private static let sections: [String: String] = [
    "kube-apiserver": "apiServer", "kube-controller-manager": "controllerManager",
    "kube-scheduler": "scheduler",
  ]

  let machine: WorldSetup.NodeSetup
  /// False to leave out the flags by which the controller manager gives each node a pod range.
  var hasPodNetwork: Bool = true
  private let cluster: Value
  private let release: Release
  /// The release of the world's own manifests.
  private let usual: Release

  /// Nil if the world has no control plane manifests for the host.
  init?(on host: String, _ setup: WorldSetup, cluster: Value, release: Release) {
    guard setup.controlPlanes.contains(host),
      let machine = setup.nodes.first(where: { $0.name == host }),
      (KubeadmUpgrade.components + ["etcd"]).allSatisfy(
        machine.staticPods.map(\.objectName).contains)
    else { return nil }
    self.machine = machine
    self.cluster = cluster
    self.release = release
    usual = setup.release
  }

  var peerURL: String { "https://\(machine.address):2380" }

  /// - Parameter isFirst: false on a joining node, which has the shared files and gets no super-admin.conf.
  func writeCredentials(isFirst: Bool, _ system: inout System) throws(Halt) {
    system.makeFolders(Self.home + "pki/etcd")
    system.print("[certs] Using certificateDir folder \"\(Self.home)pki\"")
    /// Returns false if the first file already exists.
    func write(_ names: [String]) throws(Halt) -> Bool {
      if system.known(Self.home + names[0])?.isFile == true { return false }
      for path in names.map({ Self.home + $0 }) {
        // Each key and signature takes time.
        try system.sleep(Milliseconds(50))
        let text: String = system.renewedCertificate(inFile: path) ?? ""
        system.writeFile(path, text)
        if !path.hasSuffix(".crt") { _ = system.changeNode(at: path) { $0.mode = 0o600 } }
      }
      return true
    }
    for item in ClusterCertificates.items where !item.isKubeconfig && (isFirst || !item.isAuthority)
    {
      let isNew: Bool = try write(["pki/\(item.name).crt", "pki/\(item.name).key"])
      let kind: String = item.isAuthority ? "authority" : "and key on disk"
      system.print(
        isNew
          ? "[certs] Generating \"\(item.name)\" certificate and key"
          : "[certs] Using existing \(item.name) certificate \(kind)")
    }
    let isNew: Bool = try write(["pki/sa.key", "pki/sa.pub"])
    system.print(
      isNew
        ? "[certs] Generating \"sa\" key and public key" : "[certs] Using the existing \"sa\" key")
    system.print("[kubeconfig] Using kubeconfig folder \"/etc/kubernetes\"")
    for item in ClusterCertificates.items
    where item.isKubeconfig && (isFirst || item.name != "super-admin.conf") {
      let isNew: Bool = try write([item.name])
      system.print(
        isNew
          ? "[kubeconfig] Writing \"\(item.name)\" kubeconfig file"
          : "[kubeconfig] Using existing kubeconfig file: \"\(Self.home)\(item.name)\"")
    }
  }

  func writeManifests(_ names: [String], _ system: inout System) {
    system.makeFolders(Self.folder)
    if names.count > 1 { system.print("[control-plane] Using manifest folder \"\(Self.folder)\"") }
    for name in names {
      system.print("[control-plane] Creating static Pod manifest for \"\(name)\"")
      let extra: [Value] = Self.sections[name].flatMap { cluster[$0]?["extraArgs"]?.array } ?? []
      write(
        name, arguments: extra.map { ($0["name"]?.string ?? "", $0["value"]?.string ?? "") },
        &system)
    }
  }

  /// - Parameter peers: `NAME=URL` of each member of the cluster to join; none for a new cluster.
  func writeEtcdManifest(peers: [String] = [], _ system: inout System) {
    system.makeFolders(Self.folder)
    system.print(
      "[etcd] Creating static Pod manifest for "
        + (peers.isEmpty ? "local etcd in \"\(Self.folder)\"" : "\"etcd\""))
    system.makeFolders("/var/lib/etcd")
    let members: String = (peers + ["\(machine.name)=\(peerURL)"]).joined(separator: ",")
    write(
      "etcd",
      arguments: [("initial-cluster", members)]
        + (peers.isEmpty ? [] : [("initial-cluster-state", "existing")]), &system)
  }

  /// The arguments replace those of the same name.
  private func write(
    _ name: String, arguments: [(name: String, value: String)], _ system: inout System
  ) {
    guard var pod = machine.staticPods.first(where: { $0.objectName == name }) else { return }
    var dropped: [String] = arguments.map(\.name)
    if !hasPodNetwork, name == "kube-controller-manager" {
      dropped += ["allocate-node-cidrs", "cluster-cidr", "service-cluster-ip-range"]
    }
    if !dropped.isEmpty, var container = pod["spec"]?["containers"]?[0] {
      let kept: [String] = container.strings("command").dropFirst().filter { word in
        !dropped.contains { word.hasPrefix("--\($0)=") }
      }
      let words: [String] = (kept + arguments.map { "--\($0.name)=\($0.value)" }).sortedByBytes()
      container["command"] = .array(([name] + words).map(Value.string))
      pod.set("spec", "containers", to: [container])
    }
    let path: String = "\(Self.folder)/\(name).yaml"
    system.writeFile(path, versioned(pod))
    _ = system.changeNode(at: path) { $0.mode = 0o600 }
  }

  /// A manifest of the world's setup, with the images of the requested release.
  func versioned(_ manifest: Value) -> String {
    if release == usual { return manifest.yaml() }
    return manifest.yaml().replacing(usual.text, with: release.text)
      .replacing("etcd:" + usual.etcd, with: "etcd:" + release.etcd)
      .replacing("coredns:" + usual.coreDNS, with: "coredns:" + release.coreDNS)
  }
}
