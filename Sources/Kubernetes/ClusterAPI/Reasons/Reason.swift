import Messages
import Resources

/// A component's statement of why something is not in its desired state.
public struct Reason: Hashable, Sendable {
  /// What a reason is about, or what blocks it.
  public enum Subject: Hashable, Sendable {
    case object(kind: Int, ObjectKey)
    /// A custom object, by its `PLURAL.GROUP`.
    case custom(String, ObjectKey)
    /// A pod's container, or Docker's, whose place has an empty `pod` and its ID as `name`.
    case container(Place)
    case image(String, host: String)
    case composeService(String, project: String, host: String)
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
    /// It works as it was asked to, which may still be a surprise.
    case remark
    /// It ends without any change.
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
  /// True if `fix` changes another setting than the rule's, whose origin would then misdirect.
  public var isFixedElsewhere: Bool = false
  public var evidence: [Evidence]
  /// Deeper reasons that the component knows itself.
  public private(set) var causes: [Reason] = []
  /// The subjects to ask next. Healthy ones are skipped.
  public private(set) var blockers: [Subject] = []
  /// Whose setting the rule names, if not the subject's: a Service's, for a request that it misdirects.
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

  /// For a subject that is gone, so that no command can show it.
  public var withoutEvidence: Reason {
    var reason: Reason = self
    reason.evidence = []
    reason.causes = causes.map(\.withoutEvidence)
    return reason
  }

  /// Adds evidence wherever it or a cause is about one of these settings.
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
