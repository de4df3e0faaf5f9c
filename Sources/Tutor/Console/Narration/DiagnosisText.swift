import Cluster
import Resources
import Store
import Tree

// The classic mistakes and the limits of the simulation that `why` names as causes.
extension Console {
  /// What affects an object or the pods that it selects, a paragraph each.
  func diagnosisText(of record: any Record) -> String {
    let named: [Text] = obstacles(of: record) + limitations(namedIn: record).map(\.explanation)
    if let pod = record as? Object<Pod> { return paragraphs(named + diagnoses(of: pod)) }
    let selector: Value? = record.tree["spec"]?["selector"]
    let labels: Fields? = (selector?["matchLabels"] ?? selector)?.object
    guard let labels, !labels.isEmpty else { return paragraphs(named) }
    let pods = world.api.store.tables[Catalog.pods].sorted(namespace: record.metadata.namespace) {
      pod in labels.allSatisfy { pod.metadata.labels[$0.key] == $0.value.string }
    }
    for case let pod as Object<Pod> in pods.prefix(20) {
      let found: [Text] = obstacles(of: pod) + diagnoses(of: pod)
      if !found.isEmpty { return paragraphs(named) + "pod/\(pod.name):\n" + paragraphs(found) }
    }
    return paragraphs(named)
  }

  /// What affects one of Docker's containers, a paragraph each.
  func diagnosisText(of container: DockerContainer, on engine: DockerEngine) -> String {
    let base: String = engine.images.first { $0.id == container.imageID }?.base ?? ""
    return paragraphs(
      world.diagnoses(
        at: .container(node: engine.host, pod: "", name: container.id),
        hasFailed: container.exitCode != 0 || container.restarts > 0 || !container.problem.isEmpty)
        + world.limitations.affecting(container.id).map(\.explanation)
        + [world.diagnosis(ofImage: base)].compactMap { $0 })
  }

  private func diagnoses(of pod: Object<Pod>) -> [Text] {
    let statuses: [ContainerStatus] =
      pod.status.initContainerStatuses + pod.status.containerStatuses
    var found: [Text] = []
    for spec in pod.spec.initContainers + pod.spec.containers {
      let status: ContainerStatus? = statuses.first { $0.name == spec.name }
      let exitCode: Int64 = status?.tree["state"]?["terminated"]?["exitCode"]?.int ?? 0
      found += world.diagnoses(
        at: .container(node: pod.spec.nodeName, pod: pod.uid, name: spec.name),
        hasFailed: exitCode != 0 || status?.restartCount ?? 0 > 0)
      if let text = world.diagnosis(ofImage: spec.image) { found.append(text) }
    }
    return found + world.limitations.affecting(pod.uid).map(\.explanation)
  }

  /// The reported limitations whose subject ends in one of an object's annotations or field paths.
  private func limitations(namedIn record: any Record) -> [Limitation] {
    world.limitations.entries.filter { limitation in
      guard let name = limitation.subject.english.split(separator: " ").last.map(String.init),
        name.contains(".")
      else { return false }
      return record.metadata.annotations[name] != nil
        || name.hasPrefix("spec.") && record.tree.value(at: "." + name) != nil
    }
  }

  private func paragraphs(_ texts: [Text]) -> String {
    var seen: Set<Text> = []
    return texts.filter { seen.insert($0).inserted }.map { $0[language] + "\n" }.joined()
  }
}
