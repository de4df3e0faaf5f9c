import Cluster
import Flags
import Tree

/// `kubectl get`, which prints objects as a table or in the format that `-o` selects.
struct GetVerb: Verb {
  let path = ["get"]
  let flags =
    [
      FlagSpec.allNamespaces, FlagSpec.labelSelector, FlagSpec.fieldSelector, FlagSpec.chunkSize,
      FlagSpec("ignore-not-found", nil, .bool), FlagSpec("label-columns", "L", .stringList),
      FlagSpec.noHeaders, FlagSpec("output-watch-events", nil, .bool), FlagSpec.raw,
      FlagSpec("server-print", nil, .bool, default: "true"), FlagSpec("show-kind", nil, .bool),
      FlagSpec("show-labels", nil, .bool), FlagSpec("sort-by"), FlagSpec.subresource,
      FlagSpec("watch", "w", .bool), FlagSpec("watch-only", nil, .bool),
    ] + FlagSpec.files + FlagSpec.output

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.isSet("raw") {
      if !flags.positional.isEmpty {
        throw kubectl.fail("arguments may not be passed when --raw is specified")
      }
      if flags.bool("watch") || flags.bool("watch-only") || !flags.string("selector").isEmpty {
        throw kubectl.fail(
          "--raw may not be specified with other flags that filter the server request or alter the output"
        )
      }
      if !flags.string("output").isEmpty {
        throw usageError("--raw and --output are mutually exclusive")
      }
      try RawPath(flags.string("raw")).print(&kubectl)
      return 0
    }
    try check(flags, &kubectl)
    if flags.positional.isEmpty, flags.list("filename").isEmpty, !flags.isSet("kustomize") {
      throw missingType(kubectl)
    }
    var listing = try Listing(flags, &kubectl)
    if !flags.string("subresource").isEmpty, !listing.parts.allSatisfy(\.isNamed) {
      throw kubectl.fail("subresource cannot be used when bulk resources are specified")
    }
    let format = try kubectl.outputFormat(flags, takesTables: true)
    if flags.bool("watch") || flags.bool("watch-only") {
      try GetWatch(listing: listing, format: format, flags: flags).run(&kubectl)
      return 0
    }
    try listing.fetch(asTable: format.isStandard, &kubectl)
    if format.isStandard {
      try TablePrinting(flags, format, listing).print(listing, &kubectl)
    } else {
      try listing.requireReadableFile()
      try printObjects(listing, format, flags, &kubectl)
    }
    if let halt = listing.halt { throw halt }
    return 0
  }

  private func check(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) {
    if flags.bool("output-watch-events"), !flags.bool("watch"), !flags.bool("watch-only") {
      throw kubectl.fail(
        "--output-watch-events option can only be used with --watch or --watch-only")
    }
    if flags.bool("show-labels"), !["", "wide"].contains(flags.string("output")) {
      throw kubectl.fail(
        "--show-labels option cannot be used with \(flags.string("output")) printer")
    }
  }

  private func missingType(_ kubectl: KubectlSession) -> Halt {
    .failure(
      """
      You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.

      error: Required resource not specified.
      Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).
      See 'kubectl get -h' for help and examples
      """)
  }

  /// Prints `-o name` output. This avoids the cost of converting each record to a tree.
  private func printNames(_ listing: Listing, _ kubectl: inout KubectlSession) {
    for part in listing.parts {
      if let tree = part.tree { kubectl.print(part.resource.qualifiedKind + "/" + tree.name) }
      for record in part.records where part.tree == nil {
        kubectl.print(part.resource.qualifiedKind + "/" + record.name)
      }
    }
  }

  /// Prints a single named object by itself, and anything else as one List.
  private func printObjects(
    _ listing: Listing, _ format: OutputFormat, _ flags: ParsedFlags,
    _ kubectl: inout KubectlSession
  ) throws(Halt) {
    if format.isName, flags.string("sort-by").isEmpty {
      return printNames(listing, &kubectl)
    }
    var trees = listing.trees
    if !flags.string("sort-by").isEmpty, !listing.isSingle, !trees.isEmpty {
      trees = try Sorting(flags.string("sort-by")).sorted(trees)
    }
    if trees.isEmpty,
      flags.bool("ignore-not-found") || !listing.problems.isEmpty && listing.isSingle
    {
      return
    }
    if format.isName {
      for tree in trees { try kubectl.printObject(tree, format, flags) }
    } else if listing.isSingle, trees.count == 1 {
      try kubectl.printObject(trees[0], format, flags)
    } else {
      try kubectl.printObject(KubectlSession.list(of: trees), format, flags)
    }
  }
}
