// Driver starts, runs, records and resumes sessions, and stores the learner's progress. A session
// is pure and opens no files, so this target does all of its I/O. The terminal and the browser
// share these types:
//
// - `SessionPlanner` turns a learner's request into a `SessionStart`, the record that determines
//   how a session begins.
// - `SessionOpener` decides whether to resume an earlier attempt. `Resumption` replays one.
// - `SessionFactory` builds the session that a `SessionStart` describes.
// - `SessionDriver` passes input to the session, and does its I/O through a `FrontEnd`. Start
//   reading there.
// - `Recording` writes the transcript to each `TranscriptFile`.
//
// Saved progress is a folder of transcripts (`ProgressFiles`), from which `ProgressReport` computes
// results and advice. A transcript is synced to disk after every input.
//
// Two kinds of output are not recorded as the session's output. A command that needs I/O, such as
// `view`, is a `DriverCommand`, which the driver runs outside the session. The summaries in
// `Screens` are left out because they depend on the window and on saved progress.
//
// Terms:
// - An attempt is one run of a lesson, a quiz or an exam, which may be resumed many times.
// - Practice is a quiz, an interview or an exam, or any work outside an assignment.
// - Study mode opens a lesson at a chosen step (`LESSON@STEP`), and is saved separately.
// - A track is an ordered selection of a course's lessons, such as the path to the CKA exam.
// - An edition is the version of the course content that a session runs on.
// - The state folder is `$XDG_STATE_HOME/kubestep`.
