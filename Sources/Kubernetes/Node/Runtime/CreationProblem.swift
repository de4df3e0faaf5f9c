import Messages
import Resources
import Servers
import Simulation
import Store
import Tree

/// Why a pod's container cannot start, by the step that fails. The cases become
/// CreateContainerConfigError, CreateContainerError and StartError.
package enum CreationProblem: Sendable {
  case configuration(String), creation(String), start(String, FailedCall? = nil)

  static let outOfMemory: String = runcError(
    "container init was OOM-killed (memory limit too low?)")

  static func runcError(_ cause: String) -> String {
    "failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: \(cause): unknown"
  }

  /// Why a pod's sandbox cannot be created. `readFile` reads from the node.
  package static func sandboxError(
    of pod: Object<Pod>, _ store: Store, readFile: (String) -> String?
  )
    -> String?
  {
    let name = pod.kernelHostName
    if name.utf8.count > 64, !pod.spec.hostNetwork {
      return
        "failed to construct FQDN from pod hostname and cluster domain, FQDN \(name) is too long (64 characters is the max, \(name.utf8.count) characters requested)"
    }
    if let name = pod.spec.rest["runtimeClassName"]?.string,
      let handler = store.get(RuntimeClass.self, ObjectKey("", name))?.tree["handler"]?.string,
      handler != "runc",
      readFile(NodePaths.containerdConfig)?
        .contains(".runtimes.\(handler)]") != true
    {
      return
        "rpc error: code = Unknown desc = failed to get sandbox runtime: no runtime for \(quoted(handler)) is configured"
    }
    // The pod's cgroup has a limit only if every container has one.
    let containers = pod.spec.containers + pod.spec.initContainers
    guard containers.allSatisfy(\.lacksMemory),
      containers.reduce(0, { $0 + ($1.resources.limits["memory"]?.value ?? 0) }) <= 3 << 20
    else { return nil }
    return "rpc error: code = Unknown desc = " + outOfMemory
  }

  /// The problem with a container's AppArmor or seccomp profile. `readFile` reads from the node.
  package static func profileProblem(
    of view: ContainerView, _ notes: inout [Limitation?], readFile: (String) -> String?
  )
    -> CreationProblem?
  {
    for profile in SecurityProfile.all(of: view.spec, view.pod) {
      switch profile {
      case .appArmor(let name):
        notes.append(KubeletLimitations.runtime["appArmorProfile Localhost"])
        return .creation(
          "failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found \(name)"
        )
      case .seccomp(let file):
        guard readFile(file) != nil else {
          return .creation(
            "failed to create containerd container: cannot load seccomp profile \(quoted(file)): open \(file): no such file or directory"
          )
        }
        notes.append(KubeletLimitations.runtime["seccompProfile Localhost"])
      }
    }
    return nil
  }

  /// Why runc cannot start a container's process: it has too little memory, or its program is missing or not executable.
  package static func startProblem(
    of view: ContainerView, _ registry: ImageRegistry, _ notes: inout [Limitation?],
    lookup: ProgramLookup
  ) -> CreationProblem? {
    if view.spec.lacksMemory { return .start(outOfMemory) }
    let line = ContainerCommand(view.spec, view.image)
    let script: String? =
      line.followsScript ? view.spec.command.first ?? view.image?.entrypoint.first : nil
    var missing: String? = script.flatMap { lookup.search.isLost($0) ? $0 : nil }
    if missing == nil, let program = line.words.first, !lookup.has(program) {
      let isLost: Bool = lookup.search.isLost(program)
      // The entrypoint script reports a lost program itself, with exit code 127.
      let isReported: Bool =
        isLost || ContainerCommand.scriptFailure(of: program, in: view.image) != nil
      if script == nil || !isReported { missing = program }
      if !isLost {
        notes.append(MissingPrograms.limitation(executing: program, in: view.image, lookup.search))
      }
    }
    if let missing {
      return .start(
        runcError("error during container init: " + ExecProblem.absence(of: missing)),
        .exec(missing, .missing))
    }
    guard let (program, _, problem) = view.execProblem(registry, lookup: { lookup }),
      problem == .notExecutable
    else { return nil }
    return .start(
      runcError("error during container init: " + ExecProblem.denial(of: program)),
      .exec(program, .denied))
  }
}
