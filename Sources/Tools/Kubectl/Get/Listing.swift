import Cluster
import Flags
import Resources
import Tree

/// The objects that `get` or `describe` was asked for, grouped by request.
struct Listing {
  /// One request: a list of a kind, or one object.
  struct Part {
    var kind: Int
    var resource: Resource
    var request: Request
    /// True for a get by name, false for a list.
    var isNamed: Bool
    var table: ObjectTable?
    var records: [any Record] = []
    /// A response that is not a stored object, such as a Scale.
    var tree: Value?
  }

  var query: TargetQuery
  var parts: [Part] = []
  var problems: [Problem] = []
  /// The errors from reading the manifests of `-f` or `-k`.
  private var readProblems: [Problem] = []
  private let ignoresNotFound: Bool
  private let showsManagers: Bool

  /// Fails if the only `-f` file yielded errors and no objects. Used for non-table output.
  func requireReadableFile() throws(Halt) {
    if query.files.count == 1, parts.isEmpty, let halt = Problem.halt(readProblems) { throw halt }
  }

  /// The exit for all errors so far, if any. kubectl prints manifest errors without `error: `.
  var halt: Halt? {
    if readProblems.isEmpty { return Problem.halt(problems) }
    return .failure((problems + readProblems).map(\.text).joined(separator: "\n"))
  }

  /// True when everything requested was read and fetched without error.
  var isComplete: Bool { problems.isEmpty && readProblems.isEmpty }

  /// True if exactly one object was requested by name, so it is printed by itself, not in a List.
  var isSingle: Bool { parts.count == 1 && parts[0].isNamed }
  /// True if the tables cover several kinds, so each name needs a kind prefix.
  var hasSeveralKindsFound: Bool {
    let found = parts.filter { $0.table != nil }
    return found.contains { $0.kind != found[0].kind }
  }

  var trees: [Value] {
    parts.flatMap { part in part.tree.map { [$0] } ?? part.records.map(\.tree) }
  }

  init(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) {
    ignoresNotFound = flags.bool("ignore-not-found")
    showsManagers =
      flags.bool("show-managed-fields") || flags.templateText.firstRange(of: "managedFields") != nil
    query = try kubectl.query(flags.positional, flags, listsAll: true)
    if !query.files.isEmpty || flags.isSet("kustomize") {
      let read = try kubectl.readManifests(flags)
      readProblems = read.problems
      for object in read.objects {
        add(object.kind, object.resource, object.namespace, object.name)
      }
    } else if query.isNamed {
      for target in try kubectl.namedTargets(query) {
        add(target.kind, target.resource, target.namespace, target.name)
      }
    } else {
      for kind in query.kinds {
        let request = kubectl.listRequest(kind, query)
        let resource = kubectl.resource(kind)
        parts.append(Part(kind: kind, resource: resource, request: request, isNamed: false))
      }
    }
    for index in parts.indices {
      parts[index].request.subresource = flags.string("subresource")
    }
  }

  private mutating func add(_ kind: Int, _ resource: Resource, _ namespace: String, _ name: String)
  {
    let request = Request(.get, kind, namespace: namespace, name: name)
    parts.append(Part(kind: kind, resource: resource, request: request, isNamed: true))
  }

  mutating func fetch(asTable: Bool, _ kubectl: inout KubectlSession) throws(Halt) {
    let responses = try parts.map { part throws(Halt) in
      var request = part.request
      request.wantsTable = asTable
      return try kubectl.request(request)
    }
    for (index, response) in zip(parts.indices, responses) {
      switch response.body {
      case .table(let table): parts[index].table = table
      case .list(let list): parts[index].records = list.records
      case .record(let record): parts[index].records = [record]
      case .tree(let tree): parts[index].tree = tree
      case .failure(let status):
        if ignoresNotFound, status.reason == "NotFound" { continue }
        let isList = !parts[index].isNamed
        problems.append(
          .status(isList ? kubectl.enhanced(status, parts[index].resource, query) : status))
      case .watching: break
      }
      if showsManagers {
        let type = kubectl.kinds()[parts[index].kind]
        parts[index].records = parts[index].records.map { APIServer.withAllManagers($0, type) }
      }
    }
  }
}
