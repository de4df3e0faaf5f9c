// ClusterAPI holds what the cluster's components share, so that they need not import each other.
// Much of it corresponds to client-go. It is unrelated to the Kubernetes Cluster API project.
//
// - Requests: `Request`, `Response`, `Status` and `WatchEvent`, the API server's protocol.
// - Components: how a `Component` acts on the world through `Effects`, and the client helpers for
//   watches (`Reflectors`), leader election (`Elector`) and Events (`EventRecorder`).
// - Credentials: the cluster's certificate authority, and ServiceAccount tokens.
// - Reasons: the values with which components explain themselves to the `why` command.
// - Rules: calculations that several components must agree on, such as a pod's requests.
// - `Release` and `ReleaseChange` describe the differences between Kubernetes releases.
//
// A component never calls the API server directly. It adds a request to its `Effects`, and later
// gets the response as a separate event, with the `Ticket` that it chose. A request can be delayed,
// lost or refused, so every write needs a retry.
//
// Terms:
//
// - `kind: Int`: a kind's index in the store. `Catalog` names those of the built-in kinds.
// - Record: one immutable version of an API object.
// - Title: an object's kind and name for use in a sentence, such as `Deployment web`.
// - `Text`: a message in English and Chinese.
//
// Start with `Request` and `Effects`, and with `Reason` for explanations.
