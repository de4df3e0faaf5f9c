// LessonProofs implements `kubestep check`, which tests a course by running it. A proof is such a
// test run: it plays the author's solutions, wrong attempts and answers in the simulator, and
// collects each `Finding` in a `CheckReport`.
//
// - `Lessons`: `CourseChecker` checks the course's shared files, and `LessonProof` one lesson.
//   Start there. `CommandAudit` reports an author's commands that fail unexpectedly.
// - `Practice`: `PracticeProof` checks quiz questions, exam tasks, interviews and `docs`.
// - `Variations`: `VariationProof` mutates a task's solution to test the task's checks.
// - `Drafts`: `LessonDraft` generates a lesson from a sandbox session, for `new lesson --from`.
//
// Terms, most of them from the lesson file format:
// - A walk is a step that runs commands and pauses at chosen changes in the cluster.
// - A claim is a check that the author asserts about the world at some point in a lesson.
// - The truth of a question is its correct answer, often computed by running its experiment.
// - A live value is a `{{…}}` expression in text, which is evaluated in the current world.
// - A stand-in is a placeholder for a step that could not be decoded.
// - A mark is a scoring criterion of a practice task. In a lesson step, it is text that selects a
//   line of output to highlight.
