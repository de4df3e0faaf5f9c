import ClusterAPI
import Messages
import Resources
import Store

extension VolumeMounter {
  /// Why the kubelet cannot mount a pod's volumes. It tries them on a copy of the environment.
  package static func reasons(for pod: Object<Pod>, _ env: some MountEnvironment) -> [Reason] {
    guard let worker = env.kubelets[pod.spec.nodeName]?.worker(pod.uid), worker.address.isEmpty,
      worker.configuration.failures > 0 || worker.configuration.awaitsDisk
    else { return [] }
    var trial = env
    var result = PodPreparation()
    var found = [Reason]()
    for volume in pod.spec.volumes where pod.spec.uses(volume) {
      if volume.isExternal { mount(volume, of: pod, on: pod.spec.nodeName, &result, &trial) }
      guard let (item, key) = VolumeContents.firstMissingReference(in: volume, worker.configuration)
      else { continue }
      let kind = item.source.kind
      let name = ObjectKey(pod.namespace, item.name)
      let table = env.api.store.tables[kind]
      let type = Catalog.builtIn[kind].resource
      found +=
        table[name].map { missing(key, in: $0, "items", pod) }
        ?? [.missing(type, name, among: table, for: pod.title, .init(pod), field: "spec.volumes")]
    }
    found += result.volumeProblems.map {
      $0.reason ?? Reason(.init(pod), .symptom, Text($0.message, $0.message))
    }
    let text = Text("\(pod.title) waits for its volumes to be mounted", "\(pod.title) 在等待卷挂载")
    let isAttach: Bool = result.volumeProblems.contains(where: \.isOfAttachment)
    let event = Evidence.describe(pod, shows: isAttach ? "FailedAttachVolume" : "FailedMount")
    let wait = Reason(.init(pod), .symptom, text, severity: .waiting, evidence: [event])
    return found.isEmpty ? [wait] : found.map(wait.because)
  }

  /// The subPaths that name no key of their ConfigMap or Secret, and so become empty directories.
  package static func subPathReasons(for pod: Object<Pod>, _ store: Store) -> [Reason] {
    pod.spec.containers.flatMap(\.volumeMounts).filter { !["", "."].contains($0.subPath) }.flatMap {
      mount -> [Reason] in
      guard let volume = pod.spec.volumes.first(where: { $0.name == mount.name }),
        volume.projected.isNull, volume.configMap["items"] ?? volume.secret["items"] == nil,
        let (source, name, isOptional) = VolumeContents.references(of: volume).first, !isOptional,
        let object = store.get(source.kind, ObjectKey(pod.namespace, name))
      else { return [] }
      return missing(String(mount.subPath.trimmingPrefix("./")), in: object, "subPath", pod)
    }
  }

  private static func missing(
    _ key: String?, in object: any Record, _ field: String, _ pod: Object<Pod>
  ) -> [Reason] {
    let keys: [String] = PodConfiguration.texts(of: object).map(\.key)
    guard let key, !keys.contains(key) else { return [] }
    let near: [String] = Spelling.nearest(to: key, among: keys).map { [$0] } ?? keys.suffix(4)
    let reason = Reason(
      .init(pod), .mismatch(.field(field), wanted: key, found: near.first),
      Text(
        "\(pod.title) names the key \(key) in \(field), but \(object.title) has \(near.isEmpty ? "no keys" : near.joined(separator: ", "))\(field == "subPath" ? ", so it gets an empty directory" : "")",
        "\(pod.title) 的 \(field) 引用了键 \(key)，但 \(object.title) \(near.isEmpty ? "没有任何键" : "中的键是 " + near.joined(separator: "、"))\(field == "subPath" ? "，因此挂载的是空目录" : "")"
      ), fix: Text("Correct \(field), or add the key", "改正 \(field)，或添加该键"),
      evidence: [.yaml(pod, shows: key), .describe(object, shows: near.first ?? "")])
    return [reason]
  }
}
