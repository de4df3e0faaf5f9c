import Cluster
import Kubectl
import Manifest
import Resources
import Tree

/// Helm's connection to the API server.
struct ClusterClient {
  var session: KubectlSession
  /// Such as `v1.32.0`.
  var serverVersion: String = ""
  /// The failed writes of the chart's objects, which `why` traces back to the templates.
  var refusals: [(object: Value, request: Request, response: Response)] = []

  /// Asks for the server's version, which is Helm's check that the cluster is reachable.
  mutating func connect() throws(Halt) {
    session.manager = "helm"
    let response: Response
    do throws(Halt) { response = try session.getNonResource("/version") } catch {
      guard error.helmMessage != nil else { throw error }
      throw .helm(
        "Get \"http://localhost:8080/version\": dial tcp 127.0.0.1:8080: connect: connection refused"
      )
    }
    if let status = response.failure {
      throw .helm(
        status.code == 401
          ? "the server has asked for the client to provide credentials" : status.errorText)
    }
    serverVersion = response.tree?.string(at: "gitVersion") ?? ""
  }

  /// Runs `work` and caches its result. A program runs again from its start after each response,
  /// and later runs reuse the cached result. Calls must not be nested, and `work` must not write
  /// files.
  mutating func once<Result: Sendable>(_ work: (inout ClusterClient) throws(Halt) -> Result)
    throws(Halt) -> Result
  {
    let start: Int = session.system.beginPart()
    defer { session.system.endPart() }
    // The array wrapper distinguishes a cached nil from an empty cache.
    if let kept = session.system.keptOutcome() as? [Result] { return kept[0] }
    let result: Result = try work(&self)
    session.system.keep([result], ofPartFrom: start)
    return result
  }

  /// Sends a request, and throws if the response is a failure.
  @discardableResult
  mutating func requireSuccess(_ request: Request) throws(Halt) -> Response {
    let response: Response = try session.request(request)
    if let status = response.failure { throw .helm(status.errorText) }
    return response
  }

  /// The live object; nil if it does not exist.
  mutating func get(_ object: Target) throws(Halt) -> Value? {
    if object.name.isEmpty { return nil }
    let response: Response = try session.request(object.request(.get))
    if let status = response.failure, status.code != 404 { throw .helm(status.errorText) }
    return response.tree
  }

  /// Parses a manifest into targets, each with its `tree` and namespace set.
  mutating func objects(in manifest: String) throws(Halt) -> [Target] {
    try once { cluster throws(Halt) in
      let documents: [Value]
      do throws(ManifestError) {
        documents = try Manifest(parsing: manifest).documents.map(\.value)
      } catch { throw Halt.helm("error parsing : " + error.message) }
      var objects: [Target] = []
      var problems: [String] = []
      for tree in documents.flatMap({ $0["kind"] == "List" ? $0["items"]?.array ?? [] : [$0] })
      where !tree.isNull {
        let version = tree.string(at: "apiVersion")
        let kind = tree.string(at: "kind")
        let name: String = tree.string(at: "metadata", "name")
        let namespace: String = tree.string(at: "metadata", "namespace")
        let unset: [String] = ["apiVersion", "kind"].filter { tree.string(at: $0).isEmpty }
        if !unset.isEmpty {
          let list: String = unset.map { $0 + " not set" }.joined(separator: ", ")
          throw Halt.helm(
            "error validating \"\": error validating data: "
              + (unset.count > 1 ? "[\(list)]" : list))
        }
        guard let index = cluster.session.kind(apiVersion: version, kind: kind) else {
          cluster.session.explainUnknown(kind: kind, version: version)
          problems.append(
            "resource mapping not found for name: \(goQuoted(name)) namespace: \(goQuoted(namespace)) from \"\": no matches for kind \(goQuoted(kind)) in version \(goQuoted(version))\nensure CRDs are installed first"
          )
          continue
        }
        let resource: Resource = cluster.session.resource(index)
        let effectiveNamespace: String = namespace.isEmpty ? cluster.session.namespace : namespace
        let scope: String = resource.isNamespaced ? effectiveNamespace : ""
        var object = Target(index, resource, scope, name)
        object.tree = tree
        object.tree?.set("metadata", "namespace", to: scope.isEmpty ? nil : .string(scope))
        objects.append(object)
      }
      if problems.isEmpty { return objects }
      let list: String = problems.joined(separator: ", ")
      throw Halt.helm(problems.count > 1 ? "[\(list)]" : list)
    }
  }

  mutating func objects(in manifest: String, describedAs source: String) throws(Halt) -> [Target] {
    do throws(Halt) { return try objects(in: manifest) } catch {
      throw error.wrapped("unable to build kubernetes objects " + source)
    }
  }

  /// The `lookup` template function.
  mutating func lookUp(_ version: String, _ kind: String, _ namespace: String, _ name: String)
    throws(Halt) -> Value?
  {
    guard let index = session.kind(apiVersion: version, kind: kind) else {
      throw .helm(
        "unable to get apiresource from unstructured: \(version), Kind=\(kind): the server could not find the requested resource"
      )
    }
    let resource: Resource = session.resource(index)
    let object = Target(index, resource, resource.isNamespaced ? namespace : "", name)
    if !name.isEmpty { return try get(object) }
    let items: [Value] = try requireSuccess(object.request(.list)).listed.map(\.tree)
    return ["apiVersion": .string(version), "kind": .string(kind + "List"), "items": .array(items)]
  }
}

extension Response {
  var listed: [any Record] { if case .list(let list) = body { list.records } else { [] } }
}

extension Target {
  func isSameObject(as other: Target) -> Bool {
    kind == other.kind && namespace == other.namespace && name == other.name
  }
}
