import Cluster
import Flags
import Resources
import Tree

/// Labels each request with the command and the manifest that produced it, so that `why` can trace
/// a value to its origin. The session calls `add` for each object that it reads from a manifest,
/// and `source` for each request. A `ManifestLayer` is one file's contribution to an object.
struct RequestSources: Sendable {
  private var command: RequestSource
  /// The command without its flags, which may hold a Secret's values or credentials.
  private let operands: [String]
  /// Several documents may define the same object. They are written in order.
  private var definitions: [Reason.Subject: [(tree: Value, layers: [ManifestLayer])]] = [:]
  /// False if the verb takes only the names of objects from its files.
  private let sendsManifests: Bool

  init(_ arguments: [String], _ flags: ParsedFlags, _ verb: any Verb, _ system: System) {
    let name: String = verb.path[0]
    operands = ["kubectl"] + verb.path + flags.beforeDash
    let hasCredentials: Bool = flags.isSet("token") || flags.isSet("password")
    command = RequestSource(
      hasCredentials ? operands : ["kubectl"] + arguments, at: system.context.place,
      in: system.session.folder)
    command.kustomization = flags.given["kustomize"]?.last
    command.dataFiles = flags.isSet("from-file") ? flags.list("from-file") : []
    // For these commands, a 404 is an expected response and not the cause of a failure.
    command.toleratesAbsence =
      ["apply", "diff", "replace", "auth"].contains(name) || flags.isSet("ignore-not-found")
    sendsManifests = ["apply", "create", "replace", "auth"].contains(name)
  }

  mutating func add(_ layers: [ManifestLayer], of object: ManifestObject) {
    if sendsManifests {
      definitions[object.target.subject, default: []].append((object.tree, layers))
    }
  }

  func source(of request: Request) -> RequestSource {
    var source: RequestSource = command
    guard case .tree(let body) = request.body else { return source }
    let key = ObjectKey(request.namespace, request.name.isEmpty ? body.name : request.name)
    var found = definitions[.object(kind: request.kind, key)] ?? []
    // Among several definitions of one object, pick the one that this request sends. A patch from
    // `apply` carries the whole definition in its last-applied annotation.
    if found.count > 1 {
      let sent: Value = LastApplied.withoutAnnotation(LastApplied.value(of: body) ?? body)
      found.removeAll { LastApplied.withoutAnnotation($0.tree) != sent }
    }
    source.layers = found.first?.layers ?? []
    // A Secret without a manifest got its values from flags, which must not be shown.
    if request.kind == Catalog.secrets, source.layers.isEmpty { source.words = operands }
    return source
  }
}
