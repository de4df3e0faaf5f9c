// kube-scheduler, with the default plugins of Kubernetes v1.32.
//
// Start with `Scheduler.scheduleNext`. It pops a pod from `SchedulingQueue`, and a `Placement`
// filters and scores the nodes of the `NodeSnapshot`. The pod is then bound to the best node, or
// `Preemption` looks for pods to evict. Each upstream plugin has a type in the Plugins folder.
//
// Invariants:
// - The scheduler reads the cluster only from its own watches, plus the writes that it assumes
//   will succeed. It undoes an assumption when the write fails.
// - Caches and fast paths must give the same results as running every plugin for every pod.
// - Random choices come from the scheduler's seeded generator.
// - Explanations never affect scheduling. To explain a pending pod, `Scheduler.reasons(for:)` runs
//   the filters again on the current snapshot without changing any state. A past choice is
//   explained from the small records in the Choices folder.
//
// Terms:
// - A demand (`PodDemand`) is what a pod needs from a node. Pods from one template share one.
// - A slot is a node's index in the snapshot. `info` is a `NodeRecord`, like upstream's NodeInfo.
// - A local filter or score depends only on the demand and one node, so `Assessment` caches it.
// - A rejection is a filter's result. An `Objection` adds the state that explains it.
// - A verdict is the record of one attempt, with its rejections and scores.
// - A `sign` parameter is 1 to add something to a count, and -1 to remove it.
