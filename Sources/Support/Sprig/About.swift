// Sprig implements the template functions of Masterminds/sprig v3 that Helm charts use, with Go's
// results and error messages, and the semantic versions of Masterminds/semver.
//
// Start with Sprig.swift. Each `Sprig+Topic.swift` file lists `Function` values with their Go
// signatures. The time, the random generator and the work budget come from `Sprig.Context`, so
// every call is deterministic. Functions that need Go's types or mutable maps are in the Charts
// target.
