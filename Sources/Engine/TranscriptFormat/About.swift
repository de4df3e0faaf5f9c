// The file format of a transcript, which is the recording of a session. Start with `Transcript`.
// The `Replay` target writes transcripts and runs them again.
//
// A transcript is an asciicast v3 file, so ordinary players can show it. Besides the screen output,
// it has *records*: events with the code `k` and a JSON payload. The `what` field gives the type:
//
// - `start`: the parameters that restart the session (`SessionStart`).
// - `line`: one input, with the files and edits that it consumed and its result (`LineRecord`).
// - `question`: a question to the tutor, which is not an input (`QuestionRecord`).
// - `upgrade`: the session continued with another engine or other content (`Provenance`).
// - `end`: the session was closed normally.
//
// Each record carries a digest in a hash chain, which reveals edits by hand. *Engine* means a
// particular version and build of kubestep. A `tree` property is a value's JSON form.
//
// Transcripts of every release must stay readable, so never rename a JSON key or change its
// meaning. `Format1` converts the files of release 0.2.0.
