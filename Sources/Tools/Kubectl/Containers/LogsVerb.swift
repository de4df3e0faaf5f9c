import Cluster
import Flags
import Simulation
import Tree

/// `kubectl logs`, which prints container logs.
struct LogsVerb: Verb {
  let path = ["logs"]
  let flags = [
    FlagSpec("all-containers", nil, .bool), FlagSpec("all-pods", nil, .bool), FlagSpec.container,
    FlagSpec("follow", "f", .bool), FlagSpec("ignore-errors", nil, .bool),
    FlagSpec("insecure-skip-tls-verify-backend", nil, .bool), FlagSpec("limit-bytes", nil, .int),
    FlagSpec("max-log-requests", nil, .int, default: "5"),
    FlagSpec("pod-running-timeout", nil, .duration, default: "20s"), FlagSpec("prefix", nil, .bool),
    FlagSpec("previous", "p", .bool), FlagSpec.labelSelector, FlagSpec("since", nil, .duration),
    FlagSpec("since-time"), FlagSpec("tail", nil, .int, default: "-1"),
    FlagSpec("timestamps", nil, .bool),
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    try check(flags)
    var options = LogOptions(flags)
    let pods = try pods(&options, flags, &kubectl)
    try checkOptions(flags)
    let selector = flags.string("selector")
    if pods.isEmpty, !selector.isEmpty {
      kubectl.warn("No resources found in \(kubectl.namespace) namespace.")
      return 0
    }
    var sources: [LogSource] = []
    for pod in pods { sources += try options.sources(in: pod, &kubectl) }
    if options.follows, sources.count > flags.int("max-log-requests") {
      throw kubectl.fail(
        "you are attempting to follow \(sources.count) log streams, but maximum allowed concurrency is \(flags.int("max-log-requests")), use --max-log-requests to increase the limit"
      )
    }
    try LogReader(sources: sources, options: options).run(&kubectl)
    return 0
  }

  private func check(_ flags: ParsedFlags) throws(Halt) {
    let arguments = flags.positional
    let selector = flags.string("selector")
    if !selector.isEmpty, !arguments.isEmpty {
      throw usageError("only a selector (-l) or a POD name is allowed")
    }
    if selector.isEmpty, arguments.isEmpty || arguments.count > 2 {
      throw usageError(
        "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the logs command"
      )
    }
    if arguments.count == 2, flags.isSet("container") {
      throw usageError("only one of -c or an inline [CONTAINER] arg is allowed")
    }
    let since = flags.string("since-time")
    if !since.isEmpty, (try? Timestamp(parsing: since)) == nil {
      throw .failure(
        "error: parsing time \(goQuoted(since)) as \"2006-01-02T15:04:05Z07:00\": cannot parse \(goQuoted(since)) as \"2006\""
      )
    }
  }

  /// Checks the options that kubectl validates only once it has the object.
  private func checkOptions(_ flags: ParsedFlags) throws(Halt) {
    if flags.bool("all-containers"), flags.isSet("container") {
      throw .failure(
        "error: --all-containers=true should not be specified with container name \(flags.string("container"))"
      )
    }
    if flags.isSet("since"), flags.isSet("since-time") {
      throw .failure("error: at most one of `sinceTime` or `sinceSeconds` may be specified")
    }
    if flags.isSet("tail"), flags.int("tail") < -1 {
      throw .failure("error: --tail must be greater than or equal to -1")
    }
    if flags.isSet("limit-bytes"), flags.int("limit-bytes") < 1 {
      throw .failure("error: --limit-bytes must be greater than 0")
    }
    if flags.duration("since").nanoseconds < 0 {
      throw .failure("error: --since must be greater than 0")
    }
  }

  private func pods(
    _ options: inout LogOptions, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Value] {
    let selector = flags.string("selector")
    if !selector.isEmpty {
      return try kubectl.podsOf(selector: selector, namespace: kubectl.namespace)
    }
    let word = flags.positional[0]
    if flags.positional.count == 2 { options.container = flags.positional[1] }
    let pods = try kubectl.pods(named: word, all: flags.bool("all-pods"), verb: "logs")
    for pod in pods { try kubectl.connect(to: pod, "log") }
    return pods
  }
}

/// The options that select and format log lines.
struct LogOptions: Sendable {
  var container = ""
  private(set) var allContainers = false
  private(set) var isPrevious = false
  private(set) var follows: Bool
  private(set) var showsTime = false
  private(set) var showsSource = false
  /// From `--limit-bytes`. Zero means no limit.
  private(set) var limit = 0
  /// The number of most recent lines to print, or -1 for all.
  private(set) var tail = -1
  private(set) var since = GoDuration(nanoseconds: 0)
  private(set) var sinceTime = ""
  /// True when logs come from many pods; then no default container is announced.
  private(set) var allPods = false

  /// Selects the whole log, or only new lines if `follows` is true.
  init(follows: Bool) {
    self.follows = follows
    if follows { tail = 0 }
  }

  init(_ flags: ParsedFlags) {
    container = flags.string("container")
    allContainers = flags.bool("all-containers")
    isPrevious = flags.bool("previous")
    follows = flags.bool("follow")
    showsTime = flags.bool("timestamps")
    allPods = flags.bool("all-pods")
    showsSource = flags.bool("prefix") || allPods
    limit = flags.int("limit-bytes")
    tail =
      flags.isSet("tail") || flags.string("selector").isEmpty ? flags.int("tail") : 10
    since = flags.duration("since")
    sinceTime = flags.string("since-time")
  }

  /// Returns the logs of the pod's selected containers.
  func sources(in pod: Value, _ kubectl: inout KubectlSession) throws(Halt) -> [LogSource] {
    let containers = pod.items("spec", "containers").map { $0.text("name") }
    let initContainers = pod.items("spec", "initContainers").map { $0.text("name") }
    if allContainers {
      return (initContainers + containers).map { LogSource(pod: pod, container: $0) }
    }
    var name = container
    if name.isEmpty {
      name = kubectl.defaultContainer(of: pod, announced: !allPods)
    }
    guard pod.allContainers.contains(where: { $0.text("name") == name }) else {
      kubectl.explainUnknown(container: name, of: pod)
      throw kubectl.fail("container \(name) is not valid for pod \(pod.name)")
    }
    return [LogSource(pod: pod, container: name)]
  }
}

/// One container's log.
struct LogSource: Sendable {
  let pod: Value
  let container: String
  /// The position in the log, when following.
  var seen: Int = 0

  var place: ProcessContext.Place {
    .container(node: pod.text("spec", "nodeName"), pod: pod.runtimeUID, name: container)
  }

  var status: Value? {
    ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"].lazy
      .flatMap { pod.items("status", $0) }.first { $0.text("name") == container }
  }

  /// True if the container is running or has terminated.
  var hasBegun: Bool {
    status.map { $0.has("state", "running") || $0.has("state", "terminated") } ?? false
  }
}
