import Cluster
import Flags
import Manifest
import Tree

/// The `kubectl` program. It finds the verb, parses the flags, and runs the verb in a new
/// `KubectlSession`.
package struct Kubectl: Command {
  package let name = "kubectl"
  package let isInContainers = false

  package init() {}

  package func words(after path: [String]) -> [String] { Self.commands.words(after: path) }

  /// Returns the flags of the command that the arguments name, with their descriptions.
  package func flags(of line: [String]) -> [FlagSpec] {
    HelpPage.describedFlags(of: Self.find(line).command)
  }

  package func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let release: Release = system.kubectlRelease()
    if arguments.first == "kuberc", release.has(.kubercCommand) {
      system.report(NewerFeatures.commands["kuberc"])
      return 1
    }
    let found = Self.find(arguments)
    if let status = try Plugins.run(arguments, found, input: input, &system) { return status }
    if arguments.first == "krew" { system.report(KubectlLimitations.commands["krew"]) }
    if found.path.isEmpty, let word = found.firstArgument, word != "help" {
      throw Self.unknown(word)
    }
    let title: String = ([name] + found.path).joined(separator: " ")
    let specs: [FlagSpec] = NewerFlags.applied(
      to: found.command?.allFlags ?? FlagSpec.global, of: found.path, in: release)
    let flags: ParsedFlags
    do throws(FlagError) { flags = try FlagParser.parse(found.arguments, specs) } catch {
      throw .failure("error: \(error.message)\nSee '\(title) --help' for usage.")
    }
    if flags.bool("help") || found.arguments.first == "help" && found.path.isEmpty {
      let path = flags.bool("help") ? found.path : Array(flags.positional.dropFirst())
      Help.print(path, &system)
      return 0
    }
    guard let verb = found.command else {
      if let word = flags.positional.first {
        let words = flags.positional.joined(separator: " ")
        throw found.path.isEmpty
          ? Self.unknown(word)
          : .failure(
            "error: unknown command \"\(words)\"\nSee '\(title) -h' for help and examples")
      }
      Help.print(found.path, &system)
      // A command group without a subcommand is an error, but a bare `kubectl` is not.
      return found.path.isEmpty ? 0 : 1
    }
    if flags.isSet("record") {
      system.printError(
        "Flag --record has been deprecated, --record will be removed in the future")
    }
    try KubectlLimitations.check(flags, verb, &system)
    NewerFeatures.check(flags, release, &system)
    var session = try KubectlSession.open(&system, flags, input: input, verb: verb)
    session.sources = RequestSources(arguments, flags, verb, system)
    // Copy the system back even when the verb suspends, or its pending request would be lost.
    defer { system = session.system }
    let status = try verb.run(flags, &session)
    let count = session.warned.count
    if status == 0, count > 0, flags.bool("warnings-as-errors") {
      throw session.fail("\(count) warning\(count == 1 ? "" : "s") received")
    }
    return status
  }
}

extension Kubectl: ManifestReader {
  package func manifest(_ text: String) -> (value: Value?, problem: String) {
    do throws(ManifestError) {
      return (try Manifest(parsing: text).documents.first?.value, "")
    } catch { return (nil, error.message.replacing("error converting YAML to JSON: ", with: "")) }
  }
}
