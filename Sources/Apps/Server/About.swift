// Server implements `kubestep web`: the browser tutor, and with `--class` the teacher's pages. The
// pages themselves are in the Web target.
//
// `WebRoutes` runs on the HTTP server's thread, and only queues requests. `WebTutor` handles them
// one at a time on the main thread; start there. Pictures are rendered on another thread. Replay
// pages, exports that need grading, and background grading run in child processes at low priority.
//
// A server process serves one learner, and transcripts are its source of truth. `WebWorkspace`
// finds and opens attempts, `WebSessions` keeps a few of them in memory, and `WebSession` runs each
// input exactly once. `Teacher/` holds `TeacherDesk`, which edits the class's files.
//
// Terms:
//
// - A server is hosted if it runs for a student on a class server, behind JupyterHub. Only then are
//   schedules and `HostedLimits` enforced.
// - A window is the schedule, time limit and number of attempts that apply to one student.
// - Practice is closed if it would reveal the solutions of an assignment.
//
// The `types/*.d.ts` files that comments mention are in `Web/Data/js`.
