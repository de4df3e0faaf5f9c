// Why implements the `why` command, which explains why something is not in its desired state.
//
// The simulated component that makes a decision also states the `Reason` for it
// (`ClusterAPI/Reasons`). This target collects those reasons and links them: `Investigation`
// follows each reason's blocking subjects until it reaches the root cause. The fault library
// (docs/reference/practice-files.md, "Faults") tests the resulting explanations.
//
// Rules:
//
// - Code decides from a reason's `Rule`, never from its sentence.
// - Reasons are computed on demand, so they cost a running cluster almost nothing. To explain why
//   a controller, the scheduler or a kubelet is not acting, kubestep repeats that component's
//   reconcile, filters or volume mount without changing its state. The explanation therefore
//   reflects the current state.
// - Reasons for past events come from small records, which must not affect the simulation. For
//   example, `FailedCall` records what made a program give up, `RequestStages` how far a client's
//   request got, and `Rationale` why a component sent an API request.
//
// Terms:
//
// - Subject: what a reason is about, such as an object, a container or a request.
// - Severity: a fault needs a change, a wait ends by itself, and a remark is about behavior that is
//   correct but may surprise.
// - Answer: a chain of reasons from a symptom to its root. The root is a cause if it is a fault
//   that identifies what must change.
// - Evidence: a real command whose output shows the problem.
// - Origin: where a value came from, such as a manifest line, a flag or a default.
// - Choice: why one candidate, such as a node or a backend, won over the others.
// - Bare `why`: the command without arguments, which chooses what to explain.
//
// Start with `WhyVerb.answer`, then `Investigation`, `Answer` and `Snapshot+Answers.swift`.
