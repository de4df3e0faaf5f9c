// Inspection implements the `inspect` command, which shows a component's internal state or an
// object's revisions, and the details that the web view shows for a clicked card: its YAML, its
// latest changes, its `why` answer and the commands that apply to it. It only reads snapshots.
//
// Start with `InspectVerb` for the command, and `Snapshot+Details.swift` for the details. Details
// are computed again only when `DetailsTracker` reports a change, so if you make them or `inspect`
// depend on more state, add that state to `DetailsTracker`.
