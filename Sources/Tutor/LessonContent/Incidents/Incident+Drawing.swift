import Cluster
import Console
import Judging
import Messages
import Resources
import Shell
import Simulation
import Timeline

extension Incident {
  /// Why no incident can start.
  package enum Obstacle: Error, Sendable {
    case tooManyPods(limit: Int)
    case noApplication
    case severalApplications([WebAddress])
    case unanswered(WebAddress)
    case noFault(WebAddress)
  }

  /// Each fault is tried for minutes of simulated time, at a cost that grows with the cluster.
  private static let mostPods: Int = 200
  /// The seconds after a change at which requests may begin to fail. A node takes the longer time to
  /// be marked as not ready.
  private static let onsets: [Int64] = [30, 70]
  /// A URL must still work, or still fail, this many seconds later. That rules out a passing state.
  private static let steadyTime: Int64 = 61

  /// Finds a fault that breaks an application, by trying the faults on copies of the world.
  ///
  /// - Parameters:
  ///   - url: nil for the only application that answers.
  ///   - earlier: the IDs of the session's earlier faults, oldest first.
  package static func draw(
    from table: FaultTable, on url: WebAddress?, in console: Console, after earlier: [String]
  ) -> Result<Incident, Obstacle> {
    // Turn the command log off, or `kubestep check` would blame the author for a failed trial.
    CommandLog.$current.withValue(nil) {
      guard console.records(ofKind: "pods").count <= mostPods else {
        return .failure(.tooManyPods(limit: mostPods))
      }
      return customer(of: url, in: console).flatMap {
        draw(from: table, for: $0, in: console, after: earlier)
      }
    }
  }

  private static func customer(of url: WebAddress?, in console: Console)
    -> Result<Customer, Obstacle>
  {
    if let url {
      return console.servedCustomer(of: url).map { .success($0) } ?? .failure(.unanswered(url))
    }
    let found: [Customer] = console.servedCustomers
    guard found.count < 2 else { return .failure(.severalApplications(found.map(\.url))) }
    return found.first.map { .success($0) } ?? .failure(.noApplication)
  }

  private static func draw(
    from table: FaultTable, for customer: Customer, in console: Console, after earlier: [String]
  ) -> Result<Incident, Obstacle> {
    let replies: [Reply] = customer.sample(in: console)
    guard replies.allSatisfy(\.isServed),
      let later = customer.reply(in: console.after(seconds: steadyTime)), later.isServed
    else { return .failure(.unanswered(customer.url)) }
    let path = RequestPath(of: replies, in: console)
    let recovery = Check(customer, like: replies + [later], path)
    // Most sessions have the default seed, so each application gets a sequence of its own.
    let names: String = customer.url.text + path.workloads.map { $0.name }.joined()
    let stream: UInt64 = names.utf8.reduce(UInt64(earlier.count)) { $0 &* 31 &+ UInt64($1) }
    var random: Random = Random(seed: console.seed).derived(stream)
    // New kinds come first, and then those that occurred the longest ago.
    let rows: [FaultTable.Row] = table.rows.shuffled(by: &random).sorted {
      earlier.lastIndex(of: $0.id) ?? -1 < earlier.lastIndex(of: $1.id) ?? -1
    }
    let judged = JudgedState(console)
    for row in rows {
      for target in FaultTarget.all(row.target, on: path).shuffled(by: &random) {
        guard let fault = row.fault(for: target), fault.condition.allHold(in: judged),
          let incident = Incident(trying: fault, customer, recovery, in: console)
        else { continue }
        return .success(incident)
      }
    }
    return .failure(.noFault(customer.url))
  }

  /// Nil unless every request fails, keeps failing, and succeeds again after the repair.
  private init?(
    trying fault: IncidentFault, _ customer: Customer, _ recovery: Check, in start: Console
  ) {
    var console: Console = start
    guard console.runUnseen(fault.change) else { return nil }
    let changed: Instant = console.world.now
    let isDown: (Console) -> Bool = { customer.reply(in: $0)?.isServed == false }
    let onset: Int64? = Self.onsets.first { seconds in
      console.pass(until: changed + .seconds(seconds))
      return isDown(console)
    }
    guard onset != nil, case let replies = customer.sample(in: console),
      let symptom = replies.first, !replies.contains(where: \.isServed),
      isDown(console.after(seconds: Self.steadyTime))
    else { return nil }
    console.forgetCommands()
    console.forgetComparisons()
    var repaired: Console = console
    guard repaired.runUnseen(fault.repair), let wait = recovery.neededWait(in: repaired) else {
      return nil
    }
    var healthy: Console = start
    healthy.closeShells()
    self.init(
      fault: fault, customer: customer, symptom: symptom, recovery: recovery,
      solution: fault.repair + (wait > 0 ? ["sleep \(wait)"] : []), healthy: healthy,
      broken: console)
  }
}

extension Console {
  /// Runs lines as the administrator, in a shell of their own, and returns true if all succeed.
  /// Neither the history nor `why` can quote them afterward.
  package mutating func runUnseen(_ lines: [String]) -> Bool {
    let wasChecking: Bool = settings.isChecking
    settings.isChecking = true
    defer { settings.isChecking = wasChecking }
    let script: String = (["set -e"] + lines).joined(separator: "\n")
    return run(script: script, .separate).exit == 0
  }

  fileprivate func after(seconds: Int64) -> Console {
    var copy: Console = self
    copy.restartTimeline()
    copy.pass(until: world.now + .seconds(seconds))
    return copy
  }
}

extension Array {
  /// The standard library does not promise the same order in every release.
  fileprivate func shuffled(by random: inout Random) -> [Element] {
    var items: [Element] = self
    for index in indices.dropFirst() { items.swapAt(index, random.below(index + 1)) }
    return items
  }
}
