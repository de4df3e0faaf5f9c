import Cluster
import Machines
import Resources

/// A stable identity for a subject, which survives the replacement of a pod or container: the
/// top-level owner, or a Docker container's name.
enum SubjectIdentity: Hashable, Sendable {
  case subject(Reason.Subject)
  case dockerContainer(String)
}

extension Investigation {
  /// Limits the walk up the owners, because owner references can form a cycle.
  private static let maxOwners: Int = 4

  /// A subject and what it belongs to, such as a container, its pod, a ReplicaSet and a Deployment.
  func lineage(of subject: Reason.Subject) -> [Reason.Subject] {
    var found: [Reason.Subject] = [subject]
    while found.count <= Self.maxOwners, let parent = found.last.flatMap(parent) {
      found.append(parent)
    }
    return found
  }

  private func parent(of subject: Reason.Subject) -> Reason.Subject? {
    switch subject {
    case .request(let place): return place.isInContainer ? .container(place) : nil
    case .container(let place):
      if let view = world.container(at: place) { return .init(view.pod) }
      guard let container = world.dockerContainer(at: place),
        let project = container.composeProject, let service = container.composeService
      else { return nil }
      return .composeService(service, project: project, host: place.machineName)
    default:
      return record(of: subject).flatMap { world.api.controller(of: $0) }.map { .init($0) }
    }
  }

  /// Returns the stable identity of a subject.
  func identity(_ subject: Reason.Subject) -> SubjectIdentity {
    let top: Reason.Subject = lineage(of: subject).last ?? subject
    guard case .container(let place) = top, let container = world.dockerContainer(at: place) else {
      return .subject(top)
    }
    return .dockerContainer(container.name)
  }

  /// Returns what an answer is about, the root first, without the senders of requests.
  func identities(in answer: Answer) -> [SubjectIdentity] {
    var seen: Set<SubjectIdentity> = [.subject(.command)]
    return answer.subjects.filter { if case .request = $0 { false } else { true } }.map(identity)
      .filter { seen.insert($0).inserted }
  }

  /// True if the answer's chain includes the subject or something it owns, if a rule names the
  /// subject, or if the subject is the sender or target of the failed request.
  func involves(_ answer: Answer, _ subject: Reason.Subject) -> Bool {
    let named: Setting? = record(of: subject).map { Setting($0) }
    return answer.subjects.contains { lineage(of: $0).contains(subject) }
      || answer.chain.contains { named.map($0.rule.settings.contains) == true }
      || answer.line.flatMap(lastRequest(of:)).map(ends(of:))?.contains(subject) == true
  }

  /// The sender of a request with its owners, and the Service that it addressed.
  private func ends(of request: SentRequest) -> [Reason.Subject] {
    guard request.program != Dialer.tool.name else { return [] }
    let senders: [Reason.Subject] = lineage(of: .request(from: request.place))
    guard let address = request.stages.address, let port = request.stages.port,
      let service = service(at: "\(address)", port)
    else { return senders }
    return senders + [.init(service)]
  }

  /// Returns the subject that a thing currently refers to, or nil if it no longer exists.
  func subject(of thing: SubjectIdentity) -> Reason.Subject? {
    switch thing {
    case .dockerContainer(let name):
      return dockerSubject(named: name, prefix: "container").flatMap { subject(of: .subject($0)) }
    case .subject(let subject):
      let exists: Bool =
        switch subject {
        case .object, .custom: record(of: subject) != nil
        case .container(let place): world.dockerContainer(at: place) != nil
        case .composeService(let name, _, _): dockerSubject(named: name, prefix: "service") != nil
        case .image(let name, _): dockerSubject(named: name, prefix: "image") != nil
        case .release(let key): release(named: key.name, in: key.namespace) != nil
        case .component, .machine, .request, .command: true
        }
      return exists ? subject : nil
    }
  }

  /// The answers about things and about a few of their pods.
  mutating func answers(about things: [SubjectIdentity]) -> [Answer] {
    let subjects: [Reason.Subject] = things.compactMap(subject(of:))
    let pods: [Reason.Subject] = subjects.flatMap { self.pods(of: $0).prefix(3) }.map { .init($0) }
    return (subjects + pods).flatMap { answers(about: $0) }
  }

  /// A workload's pods, or a pod itself.
  func pods(of subject: Reason.Subject) -> [Object<Pod>] {
    guard let record = record(of: subject) else { return [] }
    if let pod = record as? Object<Pod> { return [pod] }
    var owners: [String: Bool] = [:]
    return all(Pod.self, in: record.namespace).filter { pod in
      guard let owner = pod.metadata.controller?.uid, !pod.isBeingDeleted else { return false }
      let isOwned: Bool = owners[owner] ?? lineage(of: .init(pod)).contains(subject)
      owners[owner] = isOwned
      return isOwned
    }
  }
}

extension Place {
  fileprivate var isInContainer: Bool { if case .container = self { true } else { false } }
}
