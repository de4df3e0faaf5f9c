import Narration

/// A fixed text diagram of the components that act on a pod, which highlights the one that made a
/// change.
package struct ActorDiagram {
  package static let width: Int = 60
  private let actor: String

  package init(at change: VisibleChange?) {
    let name = String(change?.actor.prefix { $0 != "@" } ?? "")
    actor = name.hasSuffix("-controller") ? "kube-controller-manager" : name
  }

  /// Formats a component's name. Brackets identify the actor even without color.
  private func box(_ name: String) -> TintedText {
    name == actor ? TintedText("[\(name)]", .actor) : TintedText(" \(name) ", nil)
  }

  package var text: TintedText {
    let rows: [TintedText] = [
      "                \(box("kubectl"))\("──▶", .faint)\(box("kube-apiserver"))\("──▶", .faint) etcd",
      "               \("┌────────────────────┼───────────┐", .faint)",
      "   \(box("kube-controller-manager"))\(box("kube-scheduler"))\(box("kubelet"))",
    ]
    return rows.asLines
  }
}
