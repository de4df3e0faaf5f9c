import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// Creates Jobs on schedule and deletes old ones (the v2 controller in `pkg/controller/cronjob`).
enum CronJobController {
  private static let scheduledTime: String = "batch.kubernetes.io/cronjob-scheduled-timestamp"

  static func reconcile(_ context: inout Reconciliation) {
    guard let cron = context.cache.get(CronJob.self, context.key) else { return }
    let jobs = context.cache.managed(Job.self, by: cron.uid)
    clearHistory(cron, jobs, &context)
    var status = cron.status
    updateActiveList(cron, jobs, &status, &context)
    context.holds?.faultSources = Array(jobs.suffix(1))
    context.holds?.superseded = (
      jobs.filter {
        $0.status.hasFailed && isOutdated($0.spec, cron.spec.jobTemplate.spec)
      }, cron.spec.jobTemplate.spec.template
    )
    if cron.spec.suspend == true { context.holds?.explainSuspension() }
    if !cron.metadata.isBeingDeleted, cron.spec.suspend != true {
      startDueJob(cron, jobs, &status, &context)
    }
    context.updateStatus(of: cron, \.status, to: status)
  }

  // MARK: Finished Jobs

  private static func isOutdated(_ job: JobSpec, _ template: JobSpec) -> Bool {
    job.template.spec != template.template.spec
      || job.activeDeadlineSeconds != template.activeDeadlineSeconds
  }

  private static func clearHistory(
    _ cron: Object<CronJob>, _ jobs: [Object<Job>], _ context: inout Reconciliation
  ) {
    for (field, limit, hasOutcome) in [
      ("successfulJobsHistoryLimit", cron.spec.successfulJobsHistoryLimit, \JobStatus.isComplete),
      ("failedJobsHistoryLimit", cron.spec.failedJobsHistoryLimit, \JobStatus.hasFailed),
    ] {
      guard let limit else { continue }
      let ended = jobs.filter { $0.status[keyPath: hasOutcome] && !$0.metadata.isBeingDeleted }
        .sorted {
          ($0.status.startTime?.unixSeconds ?? 0) < ($1.status.startTime?.unixSeconds ?? 0)
        }
      if ended.count >= limit, cron.status.lastScheduleTime != nil {
        context.holds?.explainHistoryLimit(field, to: limit)
      }
      for job in ended.dropLast(Int(max(0, limit))) {
        context.delete(job, kind: Catalog.jobs, propagation: .background)
        context.because(
          Text(
            "\(cron.title) has \(field): \(limit), so its oldest finished Job goes.",
            "\(cron.title) 的 \(field) 是 \(limit)，因此最早结束的 Job 被删除。"))
        context.event(cron, "SuccessfulDelete", "Deleted job \(job.name)")
      }
    }
  }

  /// Updates `status.active` and `lastSuccessfulTime` from the CronJob's Jobs.
  private static func updateActiveList(
    _ cron: Object<CronJob>, _ jobs: [Object<Job>], _ status: inout CronJobStatus,
    _ context: inout Reconciliation
  ) {
    for job in jobs {
      let isListed = status.active.contains { $0.uid == job.uid }
      if job.status.isFinished {
        if job.status.isComplete, let end = job.status.completionTime {
          status.lastSuccessfulTime = max(status.lastSuccessfulTime ?? end, end)
        }
        guard isListed else { continue }
        status.active.removeAll { $0.uid == job.uid }
        context.event(
          cron, "SawCompletedJob",
          "Saw completed job: \(job.name), condition: \(job.status.isComplete ? "Complete" : "Failed")"
        )
      } else if !isListed, !isScheduled(job, by: cron) {
        context.event(
          cron, "UnexpectedJob",
          "Saw a job that the controller did not create or forgot: \(job.name)", isWarning: true)
      } else if !isListed {
        var reference = ObjectReference(job)
        reference.fieldPath = ""
        status.active.append(reference)
      }
    }
    for reference in status.active where !jobs.contains(where: { $0.uid == reference.uid }) {
      context.event(
        cron, "MissingJob", "Active job went missing: \(reference.name)")
      status.active.removeAll { $0.uid == reference.uid }
    }
  }

  /// False for a Job that only names the CronJob as its owner, as one from `kubectl create job
  /// --from` does.
  private static func isScheduled(_ job: Object<Job>, by cron: Object<CronJob>) -> Bool {
    guard let text = job.metadata.annotations[scheduledTime],
      let time = try? Time(tree: .string(text))
    else { return false }
    return job.name == "\(cron.name)-\(time.unixSeconds / 60)"
  }

  // MARK: Jobs that are due

  private static func startDueJob(
    _ cron: Object<CronJob>, _ jobs: [Object<Job>], _ status: inout CronJobStatus,
    _ context: inout Reconciliation
  ) {
    guard let schedule = schedule(of: cron, &context) else { return }
    let now = context.now.unixSeconds
    if let next = schedule.next(after: now) { context.requeue(after: .seconds(next - now)) }
    context.holds?.explainSchedule(cron, schedule, now: now)
    guard let due = due(cron, schedule, now, &context) else { return }
    if let deadline = cron.spec.startingDeadlineSeconds, due +| deadline < now {
      context.event(
        cron, "MissSchedule",
        "Missed scheduled time to start a job: \(Time(unixSeconds: due).tree.string ?? "")",
        isWarning: true)
      return
    }
    let job = job(of: cron, at: due)
    if status.active.contains(where: { $0.name == job.name })
      || jobs.contains(where: { $0.name == job.name })
    {
      return
    }
    let running = jobs.filter { !$0.status.isFinished && isScheduled($0, by: cron) }
    if cron.spec.concurrencyPolicy == "Forbid", let active = running.first {
      context.holds?.explainForbiddenRun(cron, active, context.cache)
      context.event(
        cron, "JobAlreadyActive",
        "Not starting job because prior execution is running and concurrency policy is Forbid")
      return
    }
    if cron.spec.concurrencyPolicy == "Replace" {
      for old in running {
        context.delete(old, kind: Catalog.jobs, propagation: .background)
        context.because(
          Text(
            "The next run is due, and concurrencyPolicy is Replace.",
            "下一次调度时间已到，而 concurrencyPolicy 是 Replace。"))
        context.event(cron, "SuccessfulDelete", "Deleted job \(old.name)")
        status.active.removeAll { $0.uid == old.uid }
      }
    }
    context.create(job)
    context.because(
      Text(
        "The schedule \"\(cron.spec.schedule)\" of \(cron.title) is due.",
        "\(cron.title) 的调度时间（\(cron.spec.schedule)）已到。"))
    context.noteAction("The schedule of \(cron.name) is due.", "\(cron.name) 的调度时间已到。")
    status.lastScheduleTime = Time(unixSeconds: due)
  }

  private static func schedule(
    of cron: Object<CronJob>, _ context: inout Reconciliation
  ) -> CronSchedule? {
    do throws(CronError) {
      var schedule = try CronSchedule(parsing: cron.spec.schedule)
      if let zone = cron.spec.timeZone {
        guard let offset = TimeZoneOffsets.seconds(of: zone) else {
          context.event(
            cron, "UnknownTimeZone", "invalid timeZone: \(zone): unknown time zone \(zone)",
            isWarning: true)
          return nil
        }
        schedule.offset = offset
      }
      return schedule
    } catch {
      context.event(
        cron, "UnparseableSchedule", "unparseable schedule: \(cron.spec.schedule) : \(error)",
        isWarning: true)
      return nil
    }
  }

  /// The latest scheduled time that has passed since the last Job; nil when there is none.
  private static func due(
    _ cron: Object<CronJob>, _ schedule: CronSchedule, _ now: Int64, _ context: inout Reconciliation
  ) -> Int64? {
    var earliest =
      cron.status.lastScheduleTime?.unixSeconds ?? cron.metadata.creationTimestamp?.unixSeconds
      ?? now
    if let deadline = cron.spec.startingDeadlineSeconds {
      earliest = max(earliest, now -| deadline)
    }
    guard let due = schedule.latest(after: earliest, through: now) else { return nil }
    var missed = 0
    var time = earliest
    while missed <= 100, time < due, let next = schedule.next(after: time) {
      time = next
      missed += 1
    }
    if missed > 100 {
      context.event(
        cron, "TooManyMissedTimes",
        "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew",
        isWarning: true)
    }
    return due
  }

  private static func job(of cron: Object<CronJob>, at due: Int64) -> Object<Job> {
    let template = cron.spec.jobTemplate
    var metadata = Metadata(
      name: "\(cron.name)-\(due / 60)", namespace: cron.namespace,
      labels: template.metadata.labels)
    metadata.annotations = template.metadata.annotations
    metadata.annotations[scheduledTime] =
      Time(unixSeconds: due).tree.string
    metadata.ownerReferences = [cron.controllerReference]
    var job = Job()
    job.spec = template.spec
    return Object(metadata, job)
  }

  static func handleResponse(
    _ request: Request, _ response: Response, _ key: ObjectKey, _ cache: ClusterCache
  ) -> [EventDraft] {
    guard request.kind == Catalog.jobs, request.verb == .create,
      let cron = cache.get(CronJob.self, key)
    else { return [] }
    if let failure = response.failure {
      if failure.reason == "AlreadyExists" { return [] }
      return [
        EventDraft(
          object: cron, reason: "FailedCreate",
          message: "Error creating job: \(failure.message)", isWarning: true)
      ]
    }
    return [
      EventDraft(
        object: cron, reason: "SuccessfulCreate",
        message: "Created job \(response.record?.name ?? "")", isWarning: false)
    ]
  }
}

/// Deletes Jobs that ended long enough ago (`pkg/controller/ttlafterfinished`).
enum TTLAfterFinishedController {
  static func reconcile(_ context: inout Reconciliation) {
    guard let job = context.cache.get(Job.self, context.key), !job.metadata.isBeingDeleted,
      let lifetime = job.spec.ttlSecondsAfterFinished, job.status.isFinished
    else { return }
    let end =
      job.status.completionTime ?? job.status.condition("Failed")?.lastTransitionTime
      ?? Time(context.now)
    let secondsLeft = end.unixSeconds +| Int64(lifetime) -| context.now.unixSeconds
    if secondsLeft > 0 { return context.requeue(after: .seconds(secondsLeft)) }
    context.delete(job, kind: Catalog.jobs, propagation: .foreground)
    context.because(
      Text(
        "\(job.title) has finished, and its ttlSecondsAfterFinished: \(lifetime) has expired.",
        "\(job.title) 已结束，且 ttlSecondsAfterFinished（\(lifetime) 秒）已到期。"))
    context.noteAction(
      "\(job.name) ended \(lifetime) seconds ago and is deleted.",
      "\(job.name) 已结束 \(lifetime) 秒，被删除。")
  }
}
