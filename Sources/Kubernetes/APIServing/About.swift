// APIServing implements kube-apiserver: authentication, RBAC, admission, the verbs and
// subresources, server-side apply, discovery and watches. Each kind's own defaults and validation
// are in `Resources`. Delivering requests, responses and watch events is the job of `World`.
//
// Error messages and the order of checks imitate the real server, because learners see them. A
// name in parentheses, such as (`ValidatePodResize`), is the upstream Go function or package that
// the code follows.
//
// Terms:
//
// - `kind: Int`: a kind's index in the store and in `APIServer.types`.
// - Record: one immutable version of an API object. Its `tree` is its JSON form.
// - `Moment`: the time and the causing event, which every write records.
// - Component and command-line client: a request comes from a component, such as a controller, or
//   from a process, such as kubectl (`Component.process`). Components usually send typed records,
//   and get no usage warnings or field tracking.
// - Definition: a CustomResourceDefinition.
// - Reason: an explanation for the `why` command, which a check attaches to its error with
//   `Status.because`. The subject `.command` means the request that was rejected.
//
// Start with `APIServer`, which has a map of its extensions, and then `APIServer+Create.swift`.
