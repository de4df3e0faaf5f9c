import Files
import Resources
import Simulation
import Store
import Tree

/// Static pods are files in a directory of their node. Editing or moving one notifies the kubelet.
/// The control plane's components run as such pods: each entry of `controlPlane.parts` links a
/// component to its node, its container's name and its pod's UID, which is a hash of the manifest.
enum StaticPodManifests {
  static let directory: String = "/etc/kubernetes/manifests"

  /// Creates the manifest directory on a node.
  static func createDirectory(on node: String, in files: inout Disks) {
    for folder in ["/etc/kubernetes", directory] {
      files[DiskName.host(node), folder] = .node(.folder)
    }
  }

  /// Writes a manifest into a node's manifest directory, and returns the static pod that it
  /// defines.
  static func write(
    _ manifest: Value, on node: String, etcdDatabase: String,
    _ env: inout some ControlPlaneEnvironment
  ) -> Object<Pod>? {
    let name = manifest["metadata"]?["name"]?.string ?? "pod"
    let disk = DiskName.host(node)
    if name == "etcd" { EtcdDataDirectory.create(on: disk, database: etcdDatabase, in: &env.files) }
    let text = manifest.yaml()
    env.files[disk, "\(directory)/\(name).yaml"] = .node(FileNode(.text(text), mode: 0o600))
    return try? env.staticPodReader(on: node).staticPod(
      env.interpreter.manifest(text).value ?? manifest)
  }

  /// Notifies a kubelet if a file change is in its manifest directory.
  static func fileChanged(
    _ change: FileChange, cause: EventID, _ env: inout some ControlPlaneEnvironment
  ) {
    let location =
      switch change {
      case .set(let location, _), .append(let location, _, _): location
      }
    let isInDirectory: Bool = location.path == directory || location.path.hasPrefix(directory + "/")
    guard isInDirectory, location.disk.hasPrefix(DiskName.host("")) else { return }
    let node = String(location.disk.dropFirst(DiskName.host("").count))
    guard env.kubelets[node] != nil else { return }
    readManifests(of: node, changed: location.path, cause: cause, &env)
  }

  /// Moves a component's manifest out of the manifest directory, or back. Returns false if the
  /// component is not a static pod.
  static func moveManifest(
    of component: Component, away isAway: Bool, _ env: inout some ControlPlaneEnvironment
  ) -> Bool {
    guard let plane = env.controlPlane,
      let index = plane.parts.firstIndex(where: { $0.component == component })
    else { return false }
    let node = plane.parts[index].node
    let disk = DiskName.host(node)
    if isAway {
      let found = env.staticPodReader(on: node).paths.first { path in
        guard let pod = try? env.staticPodReader(on: node).staticPod(inFile: path) else {
          return false
        }
        return pod.uid == plane.parts[index].pod
      }
      guard let path = found, case .node(let file)? = env.files[disk, path] else { return true }
      env.controlPlane?.parts[index].file = (path, file)
      env.files[disk, path] = .hidden
    } else {
      guard let file = plane.parts[index].file else { return true }
      env.controlPlane?.parts[index].file = nil
      env.files[disk, file.path] = .node(file.node)
    }
    readManifests(of: node, cause: nil, &env)
    return true
  }

  /// Why the kubelet rejects a manifest file; nil if it accepts the file.
  static func problem(inFile path: String, on node: String, _ env: some ControlPlaneEnvironment)
    -> String?
  {
    do throws(ManifestProblem) {
      let pod: Object<Pod>? = try env.staticPodReader(on: node).staticPod(inFile: path)
      return pod.flatMap { refusedReference(of: $0, on: node, env) }
        .map { "static pods may not reference " + $0 }
    } catch {
      return error.text
    }
  }

  /// The kind of API object for which a node's kubelet refuses a static pod (`HasAPIObjectReference`).
  private static func refusedReference(
    of pod: Object<Pod>, on node: String, _ env: some ControlPlaneEnvironment
  ) -> String? {
    let version: String? = env.api.store.get(Node.self, ObjectKey("", node))?.status.nodeInfo
      .kubeletVersion
    let release: Release = version.flatMap { Release($0) } ?? env.api.release
    guard release.has(.staticPodReferencesRefused), let spec = pod.tree["spec"] else { return nil }
    func keys(in value: Value) -> [String] {
      (value.object?.names ?? []) + (value.object?.values ?? value.array ?? []).flatMap(keys)
    }
    let found: [String] = keys(in: spec)
    let references: [(resource: String, keys: [String])] = [
      ("serviceaccounts", ["serviceAccountName"]),
      ("secrets", ["imagePullSecrets", "secret", "secretRef", "secretKeyRef"]),
      ("configmaps", ["configMap", "configMapRef", "configMapKeyRef"]),
      ("resourceclaims", ["resourceClaims"]),
      ("persistentvolumeclaims", ["persistentVolumeClaim"]),
    ]
    return references.first { $0.keys.contains(where: found.contains) }?.resource
  }

  /// Rereads a node's manifest directory, and passes the pods to its kubelet. A parse error is
  /// logged only for the file that `changed`.
  private static func readManifests(
    of node: String, changed: String = "", cause: EventID?,
    _ env: inout some ControlPlaneEnvironment
  ) {
    var pods: [Object<Pod>] = []
    for path in env.staticPodReader(on: node).paths {
      do throws(ManifestProblem) {
        guard let pod = try env.staticPodReader(on: node).staticPod(inFile: path) else { continue }
        guard let resource = refusedReference(of: pod, on: node, env) else {
          // The kubelet reads the files in name order into a store that is keyed by the pod's name.
          pods.removeAll { $0.key == pod.key }
          pods.append(pod)
          continue
        }
        env.unitLog.appendLine(
          "\"Could not process manifest file\" err=\"static pods may not reference \(resource)\" path=\(goQuoted(path))",
          unit: "kubelet", host: node, at: env.now)
      } catch {
        guard path == changed else { continue }
        let reason = "\(path): couldn't parse as pod(\(error.text)), please check config file"
        env.unitLog.appendLine(
          "\"Could not process manifest file\" err=\(goQuoted(reason)) path=\(goQuoted(path))",
          unit: "kubelet", host: node, at: env.now)
      }
    }
    env.kubelets.setStatics(pods, node: node)
    if env.controlPlane?.nodes.contains(node) == true {
      for index in env.controlPlane?.parts.indices ?? 0..<0 {
        guard let part = env.controlPlane?.parts[index], part.node == node,
          let pod = pods.first(where: { pod in
            pod.spec.containers.contains { $0.name == part.container }
          }), pod.uid != part.pod
        else { continue }
        // A changed manifest defines a new pod, so the old one stops first.
        env.controlPlane?.parts[index].pod = pod.uid
        env.controlPlane?.parts[index].isUp = false
        env.set(part.component, down: true, cause: cause)
      }
    }
    if let plane = env.controlPlane, plane.nodes.count > 1 {
      ControlPlaneFailover.chooseActiveInstances(cause: cause, &env)
    }
    env.schedule(
      .wake(.kubelet(node), .manifests), afterMicroseconds: 0, cause: cause, background: false)
  }
}
