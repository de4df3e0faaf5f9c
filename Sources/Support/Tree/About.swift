// Tree holds `Value`, the JSON tree that manifests and API requests use, and ports of the Go
// libraries that work on such trees. Output and error messages match the Go originals byte for
// byte, including their quirks. "Upstream" in a comment means the Go code that the type names.
//
// An object's members (`Fields`) are always sorted by their bytes, and a number that is not an
// integer stays text (`DecimalText`), so results are the same on every machine. Sort strings with
// `String.precedes`, which is Go's order, rather than with `<`.
//
// Start with Value.swift and Fields.swift. The other files fall into these groups:
// - JSON and YAML: `JSONReader`, `JSONWriter` and `YAMLWriter`. The Manifest target parses YAML.
// - Queries and patches: `JSONPath`, `JSONPatch`, `MergePatch` and `StrategicMerge`.
// - Kubernetes scalars: `Quantity`, `IntOrString`, `Timestamp`, `GoDuration` and `HumanDuration`.
// - Text: Go's quoting, printing and `TabWriter`, `LineDifference`, and file encodings.
