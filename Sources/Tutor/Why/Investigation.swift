import Cluster
import Resources
import Snapshots

/// Asks the components for their reasons, and follows the blockers to the root.
package struct Investigation {
  /// The most subjects on one path, and the most blockers that are asked about one reason.
  private static let limit: Int = 12

  let snapshot: Snapshot
  var world: World { _read { yield snapshot.world } }
  let manifests = ManifestCache()
  var knownRenderingCauses: [Reason.Subject: [Reason.Rule: [Reason]]] = [:]
  private var known: [Reason.Subject: [Reason]] = [:]

  package init(_ snapshot: Snapshot) { self.snapshot = snapshot }

  /// One answer for each of a subject's reasons, the most severe first.
  package mutating func answers(about subject: Reason.Subject) -> [Answer] {
    var answers: [Answer] = self.answers(from: reasons(for: subject), past: [subject])
    if answers.first?.isCause != true, let record = record(of: subject) {
      answers = withWarnings(of: record, answers)
    }
    return answers
  }

  mutating func answers(from reasons: [Reason], past: [Reason.Subject] = []) -> [Answer] {
    let found: [Answer] = reasons.prefix(Self.limit).map { follow($0, past: past) }
    return found.indices.sorted { (found[$0].rank, $1) > (found[$1].rank, $0) }.map { found[$0] }
  }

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
    let own = Answer(chain: [reason])
    // A blocker that is merely busy does not replace a fault that stands by itself.
    guard let best, reason.isSymptom || best.isCause || !own.isCause else { return own }
    var answer = Answer(chain: [reason] + best.chain)
    answer.isRemark = reason.severity == .remark
    return answer
  }

  mutating func reasons(for subject: Reason.Subject) -> [Reason] {
    if let reasons = known[subject] { return reasons }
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
    known[subject] = reasons
    return reasons
  }

  /// Each component answers for the kinds that it acts on, and with nothing for the others.
  private func reasons(of record: any Record) -> [Reason] {
    let idle: [Reason] = nodeReasons(of: record)
    let own: [Reason] = placementReasons(of: record) + podReasons(of: record)
    return idle + sourceReasons(of: record) + accessReasons(of: record)
      + withOwnersHold(own, of: record)
      + controllerReasons(of: record) + routingReasons(of: record)
  }

  /// Why a typed line failed; empty if it did not.
  func reasons(of line: EndedLine) -> [Reason] {
    let chart: [Reason] = chartReasons(of: line)
    guard chart.isEmpty else { return chart }
    // kubeadm looks for a token's Secret, whose absence is not the learner's typo.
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

  /// Adds the other side to the evidence of a missing object: the manifest that names it.
  func withReference(_ reason: Reason) -> Reason {
    guard case .missing(.object(_, let name), .field?) = reason.rule, reason.evidence.count < 2,
      let holder = lineage(of: reason.owner ?? reason.subject).compactMap(record(of:)).last,
      let key = holder.tree.settings.last(where: { $0.value.string == name })?.path.names.last
    else { return reason }
    var shown: Reason = reason
    shown.evidence.insert(.line(key, name, of: holder), at: 0)
    return shown
  }

  /// A reference by name to a built-in kind; nil if the object exists.
  func missing<K: Kind>(_ kind: K.Type, _ name: String, for record: any Record, field: String)
    -> Reason?
  {
    let key = ObjectKey(K.resource.isNamespaced ? record.namespace : "", name)
    let table = world.api.store.tables[Catalog.index(of: kind)]
    guard table[key] == nil else { return nil }
    return .missing(K.resource, key, among: table, for: record.title, .init(record), field: field)
  }
}
