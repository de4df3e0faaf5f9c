import Cluster
import Flags
import Tree

/// `kubectl set image`.
struct SetImage: Verb {
  let path = ["set", "image"]
  let flags = FlagSpec.setting

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = try PairArguments(flags.positional, "image", kubectl)
    if arguments.objects.isEmpty, !flags.hasFiles {
      throw kubectl.fail(TargetQuery.missing)
    }
    var (targets, problems) = try kubectl.setTargets(arguments.objects, flags)
    if arguments.assigned.isEmpty, let halt = Problem.halt(problems) { throw halt }
    if arguments.assigned.isEmpty { throw kubectl.fail("at least one image update is required") }
    if arguments.assigned.count > 1, arguments.assigned.contains(where: { $0.key == "*" }) {
      throw kubectl.fail(
        "all containers are already specified by *, but saw more than one container_name=container_image pairs"
      )
    }
    problems += try kubectl.alter(
      targets, flags, operation: "image updated",
      refusal: "failed to patch image update to pod template: "
    ) { tree, target in
      guard let spec = PodSpecLocation.spec(target.resource) else {
        return PodSpecLocation.refusal(target, flags)
      }
      var desired = tree
      var missing: [Problem] = []
      for (name, image) in arguments.assigned {
        let count = desired.changeContainers(spec, where: { name == "*" || $0 == name }) {
          $0["image"] = .string(image)
        }
        if count == 0 {
          missing.append(.message("error: unable to find container named \(goQuoted(name))"))
        }
      }
      return .changed(desired, missing)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }
}
