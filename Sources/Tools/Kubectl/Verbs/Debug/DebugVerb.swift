import Cluster
import Flags
import Resources
import Simulation
import Tree

/// `kubectl debug`: a container to look around with, in a running pod, in a copy of one, or on a node (`kubectl/pkg/cmd/debug`).
struct DebugVerb: Verb {
  let path = ["debug"]
  let arguments = "(POD | TYPE[[.VERSION].GROUP]/NAME) [ -- COMMAND [args...] ] [options]"
  let summary = Text(
    "Create debugging sessions for troubleshooting workloads and nodes.", "创建用于排查工作负载与节点的调试会话。")
  var flags: [FlagSpec] { Self.own + Self.kept }

  private static let own: [FlagSpec] = [
    FlagSpec("arguments-only", nil, .bool),
    FlagSpec(
      "attach", nil, .bool, help: Text("Attach to the container once it runs.", "容器运行后连接到它。")),
    FlagSpec("container", "c", help: Text("The debug container's name.", "调试容器的名称。")),
    FlagSpec(
      "copy-to", help: Text("Debug a copy of the pod, with this name.", "调试 Pod 的副本，并以此命名。")),
    FlagSpec("custom"),
    FlagSpec(
      "env", nil, .stringArray, help: Text("Environment variables for the container.", "容器的环境变量。")),
    FlagSpec("filename", "f", .stringList),
    FlagSpec("image", help: Text("The debug container's image.", "调试容器的镜像。")),
    FlagSpec(
      "image-pull-policy",
      help: Text("Always, IfNotPresent or Never.", "Always、IfNotPresent 或 Never。")),
    FlagSpec(
      "profile", default: "legacy",
      help: Text(
        "legacy, general, baseline, netadmin, restricted or sysadmin.",
        "legacy、general、baseline、netadmin、restricted 或 sysadmin。")),
    FlagSpec("quiet", "q", .bool, help: Text("Say less.", "减少提示信息。")),
    FlagSpec("replace", nil, .bool, help: Text("Delete the original of a copy.", "删除被复制的原 Pod。")),
    FlagSpec("same-node", nil, .bool, help: Text("Put the copy on the same node.", "副本放在同一节点。")),
    FlagSpec(
      "set-image", nil, .stringList,
      help: Text("Other images for the copy's containers.", "为副本的容器更换镜像。")),
    FlagSpec(
      "share-processes", nil, .bool, default: "true",
      help: Text("Share the process namespace in the copy.", "在副本中共享进程命名空间。")),
    FlagSpec("stdin", "i", .bool, help: Text("Keep standard input open.", "保持标准输入打开。")),
    FlagSpec("target", help: Text("See the processes of this container.", "查看该容器的进程。")),
    FlagSpec("tty", "t", .bool, help: Text("Give it a terminal.", "分配终端。")),
  ]

  /// The parts of the original that a copy keeps.
  private static let kept: [FlagSpec] =
    (["annotations", "labels", "liveness", "readiness", "startup"] as [String]).map {
      FlagSpec("keep-" + $0, nil, .bool)
    } + [FlagSpec("keep-init-containers", nil, .bool, default: "true")]

  func run(_ flags: ParsedFlags, _ kubectl: inout Session) throws(Halt) -> Int32 {
    let debugOptions = DebugOptions(flags)
    if let problem = debugOptions.problem { throw kubectl.fail(problem) }
    if !debugOptions.target.isEmpty, !debugOptions.isQuiet {
      kubectl.print(
        "Targeting container \(goQuoted(debugOptions.target)). If you don't see processes from this container it may be because the container runtime doesn't support this feature."
      )
    }
    if flags.string("profile") == "legacy" {
      kubectl.warn(
        "--profile=legacy is deprecated and will be removed in the future. It is recommended to explicitly specify a profile, for example \"--profile=general\"."
      )
    }
    var targets: [Target] = []
    for name in debugOptions.names {
      targets += try kubectl.named(
        kubectl.query(name.contains("/") ? [name] : ["pods", name], ParsedFlags([])))
    }
    if !flags.list("filename").isEmpty { targets += try kubectl.targets([], flags) }
    for target in targets {
      let record = try kubectl.demand(target.request(.get)).record
      let made: (pod: Value, container: String)
      switch record {
      case is Object<Pod>: made = try debugOptions.debug(pod: record?.tree ?? .null, &kubectl)
      case is Object<Node>: made = try debugOptions.debug(node: target.name, &kubectl)
      default:
        let resource = target.resource
        throw kubectl.fail(
          "\(goQuoted("\(resource.apiVersion), Kind=\(resource.kind)")) not supported by debug")
      }
      if debugOptions.attaches, !made.container.isEmpty {
        try attach(to: made.pod, made.container, debugOptions, &kubectl)
      }
    }
    return 0
  }

  /// Waits until the container runs, and shows it; one that has ended by then is shown by its log.
  private func attach(
    to pod: Value, _ container: String, _ debugOptions: DebugOptions, _ kubectl: inout Session
  ) throws(Halt) {
    let target = Target(
      Catalog.pods, kubectl.resource(Catalog.pods), pod.text("metadata", "namespace"), pod.name)
    var attachment: Attachment = Attachment(
      pod: pod, container: container, stdin: debugOptions.hasInput, tty: debugOptions.hasTerminal,
      isQuiet: debugOptions.isQuiet)
    attachment.openPipe(&kubectl)
    let watch = try kubectl.watch(target)
    var current = pod
    while !LogSource(pod: current, container: container).hasBegun {
      guard let notice = try kubectl.system.nextEvent(watch), notice.type != .deleted else {
        throw kubectl.fail("watch closed before UntilWithoutRetry timeout")
      }
      current = notice.record.tree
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
      sources: [LogSource(pod: current, container: container)], choice: LogChoice(follows: false)
    ).run(&kubectl)
  }
}
