import Kubectl
import Resources

/// The schemas of the trees that checks examine.
extension Shape {
  /// The schema of a built-in kind, or `any` for another, such as a custom resource.
  ///
  /// - Parameter reference: `KIND` or `[NAMESPACE:]KIND/NAME`.
  static func object(_ reference: String) -> Shape {
    let kind: Substring = reference.prefix { $0 != "/" }.split(separator: ":").last ?? ""
    guard let index = Catalog.builtIn.index(named: String(kind)) else { return .any }
    let structure: Structure = Catalog.builtIn[index].structure.withCommonFields
    return .structure { structure }
  }

  /// This schema in a tree of `Console.resolved`.
  var resolved: Shape { structure?.name == Self.container.name ? Self.resolvedContainer : self }

  /// The schema of `ResolvedContainer.tree`.
  static let resolvedContainer: Shape = {
    let security: [FieldShape] = [container, podSpec].flatMap {
      $0["securityContext"]?.shape.structure?.fields ?? []
    }
    let added: [FieldShape] = [
      FieldShape("env", .map(variable)), FieldShape("commandLine", .string),
      FieldShape("flags", .map(.string)), FieldShape("mounts", .map(mount)),
      FieldShape("securityContext", .inline("SecurityContext", security)),
    ]
    // Of two fields with one name, a `Structure` finds the first.
    return .inline(container.name, added + container.fields)
  }()

  /// The schema of `ResolvedContainer.mount(backing:)`.
  static let mount: Shape = .inline(
    "mount",
    scalars("volume readOnly subPath claimTemplate claim hostPath configMap secret key")
      + [podSpec["volumes"]?.shape.innermostStructure?["emptyDir"]].compactMap(\.self))

  /// The schema of `Console.backends(of:)`.
  static let backends: Shape = .list(
    .inline(
      "backend",
      scalars("address pod workload")
        + [FieldShape("ports", .list(.int32)), FieldShape("labels", .map(.string))]))

  static let response: Shape = .inline("response", scalars("connected status body"))
  static let routeResponse: Shape = .inline(
    "response", scalars("connected status body path request host"))

  private static let podSpec: Structure = part("spec", of: Catalog.builtIn[Catalog.pods].structure)
  private static let container: Structure = part("containers", of: podSpec)

  /// A resolved variable, which also has the fields of its forms in a manifest.
  private static let variable: Shape = {
    let written: Structure = part("env", of: container)
    return .inline(
      written.name,
      scalars("configMap secret key field") + written.fields + part("valueFrom", of: written).fields
    )
  }()

  private static func part(_ name: String, of owner: Structure) -> Structure {
    guard let structure = owner[name]?.shape.innermostStructure else {
      preconditionFailure("\(owner.name) has no struct \(name)")
    }
    return structure
  }

  private static func scalars(_ names: String) -> [FieldShape] {
    names.split(separator: " ").map { FieldShape(String($0), .string) }
  }
}

extension CheckSubject {
  /// The schema of what a check's `path` starts from.
  var shape: Shape {
    switch self {
    case .object(let name): .object(name)
    case .objects(let selection): .object(selection.kind)
    case .containers(_, _, _, let file): file == nil ? .resolvedContainer : .mount
    case .backends: .backends
    case .quota: .map(.quantity)
    case .request: .response
    case .output(let line): KubectlRead.shape(ofJSONFrom: line)
    case .computed(let subject): subject is RouteResponses ? .routeResponse : .any
    }
  }
}
