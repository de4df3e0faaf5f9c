import ClusterAPI
import Resources
import Simulation
import Store
import Tree

/// The API server: the only one that reads and writes the store.
///
/// Every request takes one path: authorise, decode and default, mutating admission, validate, validating
/// admission, commit. Watches are told by the world, from what the store's history gained.
package struct APIServer: Sendable {
  package var store: Store
  /// The type of each kind, at the kind's index in the store.
  package internal(set) var types: [any KindType]
  package var watches: Watches
  package var services: ServiceAllocator
  /// Kinds that came or went since the start, in order: what discovery showed at any time can be told from it.
  package internal(set) var discovery: [DiscoveryChange] = []
  /// Which kinds count the changes of their spec, at the kind's place.
  var countsGenerations: [Bool]
  package var health = ControlPlaneHealth()
  /// Nil while no APIService names another server.
  var aggregation: Shared<Aggregation>?
  var sharedSpecs = SharedSpecs()
  package var plugins = AdmissionPlugins()
  package var admissions = AdmissionCache()
  /// The latest forbidden request with a pod's token and its event, by the pod's UID.
  package private(set) var denials = PagedDictionary<String, (Request, Response, EventID?)>()
  package var random: Random
  /// The Kubernetes release that the API server runs.
  package var release = Release.usual
  /// True if a write that breaks the `ValueRules` is refused.
  package var refusesInvalidValues: Bool = false

  package init(seed: UInt64, serviceRange: String = "10.96.0.0/12") {
    types = Catalog.builtIn
    countsGenerations = types.map { Generations.counts($0) }
    store = Store(kinds: types.count)
    watches = Watches(kinds: types.count)
    services = ServiceAllocator(range: serviceRange)
    random = Random(seed: seed).derived(1)
  }

  package func type(_ kind: Int) -> any KindType { types[kind] }

  /// Answers one request and commits what it wants.
  package mutating func handle(_ request: Request, at now: Instant, cause: EventID?) -> Response {
    if request.credentials != nil {
      do throws(Status) {
        let known: Request = try authenticated(request, at: now)
        let response: Response = handle(known, at: now, cause: cause)
        if response.code == 403, case .token(let text)? = request.credentials,
          let uid = ServiceAccountToken(text)?.bound?.uid
        {
          denials[uid] = (known, response, cause)
        }
        return response
      } catch { return Response(.failure(error)) }
    }
    if !request.path.isEmpty {
      if let refusal = Authorizer(store).refusal(ofPath: request) {
        return Response(.failure(refusal))
      }
      return answer(path: request.path)
    }
    if request.isDryRun {
      var rehearsal = self
      var real = request
      real.isDryRun = false
      return unwritten(rehearsal.handle(real, at: now, cause: cause), request)
    }
    let moment = Moment(now: now, cause: cause)
    do throws(Status) {
      try checkSize(of: request)
      try Authorizer(store).check(request, types[request.kind].resource)
      try checkServed(request)
    } catch {
      return Response(.failure(error))
    }
    let before =
      !request.client.isProgramOfCluster && [.update, .patch].contains(request.verb)
      ? store.get(request.kind, ObjectKey(request.namespace, request.name)) : nil
    var response = answer(request, moment)
    // Only people read warnings.
    if !request.client.isProgramOfCluster, let record = response.record,
      request.subresource.isEmpty,
      response.isCreated || request.verb == .create
        || [.update, .patch].contains(request.verb) && request.kind != Catalog.pods
    {
      response.warnings += warnings(for: record, before: before as? Object<Namespace>)
      response.warnings += UsageWarnings.of(record, old: before, release)
    }
    if let warning = types[request.kind].deprecationWarning {
      response.warnings.insert(warning, at: 0)
    }
    response.warnings += deprecations(request, response)
    if let warning = roomWarning(request, response) { response.warnings.append(warning) }
    return request.kind == Catalog.autoscalers ? inAskedVersion(response, request) : response
  }

  private func inAskedVersion(_ response: Response, _ request: Request) -> Response {
    var response: Response = response
    var version: String = request.apiVersion
    if case .tree(let tree) = request.body { version = tree["apiVersion"]?.string ?? version }
    if let record = response.record {
      response.body = .record(OlderVersion.view(of: record, in: version))
    } else if case .list(var list) = response.body {
      list.records = list.records.map { OlderVersion.view(of: $0, in: version) }
      response.body = .list(list)
    }
    return response
  }

  /// The Pod Security warnings that a namespace's labels cause for a written object, or for its existing pods.
  private func warnings(for record: any Record, before: Object<Namespace>?) -> [String] {
    if let namespace = record as? Object<Namespace> {
      return PodSecurityAdmission.warnings(for: namespace, before: before, store)
    }
    return PodSecurityAdmission.warnings(for: record, store)
  }

  /// The response of the kind's own handler, which may be a failure.
  private mutating func answer(_ request: Request, _ moment: Moment) -> Response {
    do throws(Status) {
      switch request.verb {
      case .get: return try get(request, moment)
      case .list: return try list(request, moment)
      case .watch: return try watch(request)
      case .create: return try create(request, moment)
      case .update: return try update(request, moment)
      case .patch: return try patch(request, moment)
      case .delete: return try delete(request, moment)
      case .deletecollection: return try deleteCollection(request, moment)
      }
    } catch {
      return Response(.failure(error))
    }
  }

  /// The response to a dry run: the object keeps its stored resource version, if any.
  private func unwritten(_ response: Response, _ request: Request) -> Response {
    guard let record = response.record else { return response }
    var metadata = record.metadata
    let old = store.get(request.kind, record.key)
    metadata.resourceVersion = old?.metadata.resourceVersion ?? ""
    var response = response
    response.body = .record(record.replacingMetadata(metadata))
    return response
  }

  /// When a request is handled, and by which event.
  struct Moment {
    let now: Instant
    let cause: EventID?
  }
}
