// Resources defines the Kubernetes API's objects: each built-in kind with its defaults, validation
// and table columns, and the machinery for custom kinds. It holds no state and serves no requests.
//
// A kind is a struct in `Kinds` that conforms to `Kind`. Its `schema` lists its fields, and drives
// decoding, serialization, patch merging and `kubectl explain`. In a schema, `field` declares a
// field that has a Swift property, and `kept` one that is stored as JSON in the struct's `rest`.
// An empty string, zero or a null `Value` usually means that a field is unset, as in Go.
//
// Error messages and the order of checks imitate the real API server, because learners see them. A
// name in parentheses, such as (`ComputePodQOS`), is the upstream Go function that the code
// follows. The `Go` folder prints values as Go does in those messages.
//
// Terms:
//
// - Tree: a JSON value (`Value`).
// - `Record`: one immutable version of an object of any kind. `Object<K>` is a record of a built-in
//   kind, with its metadata and a `body` of type `K`. `CustomObject` is one of a custom kind.
// - `KindType`: a kind's operations, for code that does not know the kind at compile time.
// - `Catalog`: the list of built-in kinds. A kind's index there is its index in the store.
// - `Shape` and `Structure`: the type of a value and of a struct, independent of Swift types.
// - Definition: a CustomResourceDefinition.
// - `minor`: a Kubernetes minor version, such as 32 for 1.32.
//
// `Selection` has label and field selectors, `Names` and `ValueRules` have shared validation, and
// `Workloads` has pure calculations for controllers, such as cron schedules and rollout sizes.
//
// Start with `Kind`, `Object` and `Schema`, and then a small kind such as `Namespace`.
