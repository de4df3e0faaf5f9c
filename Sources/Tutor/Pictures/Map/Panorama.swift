import Narration
import Resources
import Tree

/// The model of an overview that `map` shows: things, their owners and locations, and the links
/// between them.
///
/// `PanoramaText` draws it for the terminal, and `tree` encodes it as JSON for the web page.
package struct Panorama: Hashable, Sendable {
  package struct Thing: Hashable, Sendable {
    /// A stable ID, such as `Pod default/web-1`.
    package let id: String
    package var kind: String
    package var name: String
    /// The thing's state: `2/2`, `Running`, an address.
    package var state = ""
    /// Its selector, or a pod's labels that some selector uses. For an Ingress, a Gateway or a
    /// route, its hosts; for a Docker container, its image and ports.
    package var labels = ""
    /// All labels, including those that no selector on the map uses.
    package var carried = StringMap()
    /// The id of the thing that owns or holds it.
    package var parent: String?
    /// The node of a scheduled pod; otherwise nil.
    package var place: String?

    // The remaining fields are unset when `map` compares panoramas, so that it reports only changes
    // that it can show.
    package var namespace: String = ""
    package var health: Health?
    /// The creation time in Unix milliseconds.
    package var created: Int64?
    /// The id of a pod's top-level workload, or a container's Compose project.
    package var owner: String?
    /// True in a namespace that belongs to the cluster rather than to its users.
    package var isSystem: Bool = false
    /// The number of pods on a node or of a controller, including those that are not listed.
    package var pods: Int?
    /// For a network device, the values that `state` puts into words.
    package var interface: Interface?
  }

  package struct Interface: Hashable, Sendable {
    var addresses: [String]
    var isDown: Bool
    /// True for a hand-made veth end without a bridge, an address or a route.
    var isLoose: Bool
  }

  /// A link between two things other than ownership.
  package struct Tie: Hashable, Sendable {
    /// `leads` means that requests are routed to the target, and `cable` is a network link.
    package enum Kind: String, Sendable { case selects, leads, cable, uses, scales }
    package let kind: Kind
    package let from: String
    package let to: String
  }

  package var things: [Thing] = []
  /// The label keys that the map's selectors use. Pods show only these labels, or all if there are no selectors.
  package var keys: Set<String> = []
  package var ties: [Tie] = []

  /// The number of things of each kind that are counted but not listed.
  package var omitted: [String: Int] = [:]

  package var tree: Value {
    var tree: Value = [
      "things": .array(things.map(\.tree)),
      "ties": .array(
        ties.map {
          ["kind": .string($0.kind.rawValue), "from": .string($0.from), "to": .string($0.to)]
        }
      ),
    ]
    for kind in Array(omitted.keys).sortedByBytes() {
      var counts = tree["omitted"] ?? [:]
      counts[kind] = .int(Int64(omitted[kind] ?? 0))
      tree["omitted"] = counts
    }
    return tree
  }

  package init() {}
}

extension Panorama {
  /// Formats the labels of a pod that this map shows.
  func shown(_ labels: StringMap) -> String {
    labels.filter { keys.isEmpty || keys.contains($0.key) }.map { $0.key + "=" + $0.value }
      .joined(separator: ",")
  }
}

extension Panorama.Thing {
  fileprivate var tree: Value {
    var fields: [(String, Value)] = [
      ("id", .string(id)), ("kind", .string(kind)), ("name", .string(name)),
    ]
    let texts: [(String, String?)] = [
      ("state", interface == nil ? state : nil), ("labels", labels), ("parent", parent),
      ("place", place),
      ("namespace", namespace), ("health", health?.rawValue), ("owner", owner),
    ]
    for case (let key, let text?) in texts where !text.isEmpty {
      fields.append((key, .string(text)))
    }
    if !carried.isEmpty { fields.append(("carried", carried.tree)) }
    if let created { fields.append(("created", .int(created))) }
    if let pods { fields.append(("pods", .int(Int64(pods)))) }
    if let interface {
      fields += [
        ("addresses", .array(interface.addresses.map(Value.string))),
        ("isDown", .bool(interface.isDown)), ("isLoose", .bool(interface.isLoose)),
      ]
    }
    if isSystem { fields.append(("system", .bool(true))) }
    return .object(Fields(fields))
  }
}
