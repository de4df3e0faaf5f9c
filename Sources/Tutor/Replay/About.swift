// Records a session as a transcript, and replays it. Start with `Recorder` and `Replay`. The file
// format is in the `TranscriptFormat` target.
//
// A replay submits the recorded inputs to a new session, supplies the recorded files, edits and
// interrupts, and compares the results. Grading, resuming and the player all use it. It never reads
// the disk. The player keeps copies of the session as it replays, so moving backward repeats few
// inputs or none.
//
// A transcript may come from another *engine*, that is, another version or build of kubestep.
// `GeneratedNames`, `GeneratedNumbers` and `EarlierReading` then adapt its inputs. They only
// rewrite inputs, so they cannot earn anything that typing could not.
//
// `Moments` and `Mistakes` list the steps, the mistakes and the uses of help. They work from the
// records, without a replay.
