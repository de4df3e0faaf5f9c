import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `kubectl debug`, which starts a debugging container in a running pod, in a copy of a pod, or on
/// a node (`kubectl/pkg/cmd/debug`).
struct DebugVerb: Verb {
  let path = ["debug"]
  var flags: [FlagSpec] { Self.generalFlags + Self.keepFlags }

  private static let generalFlags: [FlagSpec] = [
    FlagSpec("arguments-only", nil, .bool), FlagSpec("attach", nil, .bool), FlagSpec.container,
    FlagSpec("copy-to"), FlagSpec("custom"), FlagSpec("env", nil, .stringArray),
    FlagSpec("filename", "f", .stringList), FlagSpec("image"), FlagSpec("image-pull-policy"),
    FlagSpec("profile", default: "legacy"), FlagSpec.quiet, FlagSpec("replace", nil, .bool),
    FlagSpec("same-node", nil, .bool), FlagSpec("set-image", nil, .stringList),
    FlagSpec("share-processes", nil, .bool, default: "true"), FlagSpec.stdin, FlagSpec("target"),
    FlagSpec.tty,
  ]

  /// The `--keep-*` flags, which select the parts of the original pod that a copy keeps.
  private static let keepFlags: [FlagSpec] =
    (["annotations", "labels", "liveness", "readiness", "startup"] as [String]).map {
      FlagSpec("keep-" + $0, nil, .bool)
    } + [FlagSpec("keep-init-containers", nil, .bool, default: "true")]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let debugOptions = DebugOptions(flags)
    if let problem = debugOptions.problem { throw kubectl.fail(problem) }
    if !debugOptions.target.isEmpty, !debugOptions.isQuiet {
      kubectl.print(
        "Targeting container \(goQuoted(debugOptions.target)). If you don't see processes from this container it may be because the container runtime doesn't support this feature."
      )
    }
    if flags.string("profile") == "legacy" {
      kubectl.warn(
        kubectl.release.has(.generalDebugProfile)
          ? "--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example \"--profile=general\"."
          : "--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example \"--profile=general\"."
      )
    }
    var targets: [Target] = []
    for name in debugOptions.names {
      targets += try kubectl.namedTargets(
        kubectl.query(name.contains("/") ? [name] : ["pods", name], ParsedFlags([])))
    }
    if !flags.list("filename").isEmpty { targets += try kubectl.targets([], flags) }
    for target in targets {
      let record = try kubectl.requireSuccess(target.request(.get)).record
      let created: (pod: Value, container: String)
      switch record {
      case is Object<Pod>: created = try debugOptions.debug(pod: record?.tree ?? .null, &kubectl)
      case is Object<Node>: created = try debugOptions.debug(node: target.name, &kubectl)
      default:
        let resource = target.resource
        throw kubectl.fail(
          "\(goQuoted("\(resource.apiVersion), Kind=\(resource.kind)")) not supported by debug")
      }
      if debugOptions.attaches, !created.container.isEmpty {
        try attach(to: created.pod, created.container, debugOptions, &kubectl)
      }
    }
    return 0
  }

  /// Waits for the container to start and attaches to it. Prints its log if it has already exited.
  private func attach(
    to pod: Value, _ container: String, _ debugOptions: DebugOptions,
    _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let target = Target(
      Catalog.pods, kubectl.resource(Catalog.pods), pod.text("metadata", "namespace"), pod.name)
    var attachment = Attachment(
      pod: pod, container: container, stdin: debugOptions.hasInput, tty: debugOptions.hasTerminal,
      isQuiet: debugOptions.isQuiet)
    attachment.openPipe(&kubectl)
    let watch = try kubectl.watch(target)
    var current = pod
    while !LogSource(pod: current, container: container).hasBegun {
      guard let event = try kubectl.system.nextEvent(watch), event.type != .deleted else {
        throw kubectl.fail("watch closed before UntilWithoutRetry timeout")
      }
      current = event.record.tree
    }
    attachment.pod = current
    attachment.reportUnreadInput(&kubectl)
    if LogSource(pod: current, container: container).status?.has("state", "running") == true {
      let problem = try attachment.run(&kubectl)
      guard let problem else { return }
      kubectl.warn(
        "warning: couldn't attach to pod/\(pod.name), falling back to streaming logs: \(problem)")
    }
    try LogReader(
      sources: [LogSource(pod: current, container: container)], options: LogOptions(follows: false)
    ).run(&kubectl)
  }
}
