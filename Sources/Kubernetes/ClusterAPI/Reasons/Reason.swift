import Messages
import Resources

/// A component's statement of why something is not in its desired state.
///
/// The simulated component that makes a decision also states the reason for it. The `Why` target
/// collects and links the reasons for the `why` command. A reason has these parts:
///
/// - The `subject`, such as a pod, and the `blockers`, which are other subjects that block it.
/// - A `Rule`, which holds the facts in a form that code can use.
/// - One `sentence` for the learner. Code must make decisions from the rule, never from this text.
/// - `Evidence`, a real command whose output shows the problem.
///
/// Reasons are computed on demand, from the current state. Reasons for past events come from small
/// records, which must not affect the simulation. For example, `FailedCall` records what made a
/// program give up, `RequestStages` how far a client's request got, and `Rationale` why a component
/// sent an API request.
public struct Reason: Hashable, Sendable {
  /// What a reason is about, or what blocks it.
  public enum Subject: Hashable, Sendable {
    case object(kind: Int, ObjectKey)
    /// A custom object, by its `PLURAL.GROUP`.
    case custom(String, ObjectKey)
    /// A container. For a Docker container, the place has an empty `pod`, and the container's ID as
    /// its `name`.
    case container(Place)
    case image(String, host: String)
    case composeService(String, project: String, host: String)
    /// A Helm release.
    case release(ObjectKey)
    case component(Component)
    case machine(String)
    /// The latest request that a container or machine sent, if it failed.
    case request(from: Place)
    /// The line that the learner typed.
    case command

    public init(_ record: any Record) {
      let name: String = record.resource.groupResource
      self = Catalog.index(name).map { .object(kind: $0, record.key) } ?? .custom(name, record.key)
    }
  }

  public enum Severity: Comparable, Hashable, Sendable {
    /// The subject works as configured, but the result may be surprising.
    case remark
    /// The condition will resolve by itself.
    case waiting
    /// Something must change.
    case fault
  }

  public let subject: Subject
  public let rule: Rule
  /// One sentence that names its subject, without the final period.
  public var sentence: Text
  public var severity: Severity
  /// What to change, as one sentence without the final period.
  public var fix: Text?
  /// The command that `fix` quotes for pasting.
  public private(set) var fixCommand: String?
  /// True if `fix` changes a setting other than the rule's. The origin of the rule's setting would
  /// then mislead, so it is not shown.
  public var isFixedElsewhere: Bool = false
  public var evidence: [Evidence]
  /// Underlying reasons that the component already knows.
  public private(set) var causes: [Reason] = []
  /// The subjects to investigate next. Healthy ones are skipped.
  public private(set) var blockers: [Subject] = []
  /// The object that has the rule's setting, if that is not the subject. For example, a Service
  /// owns the setting that misdirects a request.
  public private(set) var owner: Subject?
  /// Where the rule's setting came from. If the component leaves it out, the investigation looks it up.
  public private(set) var origin: Origin?

  public var isSymptom: Bool { rule == .symptom }

  public init(
    _ subject: Subject, _ rule: Rule, _ sentence: Text, severity: Severity = .fault,
    fix: Text? = nil, evidence: [Evidence] = []
  ) {
    self.subject = subject
    self.rule = rule
    self.sentence = sentence
    self.severity = severity
    self.fix = fix
    self.evidence = evidence
  }

  public func with(_ severity: Severity) -> Reason {
    var reason: Reason = self
    reason.severity = severity
    return reason
  }

  public func owned(by owner: Subject?) -> Reason {
    var reason: Reason = self
    reason.owner = owner
    return reason
  }

  public func from(_ origin: Origin?) -> Reason {
    var reason: Reason = self
    reason.origin = origin
    return reason
  }

  /// This reason and its causes without evidence, for a deleted subject that no command can show.
  public var withoutEvidence: Reason {
    var reason: Reason = self
    reason.evidence = []
    reason.causes = causes.map(\.withoutEvidence)
    return reason
  }

  /// Adds evidence to this reason and to each of its causes whose rule is about one of `settings`.
  public func citing(_ evidence: Evidence, for settings: [Setting]) -> Reason {
    var reason: Reason = self
    if rule.setting.map(settings.contains) == true { reason.evidence.append(evidence) }
    reason.causes = causes.map { $0.citing(evidence, for: settings) }
    return reason
  }

  public func fixed(by command: String) -> Reason {
    var reason: Reason = self
    reason.fixCommand = command
    return reason
  }

  public func blocked(by subjects: Subject...) -> Reason { blocked(by: subjects) }

  public func blocked(by subjects: [Subject]) -> Reason {
    var reason: Reason = self
    reason.blockers += subjects
    return reason
  }

  public func because(_ cause: Reason?) -> Reason { because(cause.map { [$0] } ?? []) }

  public func because(_ causes: [Reason]) -> Reason {
    var reason: Reason = self
    reason.causes += causes
    return reason
  }
}
