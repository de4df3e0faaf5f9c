// Grade records, copy detection and reports. `docs/reference/grading.md` explains the policies.
//
// A grade is computed in three stages. The first two are in the `Classroom` target:
//
// 1. `Grader` replays one transcript. Its result, a `Grade`, depends on no decision by the teacher,
//    so it can be cached.
// 2. `Gradebook` groups the results by student, and flags possible copies with the comparisons in
//    `Integrity`.
// 3. `GradeRecord`, in `Records`, applies the student's submission window, the learning platform's
//    dates, the late policy, full credit for faulty items and the teacher's decision.
//
// The third stage is a pure function, and no other code chooses an attempt or a grade. Every output
// prints its rows, in one of the formats in `Reports`. In a hosted class, a student's server runs
// only the third stage, and reads the results of the first two from `PublishedResults`.
//
// Terms:
//
// - An *attempt* is one transcript of a student. It is *hosted* if a class server recorded it.
// - A *flag* (`GradeFlag`) is a finding such as `late`. Most flags *hold* the grade, which then
//   stays blank until the teacher decides.
// - Work is *credited* if its score is verified and it was not made with `--solve`.
// - A *dispute* arises when another build recorded a transcript, and its replay does not confirm the
//   record. The record wins if the class's server wrote it. Otherwise, the teacher decides.
// - The *learning platform* is Moodle, Canvas or Gradescope.
// - An input is *invited* if the lesson or the screen suggested it, and *personal* otherwise. Only
//   personal inputs are evidence of a near copy.
//
// Scores are in thousandths of a point. Start with `Grade`, and then read `GradeRecord`.
