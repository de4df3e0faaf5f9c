import Messages
import Tree

/// Ephemeral containers, which `kubectl debug` adds to a running pod. Few pods have any, so they
/// are stored as JSON in `rest`, and decoded on demand.
extension PodSpec {
  public var ephemeralContainers: [Container] {
    guard let list = rest["ephemeralContainers"]?.array else { return [] }
    return list.compactMap { try? Container(tree: $0) }
  }

  /// The container whose processes an ephemeral container sees; nil if it sees only its own.
  public func target(ofEphemeral name: String) -> String? {
    let entry = rest["ephemeralContainers"]?.array?.first { $0["name"]?.string == name }
    return entry?["targetContainerName"]?.string
  }

  static let ephemeralContainerShape: Shape = .structure { ephemeralContainer }

  private static let ephemeralContainer = Structure(
    "EphemeralContainer", .none,
    Container.schema.structure.fields + [
      FieldShape(
        "targetContainerName", .string,
        Text(
          "The container whose namespaces, such as the PID namespace, this ephemeral container joins.",
          "目标容器。临时容器会加入该容器的命名空间（如 PID 命名空间）。"))
    ])

  /// An ephemeral container with the API server's defaults.
  public static func withDefaults(ephemeralContainer tree: Value) throws(DecodingFailure) -> Value {
    var container = try Container(tree: tree)
    container.setDefaults(hostNetwork: false)
    var result = container.tree
    result["targetContainerName"] = tree["targetContainerName"]
    return result
  }
}
