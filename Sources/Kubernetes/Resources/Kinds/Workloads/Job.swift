import Messages
import Simulation
import Tree

/// Runs pods until a given number of them complete successfully.
public struct Job: SpecStatusKind {
  public var spec = JobSpec()
  public var status = JobStatus()
  public var rest = Fields()

  public init() {}

  public static let resource = Resource(
    "batch", "v1", "Job", plural: "jobs", categories: ["all"], status: true)

  public static let schema = Schema<Job>(
    "Job",
    Text(
      "Runs pods until a given number of them complete successfully.", "运行一次性任务，直到指定数量的 Pod 成功完成。")
  ) {
    $0.field("spec", \.spec, always: true)
    $0.field("status", \.status, always: true)
  }

  public static let selectableFields = ["status.successful"]
  public func selectableField(_ path: String) -> String? {
    path == "status.successful" ? String(status.succeeded) : nil
  }

  public static let uidLabel = "batch.kubernetes.io/controller-uid"
  public static let nameLabel = "batch.kubernetes.io/job-name"

  public mutating func setDefaults(_ metadata: inout Metadata) {
    spec.setDefaults()
    if metadata.labels.isEmpty { metadata.labels = spec.template.metadata.labels }
  }

  /// Generates a new Job's selector and template labels from its name and UID.
  public mutating func prepare(_ metadata: inout Metadata, old: Object<Job>?) {
    guard old == nil, spec.manualSelector != true else { return }
    var labels = spec.template.metadata.labels
    for (key, value) in [
      (Self.nameLabel, metadata.name), ("job-name", metadata.name),
      (Self.uidLabel, metadata.uid), ("controller-uid", metadata.uid),
    ] where labels[key] == nil { labels[key] = value }
    spec.template.metadata.labels = labels
    var selector = spec.selector ?? LabelSelector()
    if selector.matchLabels[Self.uidLabel] == nil {
      selector.matchLabels[Self.uidLabel] = metadata.uid
    }
    spec.selector = selector
    if metadata.labels.isEmpty { metadata.labels = labels }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    spec.validate(at: "spec", &errors)
    guard let selector = spec.selector else { return errors.required("spec.selector") }
    selector.validate(at: "spec.selector", &errors)
    if spec.manualSelector != true { validateGeneratedLabels(metadata, &errors) }
    WorkloadRules.requireMatch(selector, spec.template, &errors)
  }
}

/// The desired state of a Job.
public struct JobSpec: Modeled {
  public var parallelism: Int32?
  public var completions: Int32?
  public var activeDeadlineSeconds: Int64?
  public var backoffLimit: Int32?
  public var backoffLimitPerIndex: Int32?
  public var maxFailedIndexes: Int32?
  public var selector: LabelSelector?
  public var manualSelector: Bool?
  public var template = PodTemplate()
  public var ttlSecondsAfterFinished: Int32?
  public var completionMode: String?
  public var suspend: Bool?
  public var podReplacementPolicy: String?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<JobSpec>("JobSpec") {
    $0.field("parallelism", \.parallelism, default: "1")
    $0.field("completions", \.completions, default: "1")
    $0.field("activeDeadlineSeconds", \.activeDeadlineSeconds)
    $0.kept("podFailurePolicy", .known("PodFailurePolicy"))
    $0.kept("successPolicy", .known("SuccessPolicy"))
    $0.field("backoffLimit", \.backoffLimit, default: "6")
    $0.field("backoffLimitPerIndex", \.backoffLimitPerIndex)
    $0.field("maxFailedIndexes", \.maxFailedIndexes)
    $0.field("selector", \.selector)
    $0.field("manualSelector", \.manualSelector)
    $0.field("template", \.template, always: true, required: true)
    $0.field("ttlSecondsAfterFinished", \.ttlSecondsAfterFinished)
    $0.field(
      "completionMode", \.completionMode, values: ["NonIndexed", "Indexed"], default: "NonIndexed")
    $0.field("suspend", \.suspend, default: "false")
    $0.field(
      "podReplacementPolicy", \.podReplacementPolicy, values: ["TerminatingOrFailed", "Failed"])
    $0.kept("managedBy", .string)
  }

  public mutating func setDefaults() {
    if completions == nil, parallelism == nil { completions = 1 }
    if parallelism == nil { parallelism = 1 }
    if backoffLimit == nil { backoffLimit = backoffLimitPerIndex == nil ? 6 : Int32.max }
    if completionMode == nil { completionMode = "NonIndexed" }
    if suspend == nil { suspend = false }
    if manualSelector == nil { manualSelector = false }
    if podReplacementPolicy == nil {
      podReplacementPolicy = rest["podFailurePolicy"] == nil ? "TerminatingOrFailed" : "Failed"
    }
    template.spec.setDefaults()
  }
}

/// The observed state of a Job.
public struct JobStatus: Modeled {
  public var conditions: [JobCondition] = []
  public var startTime: Time?
  public var completionTime: Time?
  public var active: Int32 = 0
  public var succeeded: Int32 = 0
  public var failed: Int32 = 0
  public var terminating: Int32?
  public var completedIndexes = ""
  public var failedIndexes: String?
  public var uncountedTerminatedPods: UncountedPods?
  public var ready: Int32?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<JobStatus>("JobStatus") {
    $0.field("conditions", \.conditions, merging: .byKey(["type"]))
    $0.field("startTime", \.startTime)
    $0.field("completionTime", \.completionTime)
    $0.field("active", \.active)
    $0.field("succeeded", \.succeeded)
    $0.field("failed", \.failed)
    $0.field("terminating", \.terminating)
    $0.field("completedIndexes", \.completedIndexes)
    $0.field("failedIndexes", \.failedIndexes)
    $0.field("uncountedTerminatedPods", \.uncountedTerminatedPods)
    $0.field("ready", \.ready)
  }

  public func condition(_ type: String) -> JobCondition? { conditions.first { $0.type == type } }
  public var isComplete: Bool { condition("Complete")?.status == "True" }
  public var hasFailed: Bool { condition("Failed")?.status == "True" }
  public var isFinished: Bool { isComplete || hasFailed }
}

/// Pods that have ended and are not yet part of a Job's counts.
public struct UncountedPods: Modeled {
  public var succeeded: [String] = []
  public var failed: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<UncountedPods>("UncountedTerminatedPods") {
    $0.field("succeeded", \.succeeded)
    $0.field("failed", \.failed)
  }
}

/// A condition of a Job, such as Complete or Failed.
public struct JobCondition: Modeled {
  public var type = ""
  public var status = ""
  public var lastProbeTime: Time?
  public var lastTransitionTime: Time?
  public var reason = ""
  public var message = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<JobCondition>("JobCondition") {
    $0.field("type", \.type, always: true)
    $0.field("status", \.status, always: true)
    $0.field("lastProbeTime", \.lastProbeTime)
    $0.field("lastTransitionTime", \.lastTransitionTime)
    $0.field("reason", \.reason)
    $0.field("message", \.message)
  }
}
