import ClusterAPI
import Messages
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  /// Explains why a request was rejected, or why an access review denied an action.
  package func reasons(for request: Request, _ response: Response, at now: Instant) -> [Reason] {
    let reasons: [Reason] = refusals(of: request, response, at: now)
    // The fields of an object that a controller fails to create are those of its owner's template.
    guard case .record(let record) = request.body, let owner = controller(of: record) else {
      return reasons
    }
    return reasons.map { reason in
      var reason: Reason = reason.owned(by: reason.owner ?? .init(owner))
      reason.evidence += templateEvidence(for: reason.rule, in: controller(of: owner) ?? owner)
      return reason
    }
  }

  /// The object that controls this one. A later object with the same name is not its owner.
  package func controller(of record: any Record) -> (any Record)? {
    guard let reference = record.metadata.controller,
      let kind = types.firstIndex(where: { $0.resource.kind == reference.kind }),
      let owner = store.get(kind, ObjectKey(record.namespace, reference.name))
    else { return nil }
    return owner.uid == reference.uid ? owner : nil
  }

  /// Evidence that shows the part of a workload's template that a quota, a LimitRange or Pod
  /// Security rejects.
  private func templateEvidence(for rule: Reason.Rule, in workload: any Record) -> [Evidence] {
    guard case .field(let field)? = rule.setting else { return [] }
    let parts: [Substring] = FieldPath.parts(of: field)
    let computeResource: Substring? = parts.last { ["cpu", "memory"].contains($0) }
    let section: String = parts.contains("limits") ? "limits" : "requests"
    let name: String = computeResource == nil ? field : section
    guard computeResource != nil || ["resources", "securityContext"].contains(name) else {
      return []
    }
    let values: [Value] = FieldPath.matches(name, among: FieldPath.fields(of: workload.tree)).map(
      \.value)
    let shown: [String] = values.compactMap { value in
      guard let computeResource else { return value == .emptyObject ? nil : value.json() }
      return value[String(computeResource)].map { "\"\(computeResource)\":" + $0.json() }
    }
    let evidence = Evidence.kubectl(
      "get \(workload.resource.cliName) \(workload.name) -o jsonpath='{..\(name)}'",
      in: workload.namespace, shows: shown.first ?? "")
    // Another container's value is no evidence of what this one lacks.
    if case .missing = rule, !shown.isEmpty, let computeResource {
      let container: FieldPath.Field? = FieldPath.fields(of: workload.tree).first {
        ["containers", "initContainers"].contains($0.path.names.last) && $0.value.object != nil
          && $0.value[["resources", name, String(computeResource)]] == nil
          && $0.value[["resources", "limits", String(computeResource)]] == nil
      }
      guard let path = container?.path.text else { return [] }
      let query: String =
        "get \(workload.resource.cliName) \(workload.name) -o jsonpath='{.\(path).resources.\(name)}'"
      return [Evidence.kubectl(query, in: workload.namespace).lacking(String(computeResource))]
    }
    guard shown.isEmpty else { return [evidence] }
    return computeResource.map { [evidence.lacking(String($0))] } ?? []
  }

  private func refusals(of request: Request, _ response: Response, at now: Instant) -> [Reason] {
    guard let user = try? authenticated(request, at: now).user else {
      let reason = Reason(
        .command, .invalid(.flag("--token")),
        Text(
          "The token or client certificate has expired, was not issued by this cluster, or belongs to a deleted ServiceAccount",
          "令牌或客户端证书已过期、不是本集群签发的，或属于已删除的 ServiceAccount"),
        fix: Text("Get a new one, as with kubectl create token", "重新获取，例如使用 kubectl create token"),
        evidence: [Evidence("kubectl config view")])
      return response.code == 401 ? [reason] : []
    }
    if let spec = (response.record as? Object<SelfSubjectAccessReview>)?.body.spec {
      return Authorizer(store).reasons(denying: AccessAttributes(spec), to: user)
    }
    guard let status = response.failure, request.path.isEmpty else { return [] }
    let type: any KindType = types[request.kind]
    var manifest: Value = if case .tree(let tree) = request.body { tree } else { .null }
    // The patch of a client-side apply carries the whole manifest.
    let applied: String? = manifest[["metadata", "annotations", LastApplied.annotation]]?.string
    if request.verb == .patch, let whole = try? Value(json: applied ?? "") { manifest = whole }
    let old: (any Record)? = store.get(request.kind, ObjectKey(request.namespace, status.name))
    let check = ManifestCheck(type: type, manifest: manifest, old: old, minor: release.minor)
    if let taken = status.causes.lazy.compactMap(holder).first { return [taken] }
    switch status.code {
    case _ where !status.reasons.isEmpty: return status.reasons
    case 403: return Authorizer(store).reasons(denying: .init(request, type.resource), to: user)
    case 404 where !status.name.isEmpty: return absence(of: status.name, for: request)
    case 409 where status.reason == "AlreadyExists":
      let reason = Reason(
        .command, .taken(.object(kind: type.resource.kind, name: status.name)),
        Text(
          "\(type.resource.kind) \(status.name) already exists, and this command only creates",
          "\(type.resource.kind) \(status.name) 已经存在，而这条命令只能创建新对象"),
        fix: Text(
          "Use kubectl apply, delete it first, or rename it", "改用 kubectl apply、先删除它，或换个名称"),
        evidence: [
          .kubectl("get " + type.resource.cliName, in: request.namespace, shows: old?.name ?? "")
        ])
      return [
        reason.blocked(by: old.flatMap { $0.metadata.isBeingDeleted ? [.init($0)] : [] } ?? [])
      ]
    case 409: return old.flatMap { check.outdatedCopy(of: $0) }.map { [$0] } ?? []
    case 400 where request.verb == .patch && manifest.array != nil, 415,
      422 where request.patchType == .json && status.causes.isEmpty:
      return reason(refusing: manifest, request).map { [$0] } ?? []
    case 400, 422, 500: return request.subresource.isEmpty ? check.reasons(for: status) : []
    default: return []
    }
  }

  /// If the cause is an allocated node port, the reason that names the Service that has the port.
  private func holder(_ cause: Status.Cause) -> Reason? {
    guard case .allocatedNodePort(let port)? = cause.fact else { return nil }
    let services: [any Record] = store.tables[Catalog.index(of: Service.self)].sorted { service in
      (service.tree[["spec", "ports"]]?.array ?? []).contains { $0["nodePort"]?.int == Int64(port) }
    }
    guard let holder = services.first else { return nil }
    return Reason(
      .command, .taken(.field(cause.field), by: Setting(holder)),
      Text(
        "nodePort \(port) is already allocated to \(holder.title) in namespace \(holder.namespace)",
        "nodePort \(port) 已经分配给命名空间 \(holder.namespace) 中的 \(holder.title)"),
      fix: Text(
        "Choose another nodePort, or omit it to get a free one", "换一个 nodePort，或省略该字段以自动分配"),
      evidence: [Evidence("kubectl get service -A", shows: ":\(port)/")])
  }

  /// Explains a patch that has the wrong patch type, or whose JSON path does not exist in the
  /// object.
  private func reason(refusing patch: Value, _ request: Request) -> Reason? {
    guard let old = store.get(request.kind, ObjectKey(request.namespace, request.name)) else {
      return nil
    }
    if request.patchType == .strategic {
      let flag: String = patch.array == nil ? "--type=merge" : "--type=json"
      let sentence: Text =
        patch.array == nil
        ? Text(
          "\(old.title) is a custom object, which takes no strategic merge patch",
          "\(old.title) 是自定义对象，不支持策略合并补丁")
        : Text(
          "The patch is a JSON patch, but it was sent as a strategic merge patch",
          "这是 JSON 补丁，却被当作策略合并补丁发送")
      return Reason(
        .command, .missing(.flag("--type")), sentence, fix: Text("Add " + flag, "加上 " + flag))
    }
    var tree: Value = old.tree
    for operation in patch.array ?? [] {
      if let next = try? JSONPatch(.array([operation])).applied(to: tree) {
        tree = next
        continue
      }
      guard let path = operation["path"]?.string,
        ["add", "remove", "replace"].contains(operation["op"]?.string)
      else { return nil }
      var value: Value? = tree
      var absent: String = ""
      for part in path.split(separator: "/") where value != nil {
        let name = String(part.replacing("~1", with: "/").replacing("~0", with: "~"))
        value = value?[name] ?? Int(name).flatMap { value?[$0] }
        absent += "/" + part
      }
      guard value == nil else { return nil }
      return Reason(
        .command, .missing(.field(absent), namedBy: .flag("--patch")),
        Text(
          "The JSON patch changes \(path), but \(old.title) has no \(absent)",
          "JSON 补丁要修改 \(path)，但 \(old.title) 没有 \(absent)"),
        fix: Text(
          "Correct the path, or add \(absent) as a whole; a slash in a key is written ~1",
          "改正路径，或整体添加 \(absent)；键中的斜杠要写成 ~1"), evidence: [.yaml(old, shows: "")])
    }
    return nil
  }

  /// Explains a NotFound error: either the object or its namespace does not exist.
  private func absence(of name: String, for request: Request) -> [Reason] {
    var kind = request.kind
    var key = ObjectKey(request.namespace, name)
    if !key.namespace.isEmpty, store.get(Catalog.namespaces, ObjectKey("", key.namespace)) == nil {
      kind = Catalog.namespaces
      key = ObjectKey("", key.namespace)
    }
    let table = store.tables[kind]
    let client = String(request.manager.prefix { $0 != "-" })
    guard table[key] == nil, request.verb != .create || kind != request.kind else { return [] }
    var reason = Reason.missing(
      types[kind].resource, key, among: table, for: client, .command,
      field: kind == request.kind ? nil : "metadata.namespace",
      verb: Text("asks for", "请求的是"))
    let otherNamespace: String? = table.sorted { $0.name == key.name }.first?.namespace
    if let otherNamespace {
      reason.fix = Text("Add -n \(otherNamespace) to the command", "给命令加上 -n \(otherNamespace)")
    } else if key.name.contains(where: \.isUppercase), !key.name.contains(where: \.isLowercase) {
      reason.fix = Text(
        "\(key.name) is a placeholder, so replace it with a real name",
        "\(key.name) 是占位符，请换成实际的名称")
    } else {
      reason.fix = Text("Correct the name, or create \(key.name) first", "改正名称，或先创建 \(key.name)")
    }
    return [reason]
  }

  /// The reason for a new pod that refers to a missing object in `field`.
  static func missing(
    _ kind: Int, _ key: ObjectKey, _ pod: Metadata, _ field: String, _ store: Store
  ) -> Reason {
    let referrer: String = pod.controller.map { "\($0.kind) \($0.name)" } ?? "Pod " + pod.name
    let resource: Resource = Catalog.builtIn[kind].resource
    return .missing(resource, key, among: store.tables[kind], for: referrer, .command, field: field)
  }
}
