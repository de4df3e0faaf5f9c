import Cluster
import Resources
import Tree

// Finds the `Origin:` line of a `why` answer: the manifest line, flag or default that must change.
// A reason's `rule` classifies the problem and names the `Setting` at fault, such as a field, a
// port or a variable. Its `owner`, or else its `subject`, has that setting.
extension Investigation {
  /// Where the setting of a reason came from; nil if that is unknown or ambiguous.
  func origin(of reason: Reason) -> Origin? {
    guard reason.origin == nil, let setting = reason.rule.setting else { return reason.origin }
    if reason.isFixedElsewhere { return nil }
    // These reasons already name their source.
    if case .stale = reason.rule { return nil }
    if case .unused(.value) = reason.rule { return nil }
    let subject: Reason.Subject = reason.owner ?? reason.subject
    switch (subject, setting) {
    case (.release(let key), .value(let path)): return origin(ofValue: path, inRelease: key)
    case (.container(let place), .variable(let name)): return origin(ofVariable: name, in: place)
    case (.container, .file) where reason.rule == .missing(setting): return nil
    case (.container(let place), .directive(let name, let path)):
      return origin(ofDirective: name, in: path, at: place) ?? origin(ofPath: path, in: place)
    case (.container(let place), .file(let path)):
      return origin(ofPath: path, in: place)
    case (.container(let place), _):
      // A container without a pod UID is a Docker container.
      guard case .container(let node, let uid, let name) = place, !uid.isEmpty else {
        return dockerOrigin(of: setting, in: place)
      }
      guard let pod = world.kubelets[node]?.worker(uid)?.pod else { return nil }
      return origin(of: setting, reason.rule, in: pod, container: name)
    default:
      return record(of: subject).flatMap {
        origin(of: setting, reason.rule, in: $0, container: nil)
      }
    }
  }

  /// Finds the one field of an object that holds a setting, and returns its origin. If `container`
  /// is set, the fields of other containers are ignored.
  private func origin(
    of setting: Setting, _ rule: Reason.Rule, in record: any Record, container: String?
  ) -> Origin? {
    var tree: Value = record.tree
    tree["status"] = nil
    let all: [FieldPath.Field] = FieldPath.fields(of: tree)
    let entries: [FieldPath.Field] = all.filter {
      ["containers", "initContainers", "ephemeralContainers"].contains($0.path.names.last)
        && $0.value.object != nil
    }
    let ownContainers: [FieldPath] = entries.filter {
      container == nil || $0.value["name"]?.string == container
    }.map(\.path)
    let otherContainers: [FieldPath] = entries.map(\.path).filter { !ownContainers.contains($0) }
    var found: [FieldPath.Field] = setting.fields(
      among: all.filter { !otherContainers.contains(where: $0.path.starts) }
    )
    .filter { $0.path.value(in: tree) != nil }
    if case .field(let query) = setting, rule == .missing(setting) {
      guard found.isEmpty else { return nil }
      let onlyContainer: FieldPath? = ownContainers.count == 1 ? ownContainers[0] : nil
      return absence(of: query, in: record, container: onlyContainer)
    }
    if case .resource = setting {
      // A container fails because of its limits, but a pod is scheduled by its requests.
      found.removeAll { !$0.path.names.contains(container == nil ? "requests" : "limits") }
    }
    // Narrow several candidates to the one that has the faulty value, alone or as `key=value`.
    if let value = rule.settingValue {
      let equal: [FieldPath.Field] = found.flatMap {
        [$0] + FieldPath.fields(of: $0.value, at: $0.path)
      }.filter {
        $0.value.isScalar
          && [$0.value.plainText, ($0.path.names.last ?? "") + "=" + $0.value.plainText].contains(
            value)
      }
      if equal.count == 1 { found = equal }
    }
    if found.count > 1, container != nil {
      found.removeAll { !ownContainers.contains(where: $0.path.starts) }
    }
    guard found.count == 1, let origin = origin(of: found[0].path, in: record) else { return nil }
    // If the problem is a missing list entry, the admission plugin that adds other entries to every
    // pod's list is not its origin.
    if case .admission(_, nil)? = origin.sources.last, !found[0].value.isScalar,
      rule != .applies(setting)
    {
      return nil
    }
    return origin
  }

  /// Returns the block of the learner's manifest in which an unset field belongs.
  private func absence(of query: String, in record: any Record, container: FieldPath?) -> Origin? {
    guard let type = world.api.types.first(where: { $0.resource === record.resource }) else {
      return nil
    }
    let field = FieldPath(query.split(separator: ".").map(String.init))
    let starts: [FieldPath?] = [FieldPath(), container, FieldPath(["spec"])]
    // The first candidate path that exists in the kind's schema.
    let valid: FieldPath? = starts.compactMap { $0.map { $0 + field } }.first { path in
      path.names.reduce(Shape?.some(.structure { type.structure })) { shape, name in
        if case .map(let inner)? = shape { inner } else { shape?.innermostStructure?[name]?.shape }
      } != nil
    }
    guard var path = valid else { return nil }
    // The field belongs in the template of the top-level owner, such as a Deployment.
    var top: any Record = record
    while let (owner, start) = template(of: top) {
      top = owner
      path = start + path
    }
    guard path.value(in: top.tree) == nil,
      let write = writes(of: top).first(where: { $0.manifest != nil }),
      write.layers.allSatisfy({ $0.file != nil && path.value(in: $0.tree) == nil }),
      let source = manifestSource(of: path, in: write)
    else { return nil }
    var origin = Origin(query, from: source)
    origin.isAbsence = true
    return origin
  }
}

extension Reason.Rule {
  /// The value of `setting`, if the rule has it.
  fileprivate var settingValue: String? {
    switch self {
    case .mismatch(_, let value, _), .exceeded(_, let value, _), .invalid(_, let value?),
      .missing(.object(_, let value), _?), .missing(.program(let value), _?),
      .missing(.file(let value), _?):
      value
    default: nil
    }
  }
}

extension Setting {
  /// The fields that may hold the setting.
  fileprivate func fields(among all: [FieldPath.Field]) -> [FieldPath.Field] {
    func named(_ names: String...) -> [FieldPath.Field] {
      all.filter { names.contains($0.path.names.last ?? "") }
    }
    switch self {
    case .field(let path), .selector(let path): return FieldPath.matches(path, among: all)
    case .image(let name): return named("image").filter { $0.value.string == name }
    case .mount(let path): return named("mountPath").filter { $0.value.string == path }
    case .resource(let name): return named(name).filter { $0.path.names.contains("resources") }
    case .variable(let name): return named("env").filter { $0.value["name"]?.string == name }
    case .port(let port):
      return named("port", "targetPort", "containerPort", "hostPort", "nodePort", "number").filter {
        $0.value.int == Int64(port)
      }
    case .command:
      return named("command", "args").filter {
        $0.value.array != nil && !$0.path.names.contains("exec")
      }
    case .flag(let flag):
      return named("command", "args").filter {
        $0.value.string.map { ($0 + "=").hasPrefix(flag + "=") } ?? false
      }
    default: return []
    }
  }
}
