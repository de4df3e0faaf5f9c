// Narration turns what happened in a world into sentences, in English and Chinese. It only reads
// the journal, the store's history and packet traces, so a running world does no work for it.
//
// It has three parts:
//
// - Events. `Narrator` describes any journal entry in one sentence.
// - Visible changes, in `Changes`. A visible change is one that a person could observe, such as a
//   container restart. `ChangeReader` derives each `VisibleChange` from the journal on demand,
//   `ChangeLog` lists them for the `forward` and `rewind` commands, and `CauseFinder` follows one
//   back to its cause. Start with `VisibleChange`.
// - Packet traces. `TraceWalk` steps through a trace, `TracePicture` and `TracePacket` draw the
//   path and the headers, and `HopText` describes each forwarding decision.
//
// It also defines two output types that the targets above it share: `TintedText`, which is text
// with color roles, and `Reasoning`, the output of `why`.
