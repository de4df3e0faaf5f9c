import Messages
import Simulation
import Wire

/// A tool's interface to its machine during one run: its arguments, system calls and output.
package struct HostSystem: Sendable {
  package internal(set) var arguments: [String]
  package let input: String
  /// The namespace that calls apply to. Only `ip`, which opens no sockets, changes it.
  var namespace: NamespaceID
  let process: ProcessID
  var tape: Tape<HostCall, HostAnswer>
  var output = HostOutput()
  var fabric: Fabric
  /// Why the last name could not be resolved.
  var nameProblem: LookupError = .noName
  /// The last host that the user specified as an IP address instead of a name.
  var literalTarget: IPv4Address?
  /// The progress of the latest request, which every run rebuilds.
  var stages = RequestStages()
  /// See `RequestStages.lineages`. They are kept between runs, because a replayed call sends no
  /// packet.
  var lineages: (previous: UInt64, last: UInt64) = (0, 0)
  /// True once the program waits: code that runs while the stack unwinds must not make further
  /// calls.
  private var isStopped = false
  /// The number of calls in this run, including replayed calls.
  private(set) var calls = 0
  /// The number of calls in all earlier runs.
  private let effort: Int
  /// Limits on the calls of one run and of all runs. A run is a single event, so it must be short.
  private static let callLimit = Limit(100_000, "system calls", "次系统调用")
  private static let effortLimit = Limit(
    4_000_000, "system calls, counting those repeated after a wait", "次系统调用（含每次等待后的重放）")

  init(
    arguments: [String], input: String, namespace: NamespaceID, process: ProcessID,
    tape: Tape<HostCall, HostAnswer>, fabric: Fabric, effort: Int
  ) {
    self.effort = effort
    self.arguments = arguments
    self.input = input
    self.namespace = namespace
    self.process = process
    self.tape = tape
    self.fabric = fabric
  }

  /// Makes a system call, or replays its result from the tape. Throws `.suspended` if it blocks.
  package mutating func call(_ call: HostCall) throws(Interruption) -> HostAnswer {
    if isStopped { throw .suspended }
    calls += 1
    if calls > Self.callLimit.count || effort + calls > Self.effortLimit.count {
      let limit: Limit = calls > Self.callLimit.count ? Self.callLimit : Self.effortLimit
      isStopped = true
      output.add(
        "\(arguments.first ?? ""): ended: \(limit.text.english) (give it fewer rounds, such as -c 100)\n",
        isError: true)
      throw .exited(137)
    }
    if let recorded = try? tape.perform(call) { return recorded }
    let lineage: UInt64 = fabric.nextLineage
    let answer: HostAnswer? = fabric.begin(call, in: namespace, for: .process(process))
    if case .socket = call, lineages.last != 0 { lineages = (lineages.last, 0) }
    if lineages.last == 0, fabric.nextLineage != lineage { lineages.last = lineage }
    guard let answer else {
      isStopped = true
      throw .suspended
    }
    tape.resolve(answer)
    guard let result = try? tape.perform(call) else { throw .suspended }
    return result
  }

  package mutating func print(_ text: String, terminator: String = "\n") {
    output.add(text + terminator, isError: false)
  }
  package mutating func printError(_ text: String, terminator: String = "\n") {
    output.add(text + terminator, isError: true)
  }
  /// Writes a file, relative to the directory in which the program was started.
  package mutating func save(_ text: String, as file: String) { output.save(text, as: file) }
  /// Reports a feature that is not simulated, for the tutor to show as a note. Nil reports nothing.
  package mutating func report(_ limitation: Limitation?) {
    if let limitation, !output.limitations.contains(limitation) {
      output.limitations.append(limitation)
    }
  }
  /// Prints an error message and returns the exit to throw.
  package mutating func fail(_ text: String, status: Int32 = 1) -> Interruption {
    printError(text)
    return .exited(status)
  }

  package mutating func now() throws(Interruption) -> Instant {
    if case .instant(let instant) = try call(.now) { return instant }
    return .zero
  }
  package mutating func view() throws(Interruption) -> HostView {
    guard case .space(let view) = try call(.space) else { throw .exited(1) }
    return view
  }
  package mutating func change(_ change: NetworkChange) throws(Interruption) -> Errno? {
    if case .failure(let reason, _) = try call(.change(change)) { return reason }
    if ComponentTraffic.isCut(by: change) { reportComponentTraffic() }
    return nil
  }
  package mutating func sleep(microseconds: Int64) throws(Interruption) {
    _ = try call(.sleep(microseconds))
  }
  package mutating func random(below bound: Int) throws(Interruption) -> Int {
    if case .number(let number) = try call(.random(bound)) { return Int(number) }
    return 0
  }
  package mutating func socket(
    _ kind: Socket.Kind, _ options: SocketOptions = SocketOptions()
  ) throws(Interruption) -> SocketID {
    if case .socket(let id) = try call(.socket(kind, options)) { return id }
    return SocketID(0)
  }
  package mutating func bind(
    _ socket: SocketID, _ address: IPv4Address = .any, _ port: UInt16
  ) throws(Interruption) -> Errno? {
    if case .failure(let reason, _) = try call(.bind(socket, address, port)) { return reason }
    return nil
  }
  package mutating func connect(
    _ socket: SocketID, _ address: IPv4Address, _ port: UInt16, timeoutMicroseconds: Int64? = nil
  ) throws(Interruption) -> Errno? {
    // A connection to any other address is part of the DNS lookup.
    let isTarget: Bool = address == stages.address
    if isTarget {
      stages.port = port
      stages.failure = .connection(.timedOut)
    }
    let error: Errno? =
      switch try call(.connect(socket, address, port, timeout: timeoutMicroseconds)) {
      case .failure(let reason, _): reason
      case .timeout: .timedOut
      default: nil
      }
    if isTarget { stages.failure = error.map { .connection($0) } }
    return error
  }
  package mutating func send(_ socket: SocketID, _ bytes: [UInt8]) throws(Interruption) -> Errno? {
    if case .failure(let reason, _) = try call(.send(socket, bytes)) { return reason }
    return nil
  }
  package mutating func send(
    _ socket: SocketID, _ bytes: [UInt8], to address: IPv4Address, _ port: UInt16 = 0
  ) throws(Interruption) -> HostAnswer {
    try call(.sendTo(socket, address, port, bytes))
  }
  package mutating func receive(
    _ socket: SocketID, timeoutMicroseconds: Int64? = nil
  ) throws(Interruption) -> HostAnswer {
    try call(.receive(socket, timeout: timeoutMicroseconds))
  }
  package mutating func close(_ socket: SocketID) throws(Interruption) {
    _ = try call(.close(socket))
  }
}
