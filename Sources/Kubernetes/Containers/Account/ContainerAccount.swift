import Files
import Messages
import Resources
import Servers

/// The facts about one pod or Docker container, and the rules that turn them into `Reason`s for
/// `why`. It is an account in the sense of a report, and has nothing to do with user accounts.
///
/// The runtime fills in what ran. The container's owner, a kubelet or dockerd, fills in its status.
/// `reasons` is the entry point. The extensions explain an exit (`Endings`), a failed probe
/// (`Checks`), a failed system call (`Calls`, `Access`, `Files`, `Variables`) and misplaced data
/// (`Data`, `Unread`). `Evidence` builds the commands that show each problem.
package struct ContainerAccount {
  /// How the container's last run ended.
  package struct Ending {
    package enum Killer { case memory, check(Check) }
    /// An external cause, which does not predict the next run.
    package enum Interruption: Sendable { case reboot, outage }

    package let exitCode: Int32
    /// The duration of the run.
    package let seconds: Int64
    package var killer: Killer?
    package var interruption: Interruption?
    /// The runtime's message if the process could not be started.
    package var startError: String = ""

    package init(exitCode: Int32, seconds: Int64) {
      self.exitCode = exitCode
      self.seconds = seconds
    }
  }

  /// A probe, hook or health check that failed.
  package struct Check {
    let (name, output, evidence): (String, String, Evidence)
    package var command: [String] = []
    package var port: UInt16?
    /// The field that holds its port, such as `readinessProbe.httpGet`.
    package var handler: String = ""
    /// The probe's `host`, for a pod on its node's network.
    package var host: String = ""
    /// The seconds from the container's start until the owner gives up. Nil if it keeps trying.
    package var secondsUntilFailure: Int64?
    /// The cause, if the owner knows it.
    package var cause: Reason?

    package init(_ name: String, output: String, evidence: Evidence) {
      self.name = name
      self.output = output
      self.evidence = evidence
    }
  }

  /// A failed network request.
  package struct Request {
    let host: String
    /// True if the name now resolves or the port is now open.
    package let isRepaired: Bool
    let isLookup: Bool

    package init(host: String, isLookup: Bool, isRepaired: Bool) {
      self.host = host
      self.isLookup = isLookup
      self.isRepaired = isRepaired
    }
  }

  package let (place, title): (Place, Text)
  /// The commands that print the container's status and the log of the run being explained.
  let (inspect, logs): (String, String)
  package let lookup: ProgramLookup
  /// The container's command line.
  package var words: [String] = []
  /// The command that the main process is currently running.
  package var currentCommand: [String] = []
  package var user = FileUser.root
  package var hasInput: Bool = false
  package var isComposeService: Bool = false
  package var isBuildStep: Bool = false
  package var variables = StringMap()
  package var log: [String] = []
  package var notes = ContainerNotes()
  package var servers: [RunningServer] = []
  /// The ports of the other containers in its network namespace.
  package var peers: [(name: String, port: UInt16)] = []
  package var limitations: [Limitation] = []
  /// The seconds since the current run started. Nil if the container is not running.
  package var age: Int64?
  package var ending: Ending?
  package var restarts: Int = 0
  /// Its memory limit, if that is too low to start any process.
  package var tinyMemoryLimit: String?
  /// The restart policy as the learner wrote it, if it restarts the container after exit code 0.
  package var alwaysRestartPolicy: String?
  package var check: Check?
  package var exposedPorts: [UInt16] = []
  package var surroundings = ContainerSurroundings()
  /// The latest request from the container's programs, if it failed.
  package var request: Request?
  /// True if the container has logged anything since a recent request failed.
  package var logsNetworkError: Bool = false
  /// The seconds until the owner restarts the container. Nil if it will not restart.
  package var restartDelay: Int64?
  /// The title of a ConfigMap or Secret that has changed since its last run started.
  package var changedSource: String?
  /// A file that has changed since its server loaded it.
  package var changedFile: String?
  /// Secret values, which `masked` hides in every sentence.
  package var secrets: [String] = []

  package init(_ place: Place, title: Text, inspect: String, logs: String, lookup: ProgramLookup) {
    self.place = place
    self.title = title
    self.lookup = lookup
    self.inspect = inspect
    self.logs = logs
  }

  /// The problems and remarks about the container, most important first.
  package var reasons: [Reason] {
    var found: [Reason] = ending.map { [reason(for: $0)] } ?? []
    // If nothing else explains a failure, attribute it to a limitation rather than to the learner.
    if let end = found.first, end.isSymptom, end.severity == .fault, ending?.exitCode != 0,
      end.causes.first?.severity != .waiting
    {
      found[0] = end.because(limitations.filter { !$0.isAdvice }.map(reason(for:)))
    }
    if let check, let age, found.first?.severity != .fault || ending?.killer == nil {
      found.insert(
        reason(for: check, servers, isFatal: age >= check.secondsUntilFailure ?? .max), at: 0)
    }
    if age != nil || ending?.exitCode == 0, let untestedFailure {
      found.insert(
        untestedFailure, at: isPod || untestedFailure.severity == .fault ? 0 : found.count)
    }
    if age != nil {
      found += [loopback(on: exposedPorts, servers), ignoredVariable, unloadedFile, unusedVolume]
        .compactMap { $0 }
    }
    return found + limitations.map { reason(for: $0).with(.remark) }
  }

  var isPod: Bool { if case .container(_, "", _) = place { false } else { true } }
  package var subject: Reason.Subject { .container(place) }
  package var line: String { Self.shown(words) }

  /// Prefixes a predicate with the container's title to form a sentence.
  package func titled(_ rest: Text) -> Text {
    Text(title.english + " " + rest.english, title.chinese + " " + rest.chinese)
  }

  package func masked(_ text: String) -> String {
    secrets.reduce(text) { $0.replacing($1, with: "•••") }
  }

  func reason(for limitation: Limitation) -> Reason {
    Reason(
      subject, limitation.mistake == nil ? .limitation : .invalid(.image(surroundings.image)),
      limitation.explanation)
  }

  /// Formats a command line for a sentence: in backticks, and at most 60 characters long.
  package static func shown(_ words: [String]) -> String {
    let isLine: Bool = words.count == 1
    let quoted: [String] = words.map { $0.contains(" ") && !isLine ? "\"\($0)\"" : $0 }
    return "`" + quoted.joined(separator: " ").clipped(to: 60) + "`"
  }
}

/// Observations about a container that would otherwise be lost when it exits, kept for `why`.
package struct ContainerNotes: Sendable {
  /// The request, in bytes, of a program that allocates memory without end.
  package static let endlessMemory: Int64 = .max / 2

  /// The failed call that ended the last run.
  package var failure: FailedCall?
  /// The latest failure that the container's script printed and then ignored.
  package var untestedFailure: FailedCall?
  /// The failed calls of probes, hooks and the health check, by spec field.
  package var checkFailures: [String: FailedCall] = [:]
  /// A variable that the database ignored because its data directory was already initialized.
  package var ignoredVariable: String?
  /// The name of a server that daemonized.
  package var daemon: String?
  /// The requested memory and the limit, in bytes, when the container was OOM-killed.
  package var memory: (used: Int64, limit: Int64)?
  /// The servers that were running when the owner killed the container for a failed check.
  package var servers: [RunningServer] = []

  package init() {}
}

extension Reason {
  /// Returns the reason with more evidence and, optionally, another severity.
  package func showing(_ evidence: [Evidence], as severity: Severity? = nil) -> Reason {
    var reason: Reason = self
    reason.evidence = self.evidence + evidence
    reason.severity = severity ?? self.severity
    return reason
  }
}

extension Limitation {
  /// The limitation as `why` states it.
  package var explanation: Text {
    mistake
      ?? Text(
        "The simulation has a limit here. Not simulated: \(subject.english). \(real.english) \(instead.english)",
        "这里受到了模拟的限制，未模拟：\(subject.chinese)。\(real.chinese)\(instead.chinese)")
  }
}
