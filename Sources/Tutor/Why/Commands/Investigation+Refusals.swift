import Cluster
import Manifest
import Messages
import Resources
import Simulation
import Snapshots
import Store
import Timeline
import Tree

// Explains the requests of a typed line that the API server rejected.
extension Investigation {
  private struct Refusal {
    let request: Request
    let response: Response
    let event: Int
    let at: Instant
  }

  /// Returns the reasons why the API server rejected a line's requests. For a line that succeeded,
  /// returns its remarks instead.
  func refusalReasons(of line: EndedLine) -> [Reason] {
    let reasons: [Reason] = refusals(of: line).flatMap { refusal -> [Reason] in
      if let late = lateNamespace(refusal, line) { return [late] }
      if !isLatest(line), !isStillRefused(refusal) { return [] }
      let serverReasons: [Reason] = world.api.reasons(
        for: refusal.request, refusal.response, at: refusal.at
      )
      .map {
        $0.owner == nil && $0.subject == .command
          ? $0.from(origin(of: $0.rule, in: refusal.request, sentAt: refusal.event)) : $0
      }
      guard [400, 422].contains(refusal.response.code),
        let duplicate = duplicateKey(in: refusal.request, sentAt: refusal.event, of: .command)?
          .with(
            .fault)
      else { return serverReasons }
      if case .overridden(.field("kind"), _) = duplicate.rule { return [duplicate] }
      return serverReasons + [duplicate]
    }
    guard reasons.isEmpty, line.exit == 0 else { return reasons }
    return line.process.reasons.compactMap {
      $0.rule == .applies(.flag("--namespace")) ? otherNamespace(than: $0, line) : $0
    }
  }

  private func isLatest(_ line: EndedLine) -> Bool {
    snapshot.endedLines.last.map { $0.before == line.before && $0.text == line.text } ?? false
  }

  /// Repeats the request against a copy of the API server, and returns true if it fails the same
  /// way.
  private func isStillRefused(_ refusal: Refusal) -> Bool {
    var api: APIServer = world.api
    let response: Response = api.handle(refusal.request, at: world.now, cause: nil)
    return response.isRefusal && response.code == refusal.response.code
  }

  /// Returns a line's rejected requests, except those that the client expected or later retried
  /// successfully. Rejections over HTTP count even if the line succeeded, because curl exits with
  /// 0.
  private func refusals(of line: EndedLine) -> [Refusal] {
    let world: World = line.world(in: snapshot)
    // A successful read-only line leaves no events in the journal.
    guard !line.process.endedAtLimitation, let end = line.process.output.last?.at,
      let start = line.process.startedBy,
      world.process(line.process.id)?.line == line.text
    else { return [] }
    var found: [Refusal] = []
    var deleted: Set<Reason.Subject> = []
    for number in line.events.suffix(line.exit == 0 ? 5_000 : 50_000) {
      guard let entry = world.journal[number], entry.at <= end,
        case .response(let response, .process(let pid), _) = entry.signal.body,
        case .request(let request, _)? = entry.cause.flatMap({ world.journal[$0] })?.signal.body
      else { continue }
      var isHTTP: Bool = false
      if case .exchange? = world.process(pid)?.role { isHTTP = true }
      guard isHTTP || line.exit != 0,
        pid == line.process.id
          || sequence(first: entry.id, next: { world.journal.cause(of: $0) }).prefix(300).contains(
            start)
      else { continue }
      let target: Reason.Subject = request.target
      guard response.isRefusal else {
        if request.verb == .delete || request.subresource == "eviction" { deleted.insert(target) }
        found.removeAll {
          $0.request.target == target && $0.request.user == request.user
            && $0.response.failure != nil
            && ($0.request.verb == request.verb || $0.response.code == 404)
        }
        continue
      }
      // Helm and kubeadm check whether an object exists before writing, and create namespaces that
      // may already exist.
      let isInstaller: Bool = request.source == nil && !isHTTP
      // If a script continued with another command, its request was only an existence check.
      let isProbe: Bool = pid == line.process.id && entry.at <= line.process.commandStartedAt
      let isExpectedAbsence: Bool =
        response.code == 404 && [.get, .delete].contains(request.verb)
        && (isInstaller || request.source?.toleratesAbsence == true || deleted.contains(target)
          || isProbe)
      let isExpectedConflict: Bool =
        response.code == 409 && isInstaller && request.kind == Catalog.namespaces
      let isExpected: Bool = isExpectedAbsence || isExpectedConflict
      if !isExpected, found.count < 6,
        !found.contains(where: { $0.response.failure == response.failure })
      {
        found.append(Refusal(request: request, response: response, event: number, at: entry.at))
      }
    }
    return found
  }

  /// Returns the line of a request's manifest that sets the rule's field, or where the field
  /// belongs if it is missing.
  func origin(of rule: Reason.Rule, in request: Request, sentAt event: Int) -> Origin? {
    guard let source = request.source, let manifest = source.layers.last?.tree else { return nil }
    let query: String
    switch rule.setting {
    case .field(let path)?, .selector(let path)?: query = path
    default: return nil
    }
    let found: [FieldPath.Field] = FieldPath.matches(query, among: FieldPath.fields(of: manifest))
    guard found.count < 2,
      let layer = found.first.map({ source.layers.layer(setting: $0.path) }) ?? source.layers.first,
      let file = layer.file.flatMap({ sourceFile($0, of: source, readAt: event) })
    else { return nil }
    let text: String = file.text ?? layer.text
    if let (path, value) = found.first {
      let line: Int? = line(of: path, in: layer, text: text)
      return Origin(
        path.label(with: value, in: world.api.type(request.kind).resource),
        from: line != nil || text == layer.text
          ? .file(file.name, line: line) : .earlierVersion(of: file.name, pendingLine: nil))
    }
    guard rule == .missing(.field(query)), text == layer.text, source.layers.count == 1,
      let line = manifests.document(like: manifest, in: text)?.position(of: query)?.line
    else { return nil }
    var origin = Origin(query, from: .file(file.name, line: line))
    origin.isAbsence = true
    return origin
  }

  /// Returns a reason if the line created a Namespace only after an object that needed it.
  private func lateNamespace(_ refusal: Refusal, _ line: EndedLine) -> Reason? {
    guard refusal.response.code == 404, refusal.request.verb == .create, line.trial == nil,
      record(of: refusal.request.target) == nil,
      let namespace = world.api.store.get(
        Catalog.namespaces, ObjectKey("", refusal.request.namespace)),
      let event = writes(of: namespace).last?.event, event > refusal.event,
      line.events.contains(event)
    else { return nil }
    return Reason(
      .command, .missing(Setting(namespace), namedBy: .command),
      Text(
        "kubectl sends objects in order, and a folder's files by name, so it created \(namespace.title) only after an object that needs it",
        "kubectl 按顺序发送对象（目录中的文件按名称排序），所以 \(namespace.title) 排在了需要它的对象之后"),
      fix: Text("Put the Namespace first, and run the command again", "把 Namespace 放在最前面，再运行一次命令"))
  }

  /// Extends kubectl's remark about an empty list with a hint to use `-n`, if the learner's last
  /// write created an object in another namespace.
  private func otherNamespace(than remark: Reason, _ line: EndedLine) -> Reason? {
    guard isLatest(line), case .object(let kind, let key) = remark.subject else { return nil }
    for change in world.api.store.history.suffix(2_000).reversed() {
      guard let event = change.cause.flatMap({ world.journal.number(of: $0) }),
        event >= snapshot.timeline.start,
        case .request(let request, _)? = world.journal[event]?.signal.body,
        !request.client.isClusterComponent
      else { continue }
      let namespace: String = change.record.namespace
      guard change.old == nil, !["", key.namespace].contains(namespace),
        let record = world.api.store.tables[kind].sorted(namespace: namespace).first
      else { return nil }
      return Reason(
        .command, .mismatch(.flag("--namespace"), wanted: key.namespace, found: namespace),
        Text(
          "\(remark.sentence.english), but \(record.title) is in \(namespace)",
          "\(remark.sentence.chinese)，但 \(record.title) 位于 \(namespace)"),
        severity: .remark, fix: Text("Add -n \(namespace) to the command", "给命令加上 -n \(namespace)"),
        evidence: [Evidence("kubectl get \(record.resource.cliName) -A", shows: record.name)])
    }
    return nil
  }
}

extension Request {
  fileprivate var target: Reason.Subject {
    guard name.isEmpty, case .tree(let tree) = body else {
      return .object(kind: kind, ObjectKey(namespace, name))
    }
    return .object(kind: kind, ObjectKey(namespace, tree[["metadata", "name"]]?.string ?? ""))
  }
}

extension Response {
  /// True for a failure with a status from 400 to 500, which excludes outages such as 503, and for
  /// an access review that denies access.
  fileprivate var isRefusal: Bool {
    failure.map { (400...500).contains($0.code) }
      ?? ((record as? Object<SelfSubjectAccessReview>)?.body.status.allowed == false)
  }
}
