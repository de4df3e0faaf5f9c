import Cluster
import Flags
import Tree

/// `kubectl edit`.
struct EditVerb: Verb {
  let path = ["edit"]
  let flags =
    FlagSpec.files + FlagSpec.output
    + [
      FlagSpec.validate, FlagSpec.fieldManager, FlagSpec.saveConfig, FlagSpec.subresource,
      FlagSpec("output-patch", nil, .bool), FlagSpec.windowsLineEndings,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var editing = try Editing(.object, flags, kubectl)
    let targets = try kubectl.fetchForEditing(flags)
    if targets.isEmpty { throw kubectl.fail("edit cancelled, no objects found") }
    return try editing.run(targets, &kubectl)
  }
}

/// `kubectl apply edit-last-applied`.
struct EditLastApplied: Verb {
  let path = ["apply", "edit-last-applied"]
  let flags =
    FlagSpec.files + FlagSpec.output + [
      FlagSpec.fieldManager, FlagSpec.validate, FlagSpec.windowsLineEndings,
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    var editing = try Editing(.lastApplied, flags, kubectl)
    let targets = try kubectl.fetchForEditing(flags).filter {
      $0.tree.flatMap { LastApplied.text(of: $0) } != nil
    }
    if targets.isEmpty {
      throw kubectl.fail(
        "no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl apply set-last-applied --create-annotation`"
      )
    }
    return try editing.run(targets, &kubectl)
  }
}

extension KubectlSession {
  /// Fetches the objects to edit. Fails if any cannot be fetched.
  fileprivate mutating func fetchForEditing(_ flags: ParsedFlags) throws(Halt) -> [Target] {
    var targets = try targets(flags.positional, flags, listsAll: true)
    var problems: [Problem] = []
    for index in targets.indices {
      var apiRequest = targets[index].request(.get)
      if flags.isKnown("subresource") { apiRequest.subresource = flags.string("subresource") }
      let response = try request(apiRequest)
      if let status = response.failure { problems.append(.status(status)) }
      targets[index].tree = response.tree
    }
    if let halt = Problem.halt(problems) { throw halt }
    return targets
  }

  /// Reports that editing needs a terminal, and returns the error to throw.
  mutating func noEditor() -> Halt {
    system.report(KubectlLimitations.commands["edit without a terminal"])
    return .exit(2, "error: no editor can be opened here")
  }
}
