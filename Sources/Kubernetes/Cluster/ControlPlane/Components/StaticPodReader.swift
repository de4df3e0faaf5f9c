import Files
import Resources
import Simulation
import Store
import Tree

/// The kubelet's error for an invalid static pod manifest.
struct ManifestProblem: Error { let text: String }

/// Decodes the static pod manifests of a node.
struct StaticPodReader {
  let node: String
  let files: Disks
  let api: APIServer
  let interpreter: any Interpreter
  let now: Instant

  /// The manifest files that the kubelet reads, which excludes hidden files.
  var paths: [String] {
    let names = files[DiskName.host(node)]?.names(in: StaticPodManifests.directory) ?? []
    return names.filter { !$0.hasPrefix(".") }.map { StaticPodManifests.directory + "/" + $0 }
  }

  /// Decodes the pod in a manifest file; nil if there is no such file.
  func staticPod(
    inFile path: String
  ) throws(ManifestProblem) -> Object<Pod>? {
    guard case .node(let file)? = files[DiskName.host(node), path], let text = file.text else {
      return nil
    }
    let (manifest, problem) = interpreter.manifest(text)
    guard let manifest else { throw ManifestProblem(text: problem) }
    return try staticPod(manifest)
  }

  /// Decodes a manifest and adds the kubelet's defaults. The UID is a hash of the manifest.
  func staticPod(
    _ manifest: Value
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
    let version: String = manifest["apiVersion"]?.string ?? ""
    if version.isEmpty {
      throw ManifestProblem(text: "Object 'apiVersion' is missing in '\(manifest.json())'")
    }
    if kind == "Pod", version != "v1" {
      throw ManifestProblem(
        text:
          "no kind \"Pod\" is registered for version \(goQuoted(version)) in scheme \"pkg/api/legacyscheme/scheme.go:30\""
      )
    }
    if kind != "Pod" { throw ManifestProblem(text: "invalid pod: it is a \(kind)") }
    let record: any Record
    do throws(DecodingFailure) { record = type.withDefaults(try type.decode(manifest)) } catch {
      throw ManifestProblem(text: error.message)
    }
    var errors = FieldErrors()
    type.validate(record, &errors)
    guard errors.isEmpty, let pod = type.preparedForCreate(record) as? Object<Pod> else {
      let complaints = errors.entries.map(\.message).joined(separator: ", ")
      throw ManifestProblem(text: "invalid pod: [\(complaints)]")
    }
    return pod
  }
}

extension World {
  /// The file from which a static pod, or its mirror pod, was made.
  package func manifest(ofStaticPod pod: Object<Pod>) -> (path: String, text: String)? {
    guard let hash = pod.metadata.annotations[StaticPod.hash] else { return nil }
    let reader: StaticPodReader = staticPodReader(on: pod.spec.nodeName)
    guard let path = reader.paths.last(where: { (try? reader.staticPod(inFile: $0))?.uid == hash }),
      case .node(let file)? = files[DiskName.host(reader.node), path], let text = file.text
    else { return nil }
    return (path, text)
  }
}
