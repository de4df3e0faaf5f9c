import Cluster
import Kubectl
import Messages
import Tree

extension HelmRelease {
  /// The label and annotations that mark an object as part of this release.
  fileprivate var ownershipMarks: [(section: String, key: String, value: String)] {
    [
      ("label", "app.kubernetes.io/managed-by", "Helm"),
      ("annotation", "meta.helm.sh/release-name", name),
      ("annotation", "meta.helm.sh/release-namespace", namespace),
    ]
  }

  /// Returns the objects with this release's ownership label and annotations added.
  func owning(_ objects: [Target]) -> [Target] {
    objects.map { object in
      var object: Target = object
      for (section, key, value) in ownershipMarks {
        object.tree?.set("metadata", section + "s", key, to: .string(value))
      }
      return object
    }
  }
}

extension Value {
  var hasKeepPolicy: Bool {
    string(at: "metadata", "annotations", "helm.sh/resource-policy").trimmed.lowercased() == "keep"
  }
}

// Creates, updates and deletes the objects of a release.
extension ClusterClient {
  /// Returns the objects that already exist. Fails if one does not belong to the release, unless
  /// `--take-ownership` is set.
  mutating func adoptable(_ objects: [Target], by release: HelmRelease, _ options: ReleaseOptions)
    throws(Halt) -> [Target]
  {
    var existing: [Target] = []
    for object in objects {
      let title: String =
        "\(object.resource.kind) \(goQuoted(object.name)) in namespace \(goQuoted(object.namespace))"
      let found: Value?
      do throws(Halt) { found = try get(object) } catch {
        throw error.wrapped("could not get information about the resource " + title)
      }
      guard let live = found else { continue }
      let problems: [String] = release.ownershipMarks.compactMap { section, key, value in
        let actual: String? = live[["metadata", section + "s", key]]?.string
        if actual == value { return nil }
        let problem: String =
          actual.map { "key \"\(key)\" must equal \"\(value)\": current value is \(goQuoted($0))" }
          ?? "missing key \"\(key)\": must be set to \"\(value)\""
        return "\(section) validation error: \(problem)"
      }
      guard problems.isEmpty || options.flags.bool("take-ownership") else {
        let owner: String? = live[["metadata", "annotations", "meta.helm.sh/release-name"]]?.string
        let ownerNamespace: String = live.string(
          at: "metadata", "annotations", "meta.helm.sh/release-namespace")
        let ending: Text =
          owner.map {
            Text(
              "; it belongs to release \($0) in namespace \(ownerNamespace)",
              "；它属于命名空间 \(ownerNamespace) 中的 release \($0)")
          } ?? .none
        let mark: String = "meta.helm.sh/release-name: " + (owner ?? release.name)
        let shown: Evidence = .kubectl(
          "get \(object.resource.cliName) \(object.name) -o yaml", in: object.namespace, shows: mark
        )
        session.system.explain(
          Reason(
            .command,
            .taken(
              .object(kind: object.resource.kind, name: object.name),
              by: owner.map { .object(kind: "release", name: $0) }),
            Text(
              "The chart's \(title) already exists, and release \(release.name) did not create it\(ending.english)",
              "chart 中的 \(object.qualifiedName) 已经存在，且不是 release \(release.name) 创建的\(ending.chinese)"
            ),
            fix: Text(
              "Rename it, delete it, or use --take-ownership", "给它改名、删除它，或使用 --take-ownership"),
            evidence: [owner == nil ? shown.lacking(mark) : shown]))
        throw .helm(
          "\(title) exists and cannot be imported into the current release: invalid ownership metadata; "
            + problems.joined(separator: "; "))
      }
      existing.append(object)
    }
    return existing
  }

  /// Creates every object that it can, and then throws all the errors together.
  mutating func create(_ objects: [Target], serverSide: Bool) throws(Halt) {
    var problems: [String] = []
    for object in objects {
      if let problem = try create(object, serverSide: serverSide) { problems.append(problem) }
    }
    if !problems.isEmpty { throw .helm(problems.joined(separator: "\n")) }
  }

  private mutating func create(_ object: Target, serverSide: Bool) throws(Halt) -> String? {
    if serverSide { return try apply(object, force: false) }
    var request: Request = object.request(.create)
    request.body = .tree(object.tree ?? .null)
    return try write(object, request)?.errorText
  }

  /// Sends a write and returns its failure, if any. Records the failure in `refusals` for `why`.
  private mutating func write(_ object: Target, _ request: Request) throws(Halt) -> Status? {
    let response: Response = try session.request(request)
    // A 403 depends on the credentials, which the session adds only to its own copy of the request.
    // A 415 is retried with another patch type.
    if let status = response.failure, ![403, 415].contains(status.code) {
      refusals.append((object.tree ?? .null, request, response))
    }
    return response.failure
  }

  /// Server-side apply. Returns the error, if any.
  private mutating func apply(_ object: Target, force: Bool) throws(Halt) -> String? {
    let title: String =
      "\(object.namespace)/\(object.name) \(object.resource.group)/\(object.resource.version), Kind=\(object.resource.kind)"
    if object.name.isEmpty {
      return "server-side apply failed for object \(title): resource name may not be empty"
    }
    var request: Request = object.request(.patch)
    request.body = .tree(object.tree ?? .null)
    request.patchType = .apply
    request.force = force
    request.fieldValidation = .strict
    guard let status = try write(object, request) else { return nil }
    return
      (status.code == 409 ? "conflict occurred while applying" : "server-side apply failed for")
      + " object \(title): \(status.errorText)"
  }

  /// Client-side apply: a three-way strategic merge, or a two-way merge patch for custom resources.
  private mutating func patch(_ object: Target, from old: Value, live: Value, replaces: Bool)
    throws(Halt) -> String?
  {
    var new: Value = object.tree ?? .null
    if replaces {
      new.set("metadata", "resourceVersion", to: live[["metadata", "resourceVersion"]])
      var request: Request = object.request(.update)
      request.body = .tree(new)
      return try write(object, request).map { "failed to replace object: " + $0.errorText }
    }
    var request: Request = object.request(.patch)
    request.apiVersion = new.string(at: "apiVersion")
    let shape: any MergeShape = session.kinds()[object.kind].mergeShape
    do throws(PatchError) {
      request.body = .tree(
        try StrategicMerge.threeWay(lastApplied: old, modified: new, current: live, shape: shape))
    } catch { return "failed to create patch: \(error.description)" }
    var failure: Status? = try write(object, request)
    if failure?.code == 415 {
      request.patchType = .merge
      request.body = .tree(MergePatch.difference(from: old, to: new))
      failure = try write(object, request)
    }
    return failure.map {
      "cannot patch \(goQuoted(object.name)) with kind \(object.resource.kind): \($0.errorText)"
    }
  }

  /// Changes the cluster from the objects of one revision to those of the next.
  /// - Parameter migrates: Whether the earlier revision used client-side apply, whose fields are
  ///   then taken over.
  /// - Parameter created: Receives the new objects, for `--cleanup-on-fail`.
  mutating func update(
    from current: [Target], to target: [Target], serverSide: Bool, migrates: Bool = false,
    _ options: ReleaseOptions, created: inout [Target]
  ) throws(Halt) {
    if serverSide, options.replaces {
      throw .helm("invalid operation: cannot use server-side apply and force replace together")
    }
    if !serverSide, options.flags.bool("force-conflicts") {
      throw .helm(
        "invalid client update option(s): forceConflicts enabled when serverSideApply disabled")
    }
    var problems: [String] = []
    for object in target {
      guard let live = try get(object) else {
        created.append(object)
        if let problem = try create(object, serverSide: serverSide) {
          throw .helm("failed to create resource: " + problem)
        }
        continue
      }
      guard let old = current.first(where: object.isSameObject)?.tree else {
        throw .helm(
          "original object \(object.resource.kind) with the name \(goQuoted(object.name)) not found"
        )
      }
      let problem: String? =
        serverSide
        ? try apply(object, force: migrates || options.flags.bool("force-conflicts"))
        : try patch(object, from: old, live: live, replaces: options.replaces)
      if let problem { problems.append(problem) }
    }
    if !problems.isEmpty { throw .helm(problems.joined(separator: " && ")) }
    for object in current where !target.contains(where: object.isSameObject) {
      if try get(object)?.hasKeepPolicy == false { try delete([object]) }
    }
  }

  /// Deletes objects, ignoring those that are already gone.
  mutating func delete(_ objects: [Target], propagation: Propagation = .background) throws(Halt) {
    var problems: [String] = []
    for object in objects where !object.name.isEmpty {
      var request: Request = object.request(.delete)
      request.propagation = propagation
      if let status = try session.request(request).failure, status.code != 404 {
        problems.append(status.errorText)
      }
    }
    if !problems.isEmpty { throw .helm(problems.joined(separator: "; ")) }
  }
}
