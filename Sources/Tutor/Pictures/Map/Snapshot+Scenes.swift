import Cluster
import Narration
import Resources
import Snapshots
import Timeline
import Tree

/// The picture that the web view shows.
package enum SceneKind: String, Sendable, CaseIterable {
  case cluster, objects, packet
  /// The cluster scene without Kubernetes, as long as the learner runs no pods.
  case docker
  /// The cards of a `Framing`, which a lesson chooses with `picture` and not with `scene`.
  case focus

  package static let allCases: [SceneKind] = [.cluster, .objects, .packet, .docker]
}

/// The cluster scene, the objects scene, and the request arrows that are drawn on the cluster
/// scene.
package struct Scenes {
  package let cluster: Overview
  package let objects: Overview
  package let requests: [Value]
  /// The cluster scene without the cluster's pods.
  package let machines: ClusterScene

  package var cardCount: Int { cluster.cards.count + objects.cards.count }

  /// True if the machines, components and containers have stayed the same since `earlier`,
  /// including at each of the changes in between.
  package func keepsMachines(of earlier: Scenes, through changes: [VisibleChange]) -> Bool {
    machines.overview == earlier.machines.overview
      && changes.allSatisfy { change in
        switch change.subject {
        case .object(_, let key): !key.namespace.isEmpty && !key.namespace.isSystemNamespace
        case .packet, .image, .layer, .volume: true
        case .container, .dockerNetwork, .component, .machine: false
        }
      }
  }
}

// The scenes of the web view.
extension Snapshot {
  /// Returns the scenes, with the requests since an earlier state of the session.
  ///
  /// - Parameter earlier: Nil at the start, or if the preceding events are hidden from the learner.
  package func scenes(since earlier: Snapshot?, isAboutDocker: Bool) -> Scenes {
    let illustrator = Illustrator(self, Focus())
    let census = PodCensus(world.api)
    let objects = illustrator.objectScene(census)
    let machines = ClusterScene(
      illustrator, isAboutDocker: isAboutDocker && objects.isIdle(census))
    var cluster: ClusterScene = machines
    cluster.addPods(of: objects, census)
    return Scenes(
      cluster: cluster.overview, objects: objects, requests: requests(since: earlier, in: cluster),
      machines: machines)
  }

  private func requests(since earlier: Snapshot?, in scene: ClusterScene) -> [Value] {
    let log = RequestLog(self, in: world, scene)
    guard let earlier, continues(earlier) else {
      return isAtEvent || !world.isSettled ? log.current : []
    }
    let start = earlier.eventCount
    if start == eventCount, typed.count > earlier.typed.count, let line = typed.last,
      line.contains("kubectl") || line.hasPrefix("k ") || line.contains("docker"),
      scene.overview.omitted.isEmpty, world.reader == nil
    {
      // A read-only line ran in a copy of the world and left no events, so run it again in a new
      // copy to collect its requests.
      var look = ReadOnlyTrial(line, context, in: world)
      if case .readOnly = look.run() {
        let requests = RequestLog(self, in: look.world, scene).requests(since: start)
        if !requests.isEmpty { return requests }
      }
    }
    return isAtEvent ? log.current : log.requests(since: start)
  }

  /// The last command line that ran since an earlier state; nil if there is none.
  ///
  /// - Parameter mayBeOlder: also accepts an older line, provided that events have happened since.
  package func lastCommand(since earlier: Snapshot, mayBeOlder: Bool) -> String? {
    guard hasMoved(since: earlier), continues(earlier) else { return nil }
    let count =
      timeline.position.injections - (mayBeOlder ? 0 : earlier.timeline.position.injections)
    return timeline.injections(before: .max).prefix(count).first(where: \.isTypedLine)?.line
  }

  /// True when nothing but the shell's variables has changed since an earlier state of the session.
  package func isUnchanged(since earlier: Snapshot) -> Bool {
    let count: Int = timeline.position.injections - earlier.timeline.position.injections
    return eventCount == earlier.eventCount && continues(earlier)
      && world.api.store.revision == earlier.world.api.store.revision
      && timeline.injections(before: .max).prefix(count).allSatisfy {
        if case .remember = $0 { true } else { false }
      }
  }

  /// The scene that best shows what this world contains.
  package var suitableScene: SceneKind {
    if world.isLaboratory { return .packet }
    let hasWorkloads = Catalog.workloadKinds.contains { kind in
      world.api.store.tables[kind].records.contains {
        !$0.namespace.isSystemNamespace && !$0.isKubernetesService
      }
    }
    if hasWorkloads { return .objects }
    return world.dockers.contains { !$0.containers.isEmpty } ? .docker : .cluster
  }
}

extension Overview {
  /// True for an objects scene that contains only system objects.
  func isIdle(_ census: PodCensus) -> Bool {
    !census.isPartial && cards.allSatisfy(\.isSystem)
  }
}

extension SceneKind {
  /// The scene that a command line is about; nil when it suggests none.
  package init?(line: String) {
    let words = line.split(separator: " ", maxSplits: 3).map(String.init)
    switch words.first {
    case "on" where words.dropFirst(2).first == "docker": self = .cluster
    case "trace": self = .packet
    case "map":
      switch words.dropFirst().first {
      case "cluster": self = .cluster
      case "network": self = .packet
      default: self = .objects
      }
    case "docker", "docker-compose", "stop", "start", "crash", "hang", "slow", "unplug", "plug",
      "partition", "heal", "kubeadm", "minikube", "gcloud":
      self = .cluster
    default: return nil
    }
  }
}
