// The Judging target decides whether a task's goals are met. Lessons, quizzes and exams all judge
// their tasks with this code.
//
// A goal is a list of `Check` values, each decoded from a lesson's YAML. A `Judgment` holds the
// result of each goal. For a goal that fails, it provides a `Difference`, which states what the
// check expected and what it found. `SharedGuards` then adds violations of the requirements that
// every task has, such as that unrelated objects still work.
//
// Judging never changes the learner's world: commands and waits run on copies of the console. The
// checks that compare trees resolve objects first, so that equivalent manifests, such as ones with
// a named and a numbered port, get the same verdict.
//
// For `kubestep check`, the Paths folder validates an author's field paths against the schemas.
//
// Terms:
// - Subject: the part of the world that a check examines. See `CheckSubject`.
// - Tree: a JSON-like `Value`.
// - Record: an object in the API server's store.
// - Reference: an object's name in the form `[NAMESPACE:]KIND/NAME`.
// - Entry: a YAML node of a course file, with its position for error messages.
// - Solution: the commands with which the task's author solves it.
//
// Start with Check.swift and Judgments/Judgment.swift. The Types folder has one file for each type
// of check, and docs/reference/checks.md describes their syntax.
