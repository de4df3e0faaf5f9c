// Loads and renders Helm charts, with Helm's output and error messages. The `Helm` target builds
// the command-line client on it. This target knows nothing about the simulated world: the time,
// cluster lookups and unread files all arrive through `RenderOptions`.
//
// Start with `Chart.render`. It selects the enabled subcharts, merges the user's values over the
// defaults (`Coalescing`), validates them (`ValuesSchema`), runs the templates (`ChartFunctions`)
// and splits their output into the manifests and hooks of a `Rendering`. Every error is a
// `ChartFailure`, which distinguishes Helm's own errors from the simulator's limits.
