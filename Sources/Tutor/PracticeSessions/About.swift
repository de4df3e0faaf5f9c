// PracticeSessions runs the sessions other than lessons and the sandbox: `Quiz`, `Exam` and
// `Interview`. It also chooses their questions, schedules reviews (`Review`), and imports and
// exports questions in other programs' formats (`Exchange`).
//
// Each session is a `StagedSession`. Its `stage`, a `PracticeContext`, holds the console that
// commands run in and the output that is waiting to be shown. Start with those two types, and then
// read a session's `submit`.
//
// A session is determined by its chosen questions, seed and recorded inputs, so that grading
// can replay it. The draws in `Assignments` are repeated by later releases and must not change.
//
// Terms:
// - `Practice` is a course's bank of questions and tasks. Each is a `Template`, whose names and
//   numbers the seed fills in.
// - A mark is one scoring criterion of a task. A guard is a condition that must remain true.
// - A share is a fraction in thousandths, and a score is in thousandths of a point.
// - A fault is a defect that a break-fix task puts into its cluster.
// - A curriculum divides an exam such as the CKA into weighted domains of competencies.
// - A paced session waits for Enter between questions. A headless one computes scores but prints no
//   pages.
