// The LessonContent target decodes a course's files into lessons, quiz questions, exam tasks and
// interview questions, builds the worlds that they start in, and searches the course. It runs no
// sessions: the Lessons and PracticeSessions targets do. docs/reference/fields.md describes
// the file formats.
//
// The same files and seed must always give the same content and worlds, because a transcript is
// graded by replaying it against them. Decoders read `Entry` values, which are YAML nodes with
// their positions. `Entry.report` throws a problem, except that under `kubestep check` it logs the
// problem and lets decoding continue.
//
// Terms:
// - Walk: a step that runs commands and pauses at chosen events or packet hops.
// - Practice: the quiz, exam and interview content, as opposed to the lessons.
// - Template: a question or task before a learner's seed has picked its variables and faults.
// - Mark: a goal of a practice task, which is worth some points.
// - Application: an exam task's working setup, into which faults are injected.
// - Card: a question that needs no cluster, as imported from or exported to a question bank.
// - Scenario: a Killercoda or Katacoda tutorial, which is read as a generated lesson.
// - Revision: an archived copy of the parts of some content that grading depends on.
//
// Start with Lesson/Lesson.swift for lessons, Practice/Template.swift for practice content, and
// Search/CourseSearch.swift for search.
