import Resources

/// How a container starts, derived from its spec and image. It is cached, because it is the same
/// for all pods of a template.
final class ContainerLaunch: Sendable {
  private let podSpec: Shared<PodSpec>
  private let name: String
  /// The image, if it was built in this world.
  let build: Shared<Image>?
  /// The command line.
  let line: [String]
  let isServer: Bool
  /// False if the image lacks the program. If `needsCreation` is true, the node checks this
  /// instead.
  let isPossible: Bool
  /// What runs instead of `line` when the image's entrypoint script cannot find the program.
  let scriptFailure: [String]?
  /// True if the server can share its image's state and has no memory limit to check.
  let isCommon: Bool
  /// True when its mounts, program, security profiles or memory limit have to be checked on the node.
  let needsCreation: Bool

  init(_ spec: Container, of pod: Object<Pod>, _ registry: ImageRegistry) {
    podSpec = pod.body.sharedSpec
    self.name = spec.name
    let image = registry.image(of: spec)
    build = image.flatMap { $0.isPushed ? Shared(wrappedValue: $0) : nil }
    let command = ContainerCommand(spec, image)
    let line: [String] = command.words
    let program = line.first ?? ""
    let isServer: Bool =
      image?.serves(program) == true && !(spec.hasInput && InterpreterPrompt.text(of: line) != nil)
    self.line = line
    self.isServer = isServer
    isCommon =
      isServer && build == nil && ContainerView.isCommon(spec, pod) && AddonCommand(line) == nil
      && spec.resources.limits["memory"] == nil && pod.podResources?.limits["memory"] == nil
    needsCreation =
      spec.hasOwnMounts || spec.env.contains { $0.name == "PATH" }
      || program.contains("/") && !registry.canStart(program, image)
      || registry.hasCustomImages || spec.lacksMemory || !SecurityProfile.all(of: spec, pod).isEmpty
    isPossible = !line.isEmpty && (needsCreation || registry.canStart(program, image))
    scriptFailure =
      command.followsScript && (!isPossible || program.hasPrefix("-"))
      ? ContainerCommand.scriptFailure(of: program, in: image) : nil
  }

  /// True if this cached launch also applies to the given container.
  func fits(_ container: String, of pod: Object<Pod>) -> Bool {
    name == container && podSpec.isIdentical(to: pod.body.sharedSpec)
  }
}

extension Container {
  /// True if a read from its standard input blocks.
  var hasInput: Bool { rest["stdin"]?.bool == true || rest["tty"]?.bool == true }

  /// True when it mounts more than its ServiceAccount's token.
  package var hasOwnMounts: Bool {
    volumeMounts.contains { !$0.mountPath.hasPrefix("/var/run/secrets/kubernetes.io") }
  }
}
