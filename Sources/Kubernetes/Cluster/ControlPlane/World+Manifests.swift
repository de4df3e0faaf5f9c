import Files
import Resources
import Simulation
import Store
import Tree

/// Why a manifest is no pod, in the kubelet's words.
private struct ManifestProblem: Error { let text: String }

// Static pods are files in a folder of their node: who edits one, or moves it away, tells the kubelet.
extension World {
  private static let manifests = "/etc/kubernetes/manifests"

  /// The folder that a kubelet of kubeadm's watches.
  mutating func makeManifestFolder(on node: String) {
    for folder in ["/etc/kubernetes", Self.manifests] {
      files[Self.hostDisk(node), folder] = .node(.folder)
    }
  }

  /// The data folder of a store in a static pod: a snapshot is not restored over it.
  private mutating func makeStoreFolder(on node: String) {
    let disk = Self.hostDisk(node)
    for folder in ["/var/lib/etcd", "/var/lib/etcd/member", "/var/lib/etcd/member/snap"] {
      files[disk, folder] = .node(FileNode(.folder, mode: 0o700))
    }
    files[disk, "/var/lib/etcd/member/snap/db"] = .node(
      FileNode(.text(etcd.openDatabase), mode: 0o600))
  }

  /// Puts a manifest into a machine's folder, and gives the pod that its kubelet makes of it.
  mutating func write(manifest: Value, on node: String) -> Object<Pod>? {
    let name = manifest["metadata"]?["name"]?.string ?? "pod"
    let disk = Self.hostDisk(node)
    if name == "etcd" { makeStoreFolder(on: node) }
    let text = manifest.yaml()
    files[disk, "\(Self.manifests)/\(name).yaml"] = .node(FileNode(.text(text), mode: 0o600))
    return try? staticPod(interpreter.manifest(text).value ?? manifest, on: node)
  }

  /// Tells a kubelet of a change in its folder of manifests.
  mutating func noteManifest(_ change: FileChange, cause: EventID) {
    let spot =
      switch change {
      case .set(let spot, _), .append(let spot, _, _): spot
      }
    guard spot.path.hasPrefix(Self.manifests), spot.disk.hasPrefix(Self.hostDisk("")) else {
      return
    }
    let node = String(spot.disk.dropFirst(Self.hostDisk("").count))
    guard kubelets[node] != nil else { return }
    readManifests(of: node, changed: spot.path, cause: cause)
  }

  /// The files of a machine's folder that its kubelet reads.
  private func manifestPaths(of node: String) -> [String] {
    let names = files[Self.hostDisk(node)]?.names(in: Self.manifests) ?? []
    return names.filter { !$0.hasPrefix(".") }.map { Self.manifests + "/" + $0 }
  }

  /// The pod that a file of the folder holds; nil where there is no such file.
  private func staticPod(
    inFile path: String, on node: String
  ) throws(ManifestProblem) -> Object<Pod>? {
    guard case .node(let file)? = files[Self.hostDisk(node), path], let text = file.text else {
      return nil
    }
    let (manifest, problem) = interpreter.manifest(text)
    guard let manifest else { throw ManifestProblem(text: problem) }
    return try staticPod(manifest, on: node)
  }

  private mutating func readManifests(of node: String, changed: String = "", cause: EventID?) {
    var pods: [Object<Pod>] = []
    for path in manifestPaths(of: node) {
      do throws(ManifestProblem) {
        if let pod = try staticPod(inFile: path, on: node) { pods.append(pod) }
      } catch {
        guard path == changed else { continue }
        let reason = "\(path): couldn't parse as pod(\(error.text)), please check config file"
        unitLog.say(
          "\"Could not process manifest file\" err=\(goQuoted(reason)) path=\(goQuoted(path))",
          unit: "kubelet", host: node, at: now)
      }
    }
    kubelets.setStatics(pods, node: node)
    if controlPlane?.nodes.contains(node) == true {
      for place in controlPlane?.parts.indices ?? 0..<0 {
        guard let part = controlPlane?.parts[place], part.node == node,
          let pod = pods.first(where: { pod in
            pod.spec.containers.contains { $0.name == part.container }
          }), pod.uid != part.pod
        else { continue }
        // Another manifest is another pod: the old one ends first.
        controlPlane?.parts[place].pod = pod.uid
        controlPlane?.parts[place].isUp = false
        set(part.component, down: true, cause: cause)
      }
    }
    if let plane = controlPlane, plane.nodes.count > 1 { chooseWorkers(cause: cause) }
    schedule(.wake(.kubelet(node), .manifests), cause: cause)
  }

  /// The pod that a kubelet makes of a manifest.
  private func staticPod(
    _ manifest: Value, on node: String
  ) throws(ManifestProblem) -> Object<Pod> {
    let prepared = try Self.pod(manifest, api.types[Catalog.pods])
    var metadata = prepared.metadata
    metadata.name += "-" + node
    if metadata.namespace.isEmpty { metadata.namespace = "default" }
    var digest = Random(seed: manifest.json().utf8.reduce(11) { $0 &* 31 &+ UInt64($1) })
    metadata.uid =
      hexadecimal(digest.next(), digits: 16) + hexadecimal(digest.next(), digits: 16)
    metadata.annotations[StaticPod.hash] = metadata.uid
    metadata.annotations["kubernetes.io/config.seen"] = Time(now).tree.string ?? ""
    metadata.annotations[StaticPod.source] = "file"
    var owner = OwnerReference()
    owner.apiVersion = "v1"
    owner.kind = "Node"
    owner.name = node
    owner.controller = true
    owner.uid = api.store.get(Node.self, ObjectKey("", node))?.uid ?? ""
    metadata.ownerReferences = [owner]
    var body = prepared.body
    body.spec.setPodDefaults()
    body.spec.nodeName = node
    body.spec.tolerations.append(Toleration(key: "", operator: "Exists", effect: "NoExecute"))
    var scheduled = PodCondition(type: "PodScheduled", status: "True")
    scheduled.lastTransitionTime = Time(now)
    body.status.conditions = [scheduled]
    return Object(metadata, body)
  }

  private static func pod(
    _ manifest: Value, _ type: any KindType
  ) throws(ManifestProblem) -> Object<Pod> {
    let kind = manifest["kind"]?.string ?? ""
    if kind.isEmpty {
      throw ManifestProblem(text: "Object 'Kind' is missing in '\(manifest.json())'")
    }
    if kind != "Pod" { throw ManifestProblem(text: "invalid pod: it is a \(kind)") }
    let record: any Record
    do throws(DecodingFailure) { record = type.withDefaults(try type.decode(manifest)) } catch {
      throw ManifestProblem(text: error.message)
    }
    var errors = FieldErrors()
    type.validate(record, &errors)
    guard errors.isEmpty, let pod = type.preparedForCreate(record) as? Object<Pod> else {
      let complaints = errors.complaints.map(\.message).joined(separator: ", ")
      throw ManifestProblem(text: "invalid pod: [\(complaints)]")
    }
    return pod
  }

  /// Takes the manifest of a part out of its kubelet's folder, or puts it back; false where it has none.
  mutating func movesManifest(of component: Component, away isAway: Bool) -> Bool {
    guard let plane = controlPlane,
      let place = plane.parts.firstIndex(where: { $0.component == component })
    else { return false }
    let node = plane.parts[place].node
    let disk = Self.hostDisk(node)
    if isAway {
      let found = manifestPaths(of: node).first { path in
        guard let pod = try? staticPod(inFile: path, on: node) else { return false }
        return pod.uid == plane.parts[place].pod
      }
      guard let path = found, case .node(let file)? = files[disk, path] else { return true }
      controlPlane?.parts[place].file = (path, file)
      files[disk, path] = .hidden
    } else {
      guard let file = plane.parts[place].file else { return true }
      controlPlane?.parts[place].file = nil
      files[disk, file.path] = .node(file.node)
    }
    readManifests(of: node, cause: nil)
    return true
  }
}
