import Archives
import Cluster
import Files
import Kubectl
import Resources
import Tree

// Helm's storage driver, for the release commands: each revision of a release is one Secret.
//
// A simulated program runs again from its start after each API response. `once` caches a step's
// result across those runs, which saves decoding or encoding a large release each time.
extension ClusterClient {
  /// The revisions of a release, oldest first.
  mutating func history(of name: String) throws(Halt) -> [HelmRelease] {
    do throws(Halt) {
      return try releases(matching: "name=\(name),owner=helm", in: session.namespace)
    } catch { throw error.wrapped("query: failed to query with labels") }
  }

  /// A revision of a release, or its latest for 0.
  mutating func release(_ name: String, revision: Int = 0) throws(Halt) -> HelmRelease {
    guard ReleaseName.isValid(name) else {
      throw .helm("releaseContent: Release name is invalid: " + name)
    }
    let history: [HelmRelease] = try history(of: name)
    if history.isEmpty { throw absence(of: name, "release: not found") }
    guard let found = history.last(where: { revision <= 0 || $0.revision == revision })
    else { throw .helm("release: not found") }
    return found
  }

  /// Secrets that cannot be decoded are skipped, as in Helm.
  mutating func releases(matching selector: String, in namespace: String) throws(Halt)
    -> [HelmRelease]
  {
    try once { cluster throws(Halt) in
      var request = Request(.list, Catalog.secrets, namespace: namespace)
      request.labelSelector = selector
      return try cluster.requireSuccess(request).listed.compactMap { Self.decode($0.tree) }
        .sorted { $0.revision < $1.revision }
    }
  }

  /// Decodes a release Secret. Helm stores gzipped JSON in Base64, which the API encodes again.
  static func decode(_ secret: Value) -> HelmRelease? {
    guard let outer = Base64.decoded(secret.string(at: "data", "release")),
      let bytes = Base64.decoded(String(decoding: outer, as: UTF8.self))
    else { return nil }
    guard let tree = try? Value(json: ((try? GzipFile.unpacked(bytes)) ?? bytes).text) else {
      return nil
    }
    var release = HelmRelease(tree)
    release.labels = secret["metadata"]?["labels"]?.object ?? Fields()
    return release
  }

  /// Stores a new revision, after deleting the oldest ones beyond `limit` (0 for no limit).
  /// The deployed revision is never deleted.
  mutating func create(_ release: HelmRelease, after history: [HelmRelease], limit: Int)
    throws(Halt)
  {
    let deployed: Int? = history.last { $0.status == "deployed" }?.revision
    if limit > 0 {
      try purge(
        history.filter { $0.revision != deployed }.prefix(max(0, history.count + 1 - limit)))
    }
    do throws(Halt) { try write(release, .create) } catch {
      throw error.wrapped("create: failed to create")
    }
    saveRendering(of: release)
  }

  mutating func update(_ release: HelmRelease) throws(Halt) {
    do throws(Halt) { try write(release, .update) } catch {
      throw error.wrapped("update: failed to update")
    }
    // `refusals` holds the writes that the API server rejected. They happen after `create` has
    // saved the rendering, so it is saved again with them.
    if release.status == "failed", !refusals.isEmpty { saveRendering(of: release) }
  }

  /// Saves how the revision was rendered, so that `why` can render it again. `leave(note:)` keeps
  /// the data in the simulation, outside the cluster, and prints nothing.
  private mutating func saveRendering(of release: HelmRelease) {
    guard var run: ChartRun = release.run else { return }
    run.revision = release.revision
    run.refusals = release.status == "failed" ? refusals : []
    session.system.leave(note: run)
  }

  /// Records that the release does not exist, for `why`, and returns the error to throw.
  mutating func absence(of name: String, _ message: String) -> Halt {
    session.system.explain(Helm.absence(of: ObjectKey(session.namespace, name)))
    return .helm(message)
  }

  mutating func purge(_ releases: some Sequence<HelmRelease>) throws(Halt) {
    for release in releases {
      try requireSuccess(
        Request(.delete, Catalog.secrets, namespace: release.namespace, name: release.secretName))
    }
  }

  private mutating func write(_ release: HelmRelease, _ verb: RequestVerb) throws(Halt) {
    let encoded: String? = try once { _ in Self.encode(release) }
    guard let payload = encoded else { throw session.system.refuse(GzipFile.limit) }
    var labels: Fields = release.customLabels
    labels["name"] = .string(release.name)
    labels["owner"] = "helm"
    labels["status"] = .string(release.status)
    labels["version"] = .string(String(release.revision))
    labels[verb == .create ? "createdAt" : "modifiedAt"] = .string(
      String(session.system.timestamp().seconds))
    var request = Request(
      verb, Catalog.secrets, namespace: release.namespace, name: release.secretName)
    request.body = .tree([
      "apiVersion": "v1", "kind": "Secret", "type": "helm.sh/release.v1",
      "metadata": ["name": .string(release.secretName), "labels": .object(labels)],
      "data": ["release": .string(payload)],
    ])
    try requireSuccess(request)
  }

  /// Nil if the record is too large to be read again.
  private static func encode(_ release: HelmRelease) -> String? {
    let json: String = HelmOutput.json(release.tree, order: HelmRelease.keyOrder)
    guard json.utf8.count <= GzipFile.limit.count else { return nil }
    return Base64.encoded(Base64.encoded(GzipWriter.compressed(Array(json.utf8))).utf8)
  }
}
