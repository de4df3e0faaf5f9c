// The simulated kubectl, including kustomize. It imitates the real client's output and errors, so
// many declarations name the Go function or file that they follow. The baseline is kubectl 1.32,
// and `release.has` selects the behavior of later releases.
//
// Start with `Kubectl.run`, which finds a `Verb`, parses its flags and opens a `KubectlSession`.
// Then read a small verb such as `CreateDeployment` or `ScaleVerb`.
//
// Terms
// - Verb: one command, such as `get` or `rollout status`.
// - Kind: as an `Int`, the index of a kind in `KubectlSession.kinds()`, which includes CRDs.
// - Tree: an API object as an untyped `Value`. A record is the same object in its typed form.
// - Target: an object that the command line selects by name, by selector or by manifest.
// - Problem: an error for one object. kubectl continues with the rest and reports it at the end.
// - Halt: the error that ends or suspends the program. `fail` builds one for the caller to throw.
//
// Invariants
// - kubectl runs again from the start after each response (see `System`). A `catch` that handles
//   a request or a file read must rethrow every `Halt` other than `.exit`.
// - API requests go through `KubectlSession.request`, so the server authorizes each of them.
// - `system.explain` records a `Reason` for the `why` command, and `system.report` records a note
//   about a feature that is not simulated. Neither changes kubectl's own output.
//
// Folders
// - `Core`: the session, kubeconfig, targets, manifests, output formats and help.
// - `Verbs`: the commands that change the cluster, and the lists of all verbs. `Writing` has the
//   code that they share.
// - `Get`, `Describe`, `Explain`, `Wait`, `Edit`, `Config`, `Kustomize`: the command of that name.
// - `Containers`: `logs`, `exec`, `attach`, `cp` and `port-forward`.
// - `About`: commands that report on the cluster, such as `version`, `top` and `auth can-i`.
// - `Limitations`: the flags and features that are not simulated.
// - `Data`: the text of the help pages and of `explain`.
