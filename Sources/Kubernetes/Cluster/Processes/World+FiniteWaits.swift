import Resources
import Simulation
import Store

// Finds what a polling loop may be waiting for, so that the work limit does not end a loop that would finish.
extension World {
  /// A command cannot wait longer than this.
  private static let longestWait: Milliseconds = .seconds(86_400)
  /// A longer sleep in a container that restarts only keeps it alive.
  private static let longestStartup: Milliseconds = .seconds(900)

  /// True if a loop may be waiting for something that ends. A container's loop is more likely a load generator.
  func hasFiniteWait(_ pid: Int, in poll: Poll) -> Bool {
    processes[pid].role == .typed
      && (now <= poll.lastTimer || hasFiniteSleep(for: poll)
        || hasDaemonBecomingAvailable(for: poll))
      || hasRecentJob
  }

  /// The time of the last pending timer that a loop may be waiting for.
  func lastAwaitableTimer(
    for poll: Poll, where isIncluded: @escaping (TimerReason) -> Bool = { _ in true }
  ) -> Instant? {
    queue.slots.lazy.compactMap { (event: Event<EventPayload>?) -> Instant? in
      guard let event, case .wake(let component, let reason) = event.signal.body,
        event.at - poll.start < Self.longestWait, isIncluded(reason)
      else { return nil }
      return isAwaitable(reason, of: component, after: event.at - now) ? event.at : nil
    }.max()
  }

  /// The time by which every CronJob runs again, if it does so before the command's limit.
  func nextCronJobRun(for poll: Poll) -> Instant? {
    lastAwaitableTimer(for: poll) { (reason: TimerReason) -> Bool in
      if case .enqueue(.cronJob, _) = reason { true } else { false }
    }
  }

  /// False for a routine timer, and for one that has outlived its object.
  private func isAwaitable(
    _ reason: TimerReason, of component: Component, after delay: Milliseconds
  ) -> Bool {
    switch (component, reason) {
    case (_, .enqueue(let controller, let key)):
      let kind: Int? =
        switch controller {
        case .cronJob: Catalog.index(of: CronJob.self)
        case .timeToLive: Catalog.index(of: Job.self)
        case .taintEviction: Catalog.pods
        case .replicaSet: Catalog.index(of: ReplicaSet.self)
        case .replicationController: Catalog.index(of: ReplicationController.self)
        case .statefulSet: Catalog.index(of: StatefulSet.self)
        // Every rollout leaves a timer for the default progress deadline.
        case .deployment where delay > .seconds(601): Catalog.index(of: Deployment.self)
        default: nil
        }
      guard let kind, let record = api.store.tables[kind][key] else { return false }
      return (record as? Object<CronJob>)?.spec.suspend != true
    case (.kubelet(let node), .runtime(let pod, _, _)):
      // Shorter delays are usually the periods of probes.
      return delay > .seconds(60) && kubelets[node]?.worker(pod) != nil
    case (.kubelet(let node), .sync(let pod)):
      // Shorter delays are back-offs, which repeat forever.
      return delay > .seconds(301) && kubelets[node]?.worker(pod) != nil
    default: return false
    }
  }

  /// True during a DaemonSet's `minReadySeconds`. Its controller checks each second, so no timer marks the end.
  private func hasDaemonBecomingAvailable(for poll: Poll) -> Bool {
    api.store.tables[Catalog.index(of: DaemonSet.self)].records.contains { record in
      guard let set = record as? Object<DaemonSet> else { return false }
      let delay: Milliseconds = .seconds(Int64(set.spec.minReadySeconds))
      return set.status.numberAvailable < set.status.numberReady && delay < Self.longestWait
        && now <= poll.endOfSetup + delay
    }
  }

  /// True if a Job is running or has just ended. A CronJob's do not count, because it always has a recent one.
  private var hasRecentJob: Bool {
    api.store.tables[Catalog.index(of: Job.self)].records.contains { record in
      guard let job = record as? Object<Job>, job.metadata.controller == nil else { return false }
      return job.status.conditions.allSatisfy {
        now.unixSeconds - ($0.lastTransitionTime?.unixSeconds ?? 0) < 120
      }
    }
  }

  /// True if a background job or a container that was started before a loop is in a sleep that ends.
  private func hasFiniteSleep(for poll: Poll) -> Bool {
    func wakes(_ pid: Int, within time: Milliseconds) -> Bool {
      processes[pid].isRunning && processes[pid].isSleeping && processes[pid].poll == nil
        && processes[pid].wakeTime - poll.start < time
    }
    let hasJob: Bool = guests.contains {
      processes[$0].role == .job && processes[$0].startedAt <= poll.start
        && wakes($0, within: Self.longestWait)
    }
    return hasJob
      || runtime.mainProcesses.contains { place, pid in
        guard processes[pid].startedAt <= poll.endOfSetup, wakes(pid, within: Self.longestWait)
        else { return false }
        if let view = container(at: place), view.isInit || view.pod.spec.restartPolicy != "Always" {
          return true
        }
        return processes[pid].checkpoint == nil && wakes(pid, within: Self.longestStartup)
      }
  }
}
