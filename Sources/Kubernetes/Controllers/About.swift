// The built-in controllers of kube-controller-manager and cloud-controller-manager.
//
// Start with `ControllerManager`, which routes watch events to work queues, and `Reconciliation`,
// which every `reconcile` function receives as `context`. `ServiceAccountController` is the
// smallest example of a controller.
//
// Invariants:
// - A controller reads the cluster only from `ClusterCache`, which can be stale, and changes it
//   only through API requests, which can fail. A failed request requeues its key with backoff.
// - There is no periodic resync. Every change must be routed to the keys that it affects, and a
//   controller that waits for a time must requeue its own key.
// - A controller's indexes and counts are derived from watch events, in its `observe` methods.
// - Explanations never affect the simulation. To explain why a controller is not acting, the `why`
//   command repeats its reconcile on a copy of the manager and discards the copy (see `Holds`).
//
// Terms:
// - A route is a controller's name with a key to add to its work queue.
// - A hold is a reason why a controller is not bringing an object to its desired state.
// - A rationale is the reason for a request that was sent. The journal keeps it with the request.
// - A note is a sentence for the journal, in English and Chinese. An event is a Kubernetes Event.
// - A `kind: Int` is an index in `Catalog`. The operators `+|`, `-|` and `*|` saturate.
//
// Folders:
// - Deployment, Workloads: Deployments; DaemonSets, StatefulSets, Jobs and CronJobs.
// - Policy: autoscaling, disruption budgets, quotas and role aggregation.
// - Storage: the binding, protection and reclaiming of volumes.
// - Cloud: the cloud provider and its controllers.
// - Holds, Rationales: the explanations.
