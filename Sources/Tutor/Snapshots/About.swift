// `Snapshot`, the read-only view of a session from which the `Why`, `Pictures` and `Inspection`
// targets work, and the queries and result types that they share with the console.
//
// The extensions of `Snapshot` list visible changes, trace their causes, and look up objects and
// requests. A *story* is the chain of visible changes that led from a typed line to an event.
// `Framing`, `Focus` and `Stage` describe what a picture should show. `Outcome` and `PrintedText`
// carry a command's output. This target also has the trial run that finds out whether a line is
// read-only.
