// DiskReading reads the user's real files. `Courses` loads courses from folders and zips, and finds
// the edition of a course that a transcript was recorded on. Start there with `LoadedCourse`.
//
// `Privacy` decides which files a session's commands may read. Whatever they read is copied into
// the transcript, which the learner may hand in, so personal credentials are refused, and other
// likely secrets need the learner's consent.
//
// A file enters a transcript only as an `Admitted` value, which only `ReadPolicy.swift` can create.
// That value carries the paths that the `transcript` command lists. A front end only says where
// files are, with its `FileSource`. Start with `ReadPolicy`, then read `ReadRules`.
//
// Terms:
//
// - The start folder is the working directory in which kubestep was started.
// - A line is confined if it may read only the start folder and the `--allow-read` paths, as in
//   assignments and exams.
// - A file that a traversal of a folder only finds, as by `tar` or `docker build`, is subject to
//   stricter rules than one that the command names.
// - A store is a file or folder that holds credentials, such as `~/.ssh`.
// - A scenario is a Killercoda or Katacoda tutorial, from which a lesson is generated.
