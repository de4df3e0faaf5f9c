import Cluster
import Messages
import Resources
import Simulation
import Timeline

/// A change that a person could observe, such as a container restart. Heartbeats are not changes.
///
/// Changes are not stored in the world; `ChangeReader` derives them from the journal on demand.
/// Anything that writes no store revision, such as an etcd election, must be recorded as an
/// `Occurrence` to become visible.
package struct VisibleChange: Sendable {
  /// Lesson files name these, so a raw value never changes.
  package enum Kind: String, Sendable, CaseIterable {
    // API objects.
    case created, updated, scaled, labeled, adopted, released, terminating, finalized, deleted
    case rejected, available, phase, condition, address, measured, event, warning
    // Pods and containers.
    case bound, unschedulable, pulling, waiting, started, restarted, exited, killing, ready, evicted
    case completed
    case notReady = "not-ready"
    case backOff = "back-off"
    case probeFailed = "probe-failed"
    // Nodes, Services and components.
    case tainted, untainted, cordoned, uncordoned, leader, fault, unreported, configured
    case leaderLost = "leader-lost"
    case endpointAdded = "endpoint-added"
    case endpointRemoved = "endpoint-removed"
    case ruleAdded = "rule-added"
    case ruleRemoved = "rule-removed"
    // Images and packets.
    case pulled, pushed, built, tagged, packet, dropped
    case layerBuilt = "layer-built"
    case layerCached = "layer-cached"
  }

  /// The thing that changed, which determines what the picture shows.
  package enum Subject: Sendable {
    /// An API object. `kind` is a `Catalog` index.
    case object(kind: Int, ObjectKey)
    case container(String, host: String)
    case image(String, host: String)
    case dockerNetwork(String, host: String)
    case volume(String, host: String)
    /// The steps of a build stage up to this one.
    case layer([BuildStep])
    /// The hosts that a packet has passed, ending with the current one.
    case packet([String])
    case component(String, host: String)
    case machine(String)
  }

  package let kind: Kind
  private let actorName: Text
  package var actor: String { actorName.english }
  package let subject: Subject
  package var sentence: Text
  /// The cause, where the change's own record states it.
  package var reason: Text?
  /// True if a long chain of causes may omit this change, regardless of its kind.
  package var isDetail: Bool = false
  /// Changes with the same kind and key count as repetitions. For a pod, the key is the name of its
  /// controller.
  let repetitionKey: String
  /// The store revision that made the change, which gives the object before and after. Nil for
  /// changes outside the API server.
  package internal(set) var revision: Int64?
  package internal(set) var at: Instant = .zero
  /// The event that made the change; nil for a fault and its immediate effects.
  package internal(set) var event: EventID?
  /// The point in time just after the change. Several changes can share one.
  package var position = TimelinePosition(events: 0, injections: 0)
  /// The number of earlier, similar changes that were collapsed into this one.
  package internal(set) var repetitions: Int = 0

  /// - Parameter action: the sentence without its actor.
  init(_ kind: Kind, _ actor: Text, _ action: Text, _ subject: Subject, key: String? = nil) {
    self.kind = kind
    actorName = actor
    self.subject = subject
    let space: String =
      actor.chinese.last?.isASCII == false || action.chinese.first == "（" ? "" : " "
    sentence = Text(actor.english + " " + action.english, actor.chinese + space + action.chinese)
    repetitionKey = key ?? subject.name
  }

  func because(_ reason: Text?) -> VisibleChange {
    var change: VisibleChange = self
    change.reason = reason
    return change
  }

  /// True for a container's start and its pod's readiness, if one status update reports both.
  package func coincides(with other: VisibleChange) -> Bool {
    revision != nil && revision == other.revision && Set([kind, other.kind]) == [.started, .ready]
  }

  /// `text` with its actor tinted.
  package func tintedText(_ language: Language) -> TintedText {
    TintedText(text[language], actor: actorName[language])
  }

  /// The sentence, with the number of repetitions.
  package var text: Text {
    guard repetitions > 0 else { return sentence }
    return Text(
      "\(sentence.english) (and \(repetitions) more like it)",
      "\(sentence.chinese)（另有 \(repetitions) 次同类变化）")
  }
}

extension VisibleChange.Subject {
  package var name: String {
    switch self {
    case .object(_, let key): key.name
    case .container(let name, _), .image(let name, _), .dockerNetwork(let name, _),
      .volume(let name, _), .component(let name, _), .machine(let name):
      name
    case .layer(let steps): steps.last?.instruction ?? ""
    case .packet(let path): path.last ?? ""
    }
  }

  /// The kind of an API object.
  package var objectKind: Int? { if case .object(let kind, _) = self { kind } else { nil } }
}

extension Text {
  /// A name, which is the same in both languages.
  package init(name: String) { self.init(name, name) }
}
