// Classroom grades a class's transcripts. `docs/reference/grading.md` explains the policies. A
// grade is computed in three stages:
//
// - `Grader` replays one transcript. The result does not depend on any decision by the teacher, so
//   `ReplayCache` can store it. Transcripts are untrusted, so replays run in a `WorkerPool` of
//   child processes, within `Limits`.
// - `Gradebook` groups the results by student, whether they come from files, a class server or the
//   autograder. `ClassList` decides whose work each transcript is, and `CopyCheck` flags possible
//   copies.
// - `GradeRecord`, in the Grades target, applies the student's submission window, the learning
//   platform's dates, the late policy, full credit for faulty items and the teacher's decision.
//   This stage is a pure function, and no other code chooses an attempt or a grade. Every output
//   prints its rows.
//
// In a hosted class, a student's server runs only the third stage. It reads the results of the
// first two stages from `PublishedResults`.
//
// `Grading` implements `kubestep grade`; start with `GradeCollector`. `Term` reads the folder of a
// hosted class, which holds `assignments/`, `cache/` and a state folder `data/NAME/kubestep` for
// each student. `Gradescope` builds and runs the autograder.
//
// A learner is the ID that a transcript records, and a student is a row of a roster. A held grade
// is one that waits for the teacher's decision. An edition is a version of the course's content.
