import Cluster
import Console
import Messages
import Resources
import Simulation
import Timeline

/// Something that happens to an application in a copy of the world, under a stream of requests.
enum Disruption: String, CaseIterable, Sendable {
  /// Each of its workloads replaces its pods, as in a release.
  case rollout
  /// Each node that has one of its pods is unplugged, in a copy of its own.
  case nodeLoss = "node-loss"

  /// The first request that failed.
  struct Failure: Sendable {
    let reply: Reply
    let moment: Text
    /// The world just after the request.
    let console: Console
  }

  /// The time from one request to the next during a disruption.
  private static let interval = Milliseconds(500)
  /// A Deployment's default progress deadline.
  private static let longestRollout = Milliseconds.seconds(600)
  /// When requests are sent, in seconds after a node is lost: after its pods have left their Services
  /// (about 55 s), and long before they are replaced (300 s later).
  private static let watchedAfterLoss: (from: Int64, to: Int64) = (60, 70)

  /// Nil if every request is served.
  func failure(of customer: Customer, _ path: RequestPath, in judged: JudgedState) -> Failure? {
    switch self {
    case .rollout: Self.failureInRollout(customer, path, judged)
    case .nodeLoss: Self.failureInNodeLoss(customer, path, judged)
    }
  }

  private static func failureInRollout(
    _ customer: Customer, _ path: RequestPath, _ judged: JudgedState
  ) -> Failure? {
    var copy: JudgedState = judged.detached
    for workload in path.workloads {
      let name: String = "-n \(workload.namespace) \(workload.resource.cliName)/\(workload.name)"
      // A pod without a controller can only be deleted and created again.
      copy.runAsAdministrator([
        workload is Object<Pod>
          ? "kubectl delete --now --wait=false " + name : "kubectl rollout restart " + name
      ])
    }
    let start: Instant = copy.console.world.now
    var doneAt: Instant?
    return stream(customer, in: copy.console) { console in
      let now: Instant = console.world.now
      if doneAt == nil, now > start + .seconds(1), path.isRolledOut(in: console) { doneAt = now }
      // The last old pod may take its requests with it.
      return now < (doneAt.map { $0 + .seconds(3) } ?? start + longestRollout)
    } moment: { now in
      let seconds: Int64 = (now - start).count / 1_000
      return Text("\(seconds) s into another rollout", "再次滚动更新的第 \(seconds) 秒")
    }
  }

  private static func failureInNodeLoss(
    _ customer: Customer, _ path: RequestPath, _ judged: JudgedState
  ) -> Failure? {
    // A rollout in progress has extra pods, which would hide a single point of failure.
    var copy: JudgedState = judged.detached
    for _ in 0..<longestRollout.count / 10_000 where !path.isRolledOut(in: copy.console) {
      copy.console.run(toward: copy.console.world.now + .seconds(10), atMost: 10_000)
    }
    let settled = RequestPath(of: customer.sample(in: copy.console), in: copy.console)
    let nodes: [String] = settled.nodes.isEmpty ? path.nodes : settled.nodes
    return nodes.lazy.compactMap { failure(customer, losing: $0, copy) }.first
  }

  private static func failure(_ customer: Customer, losing node: String, _ judged: JudgedState)
    -> Failure?
  {
    var copy: JudgedState = judged.detached
    let start: Instant = copy.console.world.now
    copy.runAsAdministrator(["unplug " + node])
    copy.console.run(toward: start + .seconds(watchedAfterLoss.from), atMost: 100_000)
    return stream(customer, in: copy.console) {
      $0.world.now < start + .seconds(watchedAfterLoss.to)
    } moment: { _ in
      Text("a minute after \(node) is lost", "\(node) 宕机一分钟后")
    }
  }

  private static func stream(
    _ customer: Customer, in start: Console, while continues: (Console) -> Bool,
    moment: (Instant) -> Text
  ) -> Failure? {
    var console: Console = start
    while continues(console) {
      var world: World = console.world
      let sent: Instant = world.now
      let failed: Reply? = customer.send(1, in: &world).first { !$0.isServed }
      if failed == nil { world.run(until: max(world.now, sent + interval)) }
      console.timeline = Timeline(world)
      if let failed { return Failure(reply: failed, moment: moment(sent), console: console) }
    }
    return nil
  }
}

extension RequestPath {
  fileprivate func isRolledOut(in console: Console) -> Bool {
    workloads.allSatisfy {
      console.isRolledOut("\($0.namespace):\($0.resource.cliName)/\($0.name)", replicas: nil)
    }
  }
}
