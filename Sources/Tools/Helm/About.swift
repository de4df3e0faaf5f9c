// The simulated Helm 4 client. The `Charts` target renders charts. This target adds the commands,
// chart loading, repositories and releases, and reaches the API server through a `KubectlSession`.
//
// Start with `Helm.run`, then read `InstallVerb` and `ClusterClient.install`.
//
// - As in real Helm, each revision of a release is stored in a Secret (`HelmRelease`).
// - Helm runs again from the start after each response (see `System`). `ClusterClient.once` caches
//   costly steps across those runs, and a `catch` uses `Halt.recovered` to let a suspension pass.
// - A file on the learner's real disk is read only when it is needed, because the transcript
//   records each file that is read (`ChartFolder`).
// - Nothing is downloaded. The repositories are built in, and their public charts are reduced
//   versions, called stand-ins (`ChartRepository`).
//
// Folders
// - `Verbs`: the commands for releases, and `version` and `env`.
// - `Charts`: the commands that need no cluster, and the loading and linting of charts.
// - `Releases`: `ClusterClient`, which applies objects, runs hooks, waits and stores revisions.
// - `Reasons`: explanations for the `why` command. A rendering saves its inputs in a `ChartRun`,
//   with one `ValueLayer` for each source of values. `TracedChart` renders them again on demand.
// - `Data`: the built-in charts, the scaffold for `helm create`, and the deprecated APIs.
