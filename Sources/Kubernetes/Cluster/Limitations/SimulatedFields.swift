import Messages
import Resources
import Tree

/// The API fields that the simulation acts on, or that are purely descriptive, as listed in
/// `Data/simulated-fields.txt`.
///
/// The file lists what is simulated, so any other field of a built-in kind gets a `Limitation`,
/// which the tutor shows as a note. All code that reads input follows this pattern: it lists the
/// fields or options that it acts on, and calls `report` for the others.
enum SimulatedFields {
  /// How much of a field is simulated.
  private enum Support: Sendable {
    /// The whole field. If its type is a struct with its own entry, that entry decides.
    case full
    /// Only these values. Every enumeration lists its values, so that a new one gets a note.
    case values([String])
  }

  /// The fields of a struct that are set but have no effect, as `Struct.field`.
  static func unsimulated(in value: Value, of structure: Structure) -> [String] {
    guard let members = value.object else { return [] }
    guard let listed = support[structure.name] else {
      // A struct without an entry gets no notes. The exception is Volume: the kubelet reports the
      // sources that it cannot mount, but the fields inside each source are checked here.
      guard structure.name == "Volume" else { return [] }
      return members.flatMap { unsimulated(in: $0.value, of: structure[$0.key]?.shape ?? .any) }
    }
    var found: [String] = []
    for (name, member) in members where !member.isNull && member != .emptyObject && member != [] {
      guard let field = structure[name], !isRecordKeeping(name), member != "" else { continue }
      switch listed[name] {
      case .full:
        // These fields of a CRD schema hold nested schemas, so check them as the same struct.
        let isSubschema = structure.name == "JSONSchemaProps" && subschemas.contains(name)
        found += unsimulated(in: member, of: isSubschema ? .structure { structure } : field.shape)
      case .values(let values) where values.contains(member.string ?? member.json()): break
      case .values, nil: found.append(structure.name + "." + name)
      }
    }
    return found
  }

  /// Applies the check of a struct's value to each struct inside a list or map.
  private static func unsimulated(in value: Value, of shape: Shape) -> [String] {
    switch shape {
    case .list(let inner): (value.array ?? []).flatMap { unsimulated(in: $0, of: inner) }
    case .map(let inner):
      (value.object ?? Fields()).flatMap { unsimulated(in: $0.value, of: inner) }
    case .structure(let make): unsimulated(in: value, of: make())
    default: []
    }
  }

  /// Every field of a struct, at any depth, that can get a note.
  static func unsimulated(of structure: Structure, visited: inout Set<String>) -> [String] {
    let listed: [String: Support]? = support[structure.name]
    guard listed != nil || structure.name == "Volume", visited.insert(structure.name).inserted
    else { return [] }
    return structure.fields.filter { !isRecordKeeping($0.name) }.flatMap { field -> [String] in
      // Without an entry (Volume), every field is `.full`. With one, an unlisted field is nil.
      switch listed.map({ $0[field.name] }) ?? .full {
      case .full:
        return field.shape.innermostStructure.map { unsimulated(of: $0, visited: &visited) } ?? []
      case .values(let values)
      where !field.values.isEmpty && field.values.allSatisfy(values.contains):
        return []
      case .values, nil: return [structure.name + "." + field.name]
      }
    }
  }

  /// The omissions in a struct's entry: nested structs that have no entry, and enumerations that do
  /// not list their values.
  static func gaps(in structure: Structure) -> [String] {
    guard let listed = support[structure.name] else { return [] }
    return structure.fields.compactMap { field -> String? in
      guard case .full? = listed[field.name], !isRecordKeeping(field.name) else { return nil }
      if case .string = field.shape, !field.values.isEmpty {
        return structure.name + "." + field.name
      }
      return field.shape.innermostStructure.flatMap { support[$0.name] == nil ? $0.name : nil }
    }
  }

  /// True for a kind or struct whose fields have been reviewed.
  static func lists(_ name: String) -> Bool { support[name] != nil || wholeKinds.contains(name) }

  /// The listed fields, as `Struct.field`.
  static var names: [String] {
    support.keys.sortedByBytes().flatMap { name in
      (support[name] ?? [:]).keys.sortedByBytes().map { name + "." + $0 }
    }
  }

  private static func isRecordKeeping(_ name: String) -> Bool {
    ["apiVersion", "kind", "metadata", "status"].contains(name)
  }

  private static let subschemas: [String] = ["items", "additionalProperties"]

  /// Kinds that are simulated in full.
  private static let wholeKinds: Set<String> = [
    "Binding", "CertificateSigningRequest", "ClusterRole", "ClusterRoleBinding", "ComponentStatus",
    "ConfigMap", "ControllerRevision", "EndpointSlice", "Endpoints", "Event", "Lease", "LimitRange",
    "LocalSubjectAccessReview", "Namespace", "NetworkPolicy", "PodDisruptionBudget",
    "PriorityClass", "ResourceQuota", "Role", "RoleBinding", "RuntimeClass", "Secret",
    "SelfSubjectAccessReview", "SelfSubjectReview", "SelfSubjectRulesReview", "ServiceAccount",
    "SubjectAccessReview", "TokenReview",
  ]

  /// `Struct: field field=Value|Value`. Volume sources are left to the kubelet, which reports those that it cannot mount.
  private static let support: [String: [String: Support]] = {
    var current: String?
    var all: [String: [String: Support]] = RowFile("simulated-fields.txt", text: EmbeddedFiles.text)
      .read(into: [:]) { all, row in
        for word in try row.cells() {
          if word.text.hasSuffix(":") {
            current = String(word.text.dropLast())
            continue
          }
          guard let current else { throw word.problem("a field without a struct") }
          let parts: [RowFile.Row] = try word.cells("=", count: 1...2)
          all[current, default: [:]][parts[0].text] =
            parts.count == 1 ? .full : .values(try parts[1].cells("|").map(\.text))
        }
      }
    all["EphemeralContainer"] = all["Container"]
    all["EphemeralContainer"]?["targetContainerName"] = .full
    return all
  }()
}
