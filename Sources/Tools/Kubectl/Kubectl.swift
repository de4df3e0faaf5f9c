import Cluster
import Flags
import Manifest
import Resources
import Tree

/// kubectl: words in, requests to the API server, text out.
package struct Kubectl: Command {
  package let name = "kubectl"
  package let isInContainers = false

  static let verbs = readingVerbs + writingVerbs

  package init() {}

  package func words(after path: [String]) -> [String] {
    Self.verbs.map(\.path).words(after: path)
  }

  /// The flags that the command of a line takes, with their descriptions.
  package func flags(of line: [String]) -> [FlagSpec] {
    HelpPage.describedFlags(of: (try? CommandTree.find(line))?.verb)
  }

  package func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    if arguments.first == "krew" { system.report(KubectlLimitations.commands["krew"]) }
    let release: Release = system.kubectlRelease()
    if arguments.first == "kuberc", release.has(.kubercCommand) {
      system.report(NewerFeatures.commands["kuberc"])
      return 1
    }
    let found = try CommandTree.find(arguments)
    let specs: [FlagSpec] = NewerFlags.applied(
      to: found.verb?.allFlags ?? FlagSpec.global, of: found.path, in: release)
    let flags: ParsedFlags
    do throws(FlagError) { flags = try FlagParser.parse(found.words, specs) } catch {
      throw .failure("error: \(error.message)\nSee '\(found.title) --help' for usage.")
    }
    if flags.bool("help") || found.words.first == "help" && found.path.isEmpty {
      let path = flags.bool("help") ? found.path : Array(flags.positional.dropFirst())
      Help.print(path, &system)
      return 0
    }
    guard let verb = found.verb else {
      if let word = flags.positional.first {
        let words = flags.positional.joined(separator: " ")
        throw found.path.isEmpty
          ? CommandTree.unknown(word)
          : .failure(
            "error: unknown command \"\(words)\"\nSee '\(found.title) -h' for help and examples")
      }
      Help.print(found.path, &system)
      // A group alone is half a command; kubectl alone asks for help.
      return found.path.isEmpty ? 0 : 1
    }
    if flags.isSet("record") {
      system.printError(
        "Flag --record has been deprecated, --record will be removed in the future")
    }
    try KubectlLimitations.check(flags, verb, &system)
    NewerFeatures.check(flags, release, &system)
    var session = try KubectlSession.open(&system, flags, input: input, verb: verb)
    // A program that suspends for a response must keep its requests.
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
