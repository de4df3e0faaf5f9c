import Resources
import Tree

/// All that `map` shows of a world: things, where they are and whom they belong to, and what joins them.
///
/// Text is drawn from it, and so can any other picture be: `tree` is the same as JSON.
package struct Panorama: Hashable, Sendable {
  package struct Thing: Hashable, Sendable {
    /// `Pod default/web-1`: stays the same as long as the thing is there.
    package let id: String
    package var kind: String
    package var name: String
    /// The thing's state: `2/2`, `Running`, an address.
    package var state = ""
    /// Its selector, or the labels that others select it by; for an Ingress, a Gateway or a route the hosts.
    package var labels = ""
    /// All labels of a pod, including those that no selector on the map uses.
    package var carried = StringMap()
    /// The id of the thing that owns or holds it.
    package var parent: String?
    /// The node that a pod is on; nil where it has none, or needs none.
    package var place: String?
  }

  /// A link between two things other than ownership.
  package struct Tie: Hashable, Sendable {
    package enum Kind: String, Sendable { case selects, leads, cable }
    package let kind: Kind
    package let from: String
    package let to: String
  }

  package var things: [Thing] = []
  /// The label keys that the map's selectors use. Pods show only these labels, or all if there are no selectors.
  package var keys: Set<String> = []
  package var ties: [Tie] = []

  package var tree: Value {
    [
      "things": .array(things.map(\.tree)),
      "ties": .array(
        ties.map {
          ["kind": .string($0.kind.rawValue), "from": .string($0.from), "to": .string($0.to)]
        }
      ),
    ]
  }
}

extension Panorama {
  /// Of a pod's labels those that are shown here.
  func shown(_ labels: StringMap) -> String {
    labels.filter { keys.isEmpty || keys.contains($0.key) }.map { $0.key + "=" + $0.value }
      .joined(separator: ",")
  }
}

extension Panorama.Thing {
  fileprivate var tree: Value {
    var tree: Value = ["id": .string(id), "kind": .string(kind), "name": .string(name)]
    for (key, text) in [("state", state), ("labels", labels), ("parent", parent), ("place", place)]
    {
      if let text, !text.isEmpty { tree[key] = .string(text) }
    }
    return tree
  }
}
