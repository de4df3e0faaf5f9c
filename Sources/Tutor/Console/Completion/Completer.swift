import Cluster
import Flags
import Resources
import Scoring
import Shell
import Snapshots
import Timeline

/// Finds the Tab completions for the word before the cursor.
///
/// It reads only the simulated world. It never reads a deferred disk file, because that would add
/// the file's contents to the transcript.
struct Completer {
  let console: Console
  var line: PartialLine
  /// Where the command runs; nil in a container that is not known.
  private(set) var place: Place?
  /// True for `--flag=VALUE`, whose flag has become the last word.
  private(set) var hasAttachedValue: Bool = false
  /// How deeply commands are nested, as by `kubectl exec POD -- COMMAND`.
  private var depth: Int = 0

  init(_ console: Console, _ line: PartialLine) {
    self.console = console
    self.line = line
    let isInContainer: Bool? = console.world.reader.map {
      console.world.isContainerShell($0) || console.world.hasAttachedToShell($0)
    }
    place = isInContainer == true ? nil : console.promptPlace
  }

  var world: World { _read { yield console.world } }
  var current: String { line.current }
  var session: ShellSession? { place.map { world.shellSession(at: $0) } }

  /// The machine that the command runs on; nil in a container.
  var machine: String? {
    switch place {
    case .workstation?: Place.workstationName
    case .host(let name)?: name
    default: nil
    }
  }

  /// The candidates for the current word. For `--flag=VALUE`, narrows `line.current` to the value.
  /// - Parameter arguments: the kind of arguments, if the line's first word is a tutor command.
  mutating func suggestions(_ arguments: TutorCommand.Arguments? = nil) -> [Suggestion] {
    if line.isRedirected { return files() }
    // `diff` and `save` take files. A tutor command that wraps another command, such as `on NODE`,
    // continues below with that command.
    var tutorValues: [Suggestion] = []
    if let arguments, !["diff", "save"].contains(line.words.first) {
      let isWrapper: Bool = line.innermost.words != line.words
      if !isWrapper || line.words.count == 1 { tutorValues = values(arguments) }
      guard isWrapper else { return tutorValues }
    }
    expandAlias()
    line = line.innermost
    if let host = line.host {
      place = world.machineNames.contains(host) ? Place(machine: host) : nil
      line.host = nil
    }
    if line.isRedirected { return files() }
    if line.quote != "'", current.through(last: "$/").hasSuffix("$") {
      return (session?.variables.keys ?? []).suggested(after: current.through(last: "$"))
    }
    guard let program = line.words.first?.programName else {
      return tutorValues + (current.contains("/") ? files() : programs)
    }
    var words: [String] = Array(line.words.dropFirst())
    if current.hasPrefix("-"), !words.contains("--"), let sign = current.firstIndex(of: "=") {
      // `-lapp=web` has no `=` after the flag's name.
      let isAttached: Bool = !current.hasPrefix("--") && current[..<sign].count > 2
      let flag = String(isAttached ? current.prefix(2) : current[..<sign])
      words.append(flag)
      line.current = String(current.dropFirst(flag.count + (isAttached ? 0 : 1)))
      hasAttachedValue = true
    }
    switch program {
    case "k", "kubectl": return kubectl(words)
    case "helm": return helm(words)
    case "docker-compose": return client("docker", ["compose"] + words)
    case "crictl", "docker", "etcdctl", "etcdutl", "gcloud", "kubeadm", "minikube":
      return client(program, words)
    case "on", "ssh": return values(.machines)
    case "type", "which": return programs
    default: return tool(program, words)
    }
  }

  /// Completes the command that `exec` or `run` starts in a container.
  mutating func command(_ words: ArraySlice<String>, in container: Place?) -> [Suggestion] {
    guard depth < 4 else { return [] }
    depth += 1
    line.words = Array(words)
    place = container
    return suggestions()
  }

  /// The output of a read-only command, which runs on a copy without the learner's aliases and functions.
  func output(of command: String) -> [Substring] {
    var context: ProcessContext = console.context
    if let machine { context.place = Place(machine: machine) }
    context.isTerminal = false
    var copy: World = world
    var shell: ShellSession = copy.shellSession(at: context.place)
    shell.aliases = StringMap()
    shell.functions = StringMap()
    shell.traps = [:]
    copy.setShellSession(shell, at: context.place)
    var look = ReadOnlyTrial(command, context, in: copy)
    _ = look.run()
    return look.pieces.filter { !$0.isError }.map(\.text).joined().split(separator: "\n")
  }

  func suggestions(for flags: [FlagSpec]) -> [Suggestion] {
    flags.map { ("--" + $0.name, $0.help[console.language]) }.filter { !$0.1.isEmpty }
  }

  private var programs: [Suggestion] {
    let names: [String] = Console.shell.names.filter { $0.first?.isLetter == true }
    guard machine != nil, let session else {
      let builtins: [String] = ["cd", "exit", "export"]
      return (names.filter(Console.shell.hasContainerProgram) + builtins).suggested()
    }
    let shortcut: [Suggestion] = [("k", "kubectl")]
    let aliases: [Suggestion] = session.aliases.keys.map { ($0, session.aliases[$0] ?? "") }
    return aliases + (names + session.functions.keys).suggested() + shortcut
  }

  private mutating func expandAlias() {
    var seen: Set<String> = []
    while seen.count < 8, let first = line.words.first, seen.insert(first).inserted,
      let text = session?.aliases[first], let alias = PartialLine(text + " ")
    {
      line.words = alias.words + line.words.dropFirst()
    }
  }

  func values(_ arguments: TutorCommand.Arguments) -> [Suggestion] {
    switch arguments {
    case .machines:
      world.machineNames.filter { $0 != Place.workstationName }
        .suggested(after: current.through(last: "@"))
    case .objects: objects(in: "default")
    case .programs:
      (["etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"]
        + world.machineNames.prefix(20).flatMap { host in
          world.namedPrograms(on: host).map { $0.names[0] + "@" + host }
        }).suggested()
    case .branches: console.timeline.branches.map(\.name).suggested()
    case .marks: console.timeline.marks.map(\.name).suggested()
    default: []
    }
  }
}

extension [String] {
  /// The last value of a flag, in the form `-n x`, `-nx` or `--namespace=x`.
  func value(of names: String...) -> String? {
    for (index, word) in enumerated().reversed() {
      for name in names where word.hasPrefix(name) {
        let rest: Substring = word.dropFirst(name.count)
        if rest.isEmpty, index + 1 < count { return self[index + 1] }
        if rest.first == "=" { return String(rest.dropFirst()) }
        if name.count == 2, !rest.isEmpty { return String(rest) }
      }
    }
    return nil
  }

  /// Separates operands from flags. In `-dp`, the last letter may take the next word.
  func parsed(with flags: [FlagSpec]) -> PartialCommandLine {
    let switches: [Character] = flags.filter { $0.kind == .bool }.compactMap(\.short)
    let words: [String] = map { word in
      word.count > 2 && word.first == "-"
        && word.dropFirst().dropLast().allSatisfy { switches.contains($0) }
        ? "-\(word.suffix(1))" : word
    }
    return PartialCommandLine(words, flags)
  }
}
