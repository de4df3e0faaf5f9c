import ClusterAPI
import Messages
import Resources
import Simulation
import Tree

/// How many pods a Job runs, and what they look like.
enum JobPods {
  static let indexAnnotation = "batch.kubernetes.io/job-completion-index"

  static func index(of pod: Object<Pod>) -> Int32? {
    pod.metadata.annotations[indexAnnotation].flatMap { Int32($0) }
  }

  static func manage(_ scene: JobController.Scene, _ look: inout Reconciliation) {
    let active = Int32(scene.active.count)
    let wanted = wanted(scene)
    if active > wanted {
      // The youngest pods that are not ready go first.
      let ordered: [ScaleDown.Ranked] = scene.active.map {
        (pod: $0, rank: PodRank($0, related: 0))
      }.sorted { ScaleDown.compareInJob($0.rank, $1.rank)?.isFirst ?? false }
      let order = ScaleDown(
        owner: scene.job, controller: .job, ordered: ordered, count: Int(active -| wanted),
        now: look.now.unixSeconds)
      for (index, pod) in order.victims.enumerated() {
        JobTracking.dismiss(pod, &look)
        look.explain(
          Rationale(
            reason: { order.owner.wants(wanted, has: active) }, choice: { order.choice(of: index) })
        )
      }
      return
    }
    let ending = scene.pods.filter { $0.metadata.isBeingDeleted && !$0.body.isTerminal }
    let held = scene.spec.podReplacementPolicy == "Failed" ? Int32(ending.count) : 0
    let missing = min(500, wanted -| active -| held)
    guard missing > 0 else { return }
    let isPerIndex = scene.spec.backoffLimitPerIndex != nil
    let delay = isPerIndex ? 0 : backOff(scene.pods, scene)
    if delay > 0 { return look.again(after: .seconds(delay)) }
    let rationale = Rationale(reason: {
      [job = scene.job, succeeded = scene.succeeded, failed = scene.failed] in
      let done: String = "\(succeeded)/\(job.spec.completions ?? 1)"
      let limit: String =
        isPerIndex ? "backoffLimitPerIndex" : "backoffLimit: \(job.spec.backoffLimit ?? 6)"
      return failed > 0
        ? Text(
          "\(job.title) has \(done) completions, and retries failed pods up to \(limit).",
          "\(job.title) 已完成 \(done)，会在 \(limit) 的范围内重试失败的 Pod。")
        : Text(
          "\(job.title) has \(done) completions, and parallelism allows \(job.spec.parallelism ?? 1) at a time.",
          "\(job.title) 已完成 \(done)，parallelism 允许同时运行 \(job.spec.parallelism ?? 1) 个 Pod。")
    })
    if scene.isIndexed {
      for index in freeIndexes(scene, missing) {
        let own = isPerIndex ? backOff(scene.pods.filter { Self.index(of: $0) == index }, scene) : 0
        if own > 0 {
          look.again(after: .seconds(own))
        } else {
          look.create(pod(of: scene.job, index: index))
          look.explain(rationale)
        }
      }
    } else {
      for _ in 0..<missing {
        look.create(pod(of: scene.job, index: nil))
        look.explain(rationale)
      }
    }
    look.noteAction(
      "\(scene.job.name) has \(active) of \(wanted) active pods and creates \(missing).",
      "\(scene.job.name) 有 \(active)/\(wanted) 个活动的 Pod，再创建 \(missing) 个。")
  }

  private static func wanted(_ scene: JobController.Scene) -> Int32 {
    let parallelism = scene.spec.parallelism ?? 1
    guard let completions = scene.spec.completions else {
      // A work queue: once one pod has ended well, no more are made.
      return scene.succeeded > 0 ? Int32(scene.active.count) : parallelism
    }
    return max(
      0, min(parallelism, completions -| scene.succeeded -| Int32(scene.failedIndexes.count)))
  }

  /// Seconds until the next pod after failures: 10, doubled each time, at most ten minutes.
  private static func backOff(_ pods: [Object<Pod>], _ scene: JobController.Scene) -> Int64 {
    let ends = pods.compactMap { pod -> (hasFailed: Bool, at: Int64)? in
      guard pod.body.isTerminal else { return nil }
      let finished = pod.status.containerStatuses.compactMap {
        $0.state.terminated?.finishedAt?.unixSeconds
      }.max()
      return (pod.status.phase == "Failed", finished ?? scene.now.unixSeconds)
    }.sorted { $0.at < $1.at }
    let failures = ends.reversed().prefix { $0.hasFailed }
    guard let last = failures.first else { return 0 }
    let delay = min(600, Int64(10) << Int64(min(failures.count - 1, 6)))
    return max(0, last.at +| delay -| scene.now.unixSeconds)
  }

  private static func freeIndexes(_ scene: JobController.Scene, _ count: Int32) -> [Int32] {
    let done = Set(IndexRanges.parse(scene.status.completedIndexes) + scene.failedIndexes)
    let taken = scene.active.compactMap(index)
    let all = 0..<(scene.spec.completions ?? 0)
    return Array(
      all.lazy.filter { !done.contains($0) && !taken.contains($0) }.prefix(Int(count)))
  }

  private static func pod(of job: Object<Job>, index: Int32?) -> Object<Pod> {
    let template = job.spec.template
    var metadata = Metadata(
      name: "", namespace: job.namespace, labels: template.metadata.labels)
    metadata.generateName = job.name + "-" + (index.map { "\($0)-" } ?? "")
    metadata.annotations = template.metadata.annotations
    metadata.finalizers = [JobController.finalizer]
    metadata.ownerReferences = [job.controllerReference]
    var pod = Pod()
    pod.spec = template.spec
    if let index {
      metadata.annotations[indexAnnotation] = String(index)
      metadata.labels[indexAnnotation] = String(index)
      if pod.spec.rest["hostname"] == nil {
        pod.spec.rest["hostname"] = .string("\(job.name)-\(index)")
      }
      for place in pod.spec.containers.indices { addIndex(&pod.spec.containers[place]) }
      for place in pod.spec.initContainers.indices { addIndex(&pod.spec.initContainers[place]) }
    }
    return Object(metadata, pod)
  }

  private static func addIndex(_ container: inout Container) {
    guard !container.env.contains(where: { $0.name == "JOB_COMPLETION_INDEX" }) else { return }
    var variable = EnvVar()
    variable.name = "JOB_COMPLETION_INDEX"
    variable.valueFrom = [
      "fieldRef": [
        "apiVersion": "v1", "fieldPath": .string("metadata.labels['\(indexAnnotation)']"),
      ]
    ]
    container.env.append(variable)
  }
}
