import Cluster
import Flags
import Resources
import Simulation
import Tree

/// The flags of `kubectl debug`, and the code that creates its containers and pods.
struct DebugOptions {
  private let flags: ParsedFlags
  /// The pods or nodes that are to be debugged.
  let names: [String]
  private let command: [String]

  init(_ flags: ParsedFlags) {
    self.flags = flags
    names = flags.beforeDash
    command = flags.afterDash ?? []
  }

  var target: String { flags.string("target") }
  var isQuiet: Bool { flags.bool("quiet") }
  var hasInput: Bool { flags.bool("stdin") }
  var hasTerminal: Bool { flags.bool("tty") }
  var attaches: Bool { flags.isSet("attach") ? flags.bool("attach") : hasInput }
  private var image: String { flags.string("image") }
  private var isCopy: Bool { !flags.string("copy-to").isEmpty }
  private var images: [(name: String, image: String)] {
    flags.list("set-image").compactMap { pair in
      let sides = pair.split(separator: "=", maxSplits: 1).map(String.init)
      return sides.count == 2 ? (sides[0], sides[1]) : nil
    }
  }

  /// The first error in the flags, or nil if they are valid.
  var problem: String? {
    let container = flags.string("container")
    if attaches, flags.isSet("attach"), image.isEmpty, container.isEmpty {
      return
        "you must specify --container or create a new container using --image in order to attach."
    }
    if isCopy {
      if image.isEmpty, images.isEmpty, command.isEmpty {
        return "you must specify --image, --set-image or command arguments."
      }
      if !command.isEmpty, container.isEmpty, image.isEmpty {
        return "you must specify an existing container or a new image when specifying args."
      }
    } else {
      for name in ["replace", "same-node"] where flags.bool(name) {
        return "--\(name) may only be used with --copy-to."
      }
      if !images.isEmpty { return "--set-image may only be used with --copy-to." }
      if image.isEmpty { return "you must specify --image when not using --copy-to." }
    }
    if names.isEmpty, flags.list("filename").isEmpty {
      return "NAME or filename is required for debug"
    }
    if !target.isEmpty, isCopy {
      return "--target is incompatible with --copy-to. Use --share-processes instead."
    }
    if hasTerminal, !hasInput {
      return "-i/--stdin is required for containers with -t/--tty=true"
    }
    let profile = flags.string("profile")
    let profiles = ["legacy", "general", "baseline", "netadmin", "restricted", "sysadmin"]
    return profiles.contains(profile) ? nil : "unknown profile: \(profile)"
  }

  // MARK: Pods

  /// Adds an ephemeral container to the pod, or creates a copy for `--copy-to`. Returns the pod and
  /// the name of the container to attach to, which is empty if there is none.
  func debug(
    pod: Value, _ kubectl: inout KubectlSession
  ) throws(Halt) -> (pod: Value, container: String) {
    if isCopy { return try copy(pod, &kubectl) }
    let name = name(in: pod, &kubectl)
    var container = container(named: name)
    if !target.isEmpty { container["targetContainerName"] = .string(target) }
    apply(profileTo: &container, onNode: false)
    var apiRequest = Request(
      .patch, Catalog.pods, namespace: pod.text("metadata", "namespace"), name: pod.name)
    apiRequest.subresource = "ephemeralcontainers"
    apiRequest.patchType = .strategic
    // Without an order, the merge would put the new container first.
    let order: [Value] = (pod.items("spec", "ephemeralContainers") + [container]).map {
      ["name": $0["name"] ?? .null]
    }
    apiRequest.body = .tree([
      "spec": [
        "$setElementOrder/ephemeralContainers": .array(order), "ephemeralContainers": [container],
      ]
    ])
    return (try kubectl.requireSuccess(apiRequest).tree ?? pod, name)
  }

  private func copy(
    _ pod: Value, _ kubectl: inout KubectlSession
  ) throws(Halt) -> (pod: Value, container: String) {
    let namespace = pod.text("metadata", "namespace")
    var spec = pod.at("spec") ?? .emptyObject
    spec["ephemeralContainers"] = nil
    if flags.isSet("share-processes") {
      spec["shareProcessNamespace"] = .bool(flags.bool("share-processes"))
    } else if appliesProfile, flags.string("profile") != "legacy",
      !spec.has("shareProcessNamespace")
    {
      spec["shareProcessNamespace"] = true
    }
    if !flags.bool("same-node") { spec["nodeName"] = nil }
    if !flags.bool("keep-init-containers") { spec["initContainers"] = nil }
    for list in ["initContainers", "containers"] where spec.has(list) {
      spec[list] = .array(spec.items(list).map(changed))
    }
    var containers = spec.items("containers")
    var name = flags.string("container")
    var index = containers.firstIndex { $0.text("name") == name }
    if index == nil {
      if image.isEmpty {
        guard !images.isEmpty else {
          throw kubectl.fail("you must specify image when creating new container")
        }
      } else {
        if name.isEmpty { name = self.name(in: pod, &kubectl) }
        containers.append(["name": .string(name), "terminationMessagePolicy": "File"])
        index = containers.count - 1
      }
    }
    if let index {
      if !command.isEmpty {
        containers[index][flags.bool("arguments-only") ? "args" : "command"] = .strings(command)
        if !flags.bool("arguments-only") { containers[index]["args"] = nil }
      }
      if !image.isEmpty { containers[index]["image"] = .string(image) }
      containers[index]["stdin"] = hasInput ? true : nil
      containers[index]["tty"] = hasTerminal ? true : nil
      applyEnvironmentAndPullPolicy(to: &containers[index])
      apply(profileTo: &containers[index], onNode: false)
    }
    spec["containers"] = .array(containers)
    var metadata: Value = [
      "name": .string(flags.string("copy-to")), "namespace": .string(namespace),
    ]
    // It is the profile that strips labels and annotations, so without one they are kept.
    for field in ["labels", "annotations"] where !appliesProfile || flags.bool("keep-" + field) {
      metadata[field] = pod.at("metadata", field)
    }
    let created = try create(["spec": spec, "metadata": metadata], in: namespace, &kubectl)
    if flags.bool("replace") {
      _ = try kubectl.requireSuccess(
        Request(.delete, Catalog.pods, namespace: namespace, name: pod.name))
    }
    return (created, index == nil ? "" : name)
  }

  /// A copy that only changes images has no debug container, and kubectl then skips the profile.
  private var appliesProfile: Bool { !image.isEmpty || flags.isSet("container") }

  /// Adapts a container for the copy. It applies `--set-image`, and removes the probes, which could
  /// kill the container during debugging.
  private func changed(_ container: Value) -> Value {
    var container = container
    let imageOverride =
      images.first { $0.name == container.text("name") } ?? images.first { $0.name == "*" }
    if let imageOverride { container["image"] = .string(imageOverride.image) }
    for probe in ["liveness", "readiness", "startup"]
    where appliesProfile && !flags.bool("keep-" + probe) {
      container[probe + "Probe"] = nil
    }
    return container
  }

  // MARK: Nodes

  func debug(
    node: String, _ kubectl: inout KubectlSession
  ) throws(Halt) -> (pod: Value, container: String) {
    let requestedName = flags.string("container")
    let name = requestedName.isEmpty ? "debugger" : requestedName
    let pod = "node-debugger-\(node)-\(suffix(&kubectl))"
    if !isQuiet {
      kubectl.print("Creating debugging pod \(pod) with container \(name) on node \(node).")
    }
    var container = container(named: name)
    container["volumeMounts"] = [["name": "host-root", "mountPath": "/host"]]
    apply(profileTo: &container, onNode: true)
    let spec: Value = [
      "containers": [container], "nodeName": .string(node), "restartPolicy": "Never",
      "tolerations": [["operator": "Exists"]],
      "volumes": [["name": "host-root", "hostPath": ["path": "/"]]],
      "hostNetwork": true, "hostPID": true, "hostIPC": true,
    ]
    let tree: Value = ["metadata": ["name": .string(pod)], "spec": spec]
    return (try create(tree, in: kubectl.namespace, &kubectl), name)
  }

  // MARK: Parts

  private func create(
    _ tree: Value, in namespace: String, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Value {
    var tree = tree
    tree["apiVersion"] = "v1"
    tree["kind"] = "Pod"
    var apiRequest = Request(.create, Catalog.pods, namespace: namespace)
    apiRequest.body = .tree(tree)
    return try kubectl.requireSuccess(apiRequest).tree ?? tree
  }

  private func container(named name: String) -> Value {
    var container: Value = [
      "name": .string(name), "image": .string(image), "terminationMessagePolicy": "File",
    ]
    if !command.isEmpty {
      container[flags.bool("arguments-only") ? "args" : "command"] = .strings(command)
    }
    if hasInput { container["stdin"] = true }
    if hasTerminal { container["tty"] = true }
    applyEnvironmentAndPullPolicy(to: &container)
    return container
  }

  /// Applies `--image-pull-policy` and `--env`, which replaces all of the container's variables.
  private func applyEnvironmentAndPullPolicy(to container: inout Value) {
    let policy = flags.string("image-pull-policy")
    if !policy.isEmpty { container["imagePullPolicy"] = .string(policy) }
    let variables = flags.list("env").compactMap { pair -> Value? in
      let sides = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
      guard sides.count == 2 else { return nil }
      return ["name": .string(String(sides[0])), "value": .string(String(sides[1]))]
    }
    if !variables.isEmpty { container["env"] = .array(variables) }
  }

  /// Sets the container's security context for `--profile` (`pkg/cmd/debug/profiles.go`). A copied
  /// container may already have one: `baseline` and `restricted` discard it, and the rest add to it.
  private func apply(profileTo container: inout Value, onNode: Bool) {
    func addCapabilities(_ names: [Value]) {
      let existing: [Value] = container.items("securityContext", "capabilities", "add")
      container.set("securityContext", "capabilities", "add", to: .array(existing + names))
    }
    switch flags.string("profile") {
    case "general" where !onNode: addCapabilities(["SYS_PTRACE"])
    case "netadmin": addCapabilities(["NET_ADMIN", "NET_RAW"])
    case "baseline": container["securityContext"] = nil
    case "restricted":
      container["securityContext"] = [
        "allowPrivilegeEscalation": false, "capabilities": ["drop": ["ALL"]],
        "runAsNonRoot": true, "seccompProfile": ["type": "RuntimeDefault"],
      ]
    case "sysadmin": container.set("securityContext", "privileged", to: .bool(true))
    default: break
    }
  }

  private func name(in pod: Value, _ kubectl: inout KubectlSession) -> String {
    let requestedName = flags.string("container")
    if !requestedName.isEmpty { return requestedName }
    let name = "debugger-" + suffix(&kubectl)
    if !isQuiet { kubectl.print("Defaulting debug container name to \(name).") }
    return name
  }

  private func suffix(_ kubectl: inout KubectlSession) -> String {
    var random = Random(seed: UInt64(kubectl.system.now().microseconds))
    return random.suffix(length: 5)
  }
}
