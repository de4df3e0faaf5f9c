import Cluster
import Flags
import Tree

/// The shared implementation of `kubectl label` and `kubectl annotate`.
protocol MetadataVerb: Verb {
  /// `label` or `annotation`.
  var noun: String { get }

  /// Updates one object and returns its error, if any. `isAlone` is true if the command names only
  /// this object.
  func change(
    _ target: Target, _ arguments: PairArguments, isAlone: Bool, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) -> Problem?
}

extension MetadataVerb {
  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let arguments = try PairArguments(flags.positional, noun, kubectl)
    if flags.bool("list"), !flags.string("output").isEmpty {
      throw kubectl.fail("--list and --output may not be specified together")
    }
    if flags.bool("all"), !flags.string("selector").isEmpty {
      throw kubectl.fail("cannot set --all and --selector at the same time")
    }
    if flags.bool("all"), !flags.string("field-selector").isEmpty {
      throw kubectl.fail("cannot set --all and --field-selector at the same time")
    }
    if arguments.objects.isEmpty, !flags.hasFiles {
      throw kubectl.fail(
        "one or more resources must be specified as <resource> <name> or <resource>/<name>")
    }
    if arguments.isEmpty, !flags.bool("list") {
      throw kubectl.fail("at least one \(noun) update is required")
    }
    if flags.bool("local"), !flags.hasFiles {
      throw kubectl.fail(
        "can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set")
    }
    _ = try kubectl.dryRun(flags)
    var (targets, problems) = try kubectl.metadataTargets(arguments.objects, flags)
    let isAlone = kubectl.isSingle(targets, arguments.objects, flags)
    if !isAlone, flags.isSet("resource-version") {
      throw kubectl.fail("--resource-version may only be used with a single resource")
    }
    problems += try targets.map { target throws(Halt) in
      try change(target, arguments, isAlone: isAlone, flags, &kubectl)
    }.compactMap { $0 }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// Prints an object's labels or annotations for `--list`.
  func list(_ tree: Value, _ target: Target, _ isAlone: Bool, _ kubectl: inout KubectlSession) {
    if !isAlone {
      kubectl.print(
        "Listing \(noun)s for \(target.resource.kind).\(target.resource.group)/\(target.name):")
    }
    for (key, value) in tree["metadata"]?[noun + "s"]?.object ?? Fields() {
      kubectl.print("\(isAlone ? "" : " ")\(key)=\(value.string ?? "")")
    }
  }
}
