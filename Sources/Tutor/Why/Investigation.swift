import Cluster
import Resources
import Snapshots

/// Finds out why something is not in its desired state. It asks the simulated components for their
/// `Reason`s, and follows each reason's causes and blocking subjects to a root cause.
///
/// An investigation reads one snapshot and never changes it; dry runs use copies. It caches each
/// subject's reasons, so create a new one for a different snapshot.
///
/// Start at `answers(about:)` and `reasons(for:)`. The extensions are grouped by folder:
///
/// - `Pods`, `Placement`, `Nodes`, `Controllers`, `Routing`, `Releases` and `Docker` collect the
///   reasons for each kind of subject.
/// - `Commands` and `Requests` explain a failed command and a failed network request.
/// - `Fields` compares live objects with the files and commands that wrote them.
/// - `Origins` finds where a value came from, and `Choices` why one candidate won over others.
/// - `Repairs` checks whether the previous cause is fixed, or a fault will end by itself.
package struct Investigation {
  /// The maximum length of a chain of subjects, and the maximum number of reasons or blockers
  /// followed at each step.
  private static let limit: Int = 12

  let snapshot: Snapshot
  var world: World { _read { yield snapshot.world } }
  let manifests = ManifestCache()
  /// Caches `renderingCauses(behind:)` by top-level owner and rule.
  var knownRenderingCauses: [Reason.Subject: [Reason.Rule: [Reason]]] = [:]
  private var cachedReasons: [Reason.Subject: [Reason]] = [:]

  package init(_ snapshot: Snapshot) { self.snapshot = snapshot }

  /// Returns one answer for each of a subject's reasons, the highest rank first.
  package mutating func answers(about subject: Reason.Subject) -> [Answer] {
    var answers: [Answer] = self.answers(from: reasons(for: subject), past: [subject])
    if answers.first?.isCause != true, let record = record(of: subject) {
      answers = withWarnings(of: record, answers)
    }
    return answers
  }

  /// Follows each reason to its root and sorts the answers by rank, keeping the order of equal
  /// ones.
  ///
  /// - Parameter past: The subjects already on the chain, which are not visited again.
  mutating func answers(from reasons: [Reason], past: [Reason.Subject] = []) -> [Answer] {
    let found: [Answer] = reasons.prefix(Self.limit).map { follow($0, past: past) }
    return found.indices.sorted { (found[$0].rank, $1) > (found[$1].rank, $0) }.map { found[$0] }
  }

  /// Extends a reason with the best answer among its causes and blockers.
  private mutating func follow(_ reason: Reason, past: [Reason.Subject]) -> Answer {
    let rendered: [Reason] = renderingCauses(behind: reason)
    var best: Answer? = answers(
      from: unappliedEdits(behind: reason) + rendered + reason.causes, past: past
    )
    .first
    for blocker in reason.blockers.prefix(Self.limit)
    where best?.isCause != true && past.count < Self.limit && !past.contains(blocker) {
      let deeper: [Reason] = reasons(for: blocker).filter { $0.severity > .remark }
      guard let answer = answers(from: deeper, past: past + [blocker]).first else { continue }
      if best.map({ answer.rank > $0.rank }) ?? true { best = answer }
    }
    let unextended = Answer(chain: [reason])
    // Keep a reason that is a cause in itself, unless the deeper answer is a cause too.
    guard let best, reason.isSymptom || best.isCause || !unextended.isCause else {
      return unextended
    }
    var answer = Answer(chain: [reason] + best.chain)
    answer.isRemark = reason.severity == .remark
    return answer
  }

  /// Returns the direct reasons for a subject, without following them. A container with an empty
  /// pod UID is a Docker container.
  mutating func reasons(for subject: Reason.Subject) -> [Reason] {
    if let reasons = cachedReasons[subject] { return reasons }
    let reasons: [Reason] =
      switch subject {
      case .object, .custom: record(of: subject).map(reasons(of:)) ?? []
      case .container(.container(let host, "", let id)): dockerReasons(ofContainer: id, on: host)
      case .container(let place): unlessSuperseded(podContainerReasons(at: place), at: place)
      case .image(let name, let host): dockerReasons(ofImage: name, on: host)
      case .composeService(let name, let project, let host):
        dockerReasons(ofService: name, project: project, on: host)
      case .release(let key): releaseReasons(of: key)
      case .component(let component): reasons(of: component)
      case .machine(let name): reasons(ofMachine: name)
      case .request(let place): requestReasons(from: place)
      case .command: []
      }
    cachedReasons[subject] = reasons
    return reasons
  }

  /// Collects an object's reasons from every area. Each returns nothing for kinds it does not
  /// handle.
  private func reasons(of record: any Record) -> [Reason] {
    let node: [Reason] = nodeReasons(of: record)
    let pod: [Reason] = placementReasons(of: record) + podReasons(of: record)
    return node + sourceReasons(of: record) + accessReasons(of: record)
      + withOwnersHold(pod, of: record)
      + controllerReasons(of: record) + routingReasons(of: record)
  }

  /// Explains a typed line: why it failed, or what is surprising about its result.
  func reasons(of line: EndedLine) -> [Reason] {
    let chart: [Reason] = chartReasons(of: line)
    guard chart.isEmpty else { return chart }
    // kubeadm looks up a token's Secret. Report the bad token rather than that request's 404.
    if line.hasFailed, case .missing(_, .flag("--token")?)? = line.process.reasons.last?.rule {
      return commandReasons(of: line)
    }
    let refusals: [Reason] = refusalReasons(of: line)
    let requests: [Reason] = refusals.isEmpty ? requestReasons(of: line) : refusals
    guard requests.isEmpty else { return requests }
    let docker: [Reason] = dockerReasons(of: line)
    guard docker.isEmpty else { return docker }
    return line.hasFailed ? commandReasons(of: line) : listingReasons(of: line)
  }

  package func record(of subject: Reason.Subject) -> (any Record)? {
    switch subject {
    case .object(let kind, let key): world.api.store.get(kind, key)
    case .custom(let name, let key): snapshot.kind(name).flatMap { world.api.store.get($0, key) }
    default: nil
    }
  }

  /// The objects of a kind, in one namespace or in all, sorted by name.
  package func all<K: Kind>(_ kind: K.Type, in namespace: String? = nil) -> [Object<K>] {
    world.api.store.tables[Catalog.index(of: kind)].sorted(namespace: namespace)
      .compactMap { $0 as? Object<K> }
  }

  /// For a missing object, adds evidence that shows the reference to it in the referring manifest.
  func withReference(_ reason: Reason) -> Reason {
    guard case .missing(.object(_, let name), .field?) = reason.rule, reason.evidence.count < 2,
      let holder = lineage(of: reason.owner ?? reason.subject).compactMap(record(of:)).last,
      let key = holder.tree.settings.last(where: { $0.value.string == name })?.path.names.last
    else { return reason }
    var shown: Reason = reason
    shown.evidence.insert(.line(key, name, of: holder), at: 0)
    return shown
  }

  /// Returns a reason if the object that `record` refers to in `field` does not exist.
  func missing<K: Kind>(_ kind: K.Type, _ name: String, for record: any Record, field: String)
    -> Reason?
  {
    let key = ObjectKey(K.resource.isNamespaced ? record.namespace : "", name)
    let table = world.api.store.tables[Catalog.index(of: kind)]
    guard table[key] == nil else { return nil }
    return .missing(K.resource, key, among: table, for: record.title, .init(record), field: field)
  }
}
