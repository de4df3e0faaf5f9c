import Files
import Messages
import Resources
import Servers

/// What is known about one container, in a pod or in Docker. The runtime fills in what ran, and the owner how it went.
package struct ContainerAccount {
  package struct Ending {
    package enum Killer { case memory, check(Check) }
    /// A cause outside the container, which says nothing about its next run.
    package enum Interruption: Sendable { case reboot, outage }

    package let (exitCode, seconds): (Int32, Int64)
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
    /// The seconds from the start until the owner gives up; nil if it keeps trying.
    package var allowance: Int64?
    /// The cause, if the owner knows it.
    package var cause: Reason?

    package init(_ name: String, output: String, evidence: Evidence) {
      self.name = name
      self.output = output
      self.evidence = evidence
    }
  }

  package struct Request {
    let host: String
    /// True if the name resolves or the port is open by now.
    package let isRepaired: Bool
    let isLookup: Bool

    package init(host: String, isLookup: Bool, isRepaired: Bool) {
      self.host = host
      self.isLookup = isLookup
      self.isRepaired = isRepaired
    }
  }

  package let (place, title): (Place, Text)
  /// The commands that print the owner's record and the log of the run in question.
  let (inspect, logs): (String, String)
  package let lookup: ProgramLookup
  /// Its command line, and the command that its main process waits for.
  package var words: [String] = []
  package var current: [String] = []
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
  /// The seconds that the current run has lasted; nil if there is none.
  package var age: Int64?
  package var ending: Ending?
  package var restarts: Int = 0
  /// Its memory limit, if that is too low to start any process.
  package var tinyMemoryLimit: String?
  /// The policy as it is written, if it restarts the container after exit code 0.
  package var alwaysRestarts: String?
  package var check: Check?
  package var exposedPorts: [UInt16] = []
  package var surroundings = ContainerSurroundings()
  /// The latest request of its own programs, if that failed.
  package var request: Request?
  /// True if it has written to its log since a recent request failed.
  package var logsNetworkError: Bool = false
  /// The seconds until its owner starts it again; nil if nothing does.
  package var restartDelay: Int64?
  /// The title of a ConfigMap or Secret that has changed since its last run started.
  package var changedSource: String?
  /// A file that has changed since its server loaded it.
  package var changedFile: String?
  /// The values that no sentence may show.
  package var secrets: [String] = []

  package init(_ place: Place, title: Text, inspect: String, logs: String, lookup: ProgramLookup) {
    self.place = place
    self.title = title
    self.lookup = lookup
    self.inspect = inspect
    self.logs = logs
  }

  package var reasons: [Reason] {
    var found: [Reason] = ending.map { [reason(for: $0)] } ?? []
    // If nothing else explains a failure, the learner is not to blame for what is not simulated.
    if let end = found.first, end.isSymptom, end.severity == .fault, ending?.exitCode != 0,
      end.causes.first?.severity != .waiting
    {
      found[0] = end.because(limitations.filter { !$0.isAdvice }.map(reason(for:)))
    }
    if let check, let age, found.first?.severity != .fault || ending?.killer == nil {
      found.insert(reason(for: check, servers, isFatal: age >= check.allowance ?? .max), at: 0)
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

  /// A sentence that starts with the container's title.
  package func says(_ rest: Text) -> Text {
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

  package static func shown(_ words: [String]) -> String {
    let isLine: Bool = words.count == 1
    let quoted: [String] = words.map { $0.contains(" ") && !isLine ? "\"\($0)\"" : $0 }
    return "`" + quoted.joined(separator: " ").clipped(to: 60) + "`"
  }
}

/// What the runtime has seen of a container that is gone once it has ended.
package struct ContainerNotes: Sendable {
  /// The request, in bytes, of a program that allocates memory without end.
  package static let endlessMemory: Int64 = .max / 2

  /// Why its last run gave up.
  package var failure: FailedCall?
  /// The latest failure that its script has printed and gone on from without testing it.
  package var untestedFailure: FailedCall?
  /// The same for its probes, hooks and health check, by their field.
  package var checkFailures: [String: FailedCall] = [:]
  /// A variable that its database has ignored, because it was initialized already.
  package var ignoredVariable: String?
  /// The server that went into the background.
  package var daemon: String?
  /// The bytes that it asked for, and its limit, when the kernel killed it.
  package var memory: (used: Int64, limit: Int64)?
  /// Its servers when its owner killed it for a failed check.
  package var servers: [RunningServer] = []

  package init() {}
}

extension Reason {
  package func showing(_ evidence: [Evidence], as severity: Severity? = nil) -> Reason {
    var reason: Reason = self
    (reason.evidence, reason.severity) = (self.evidence + evidence, severity ?? self.severity)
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
