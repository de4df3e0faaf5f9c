// Reads the files of a course folder, without knowing what a lesson means. The `LessonContent`
// target decodes lessons and questions on top of this.
//
// `LessonFiles` gives access to the folder through closures, so this target does no I/O. `Entry` is
// a YAML value that knows its file and line, and `LessonText` splits a lesson's Markdown into steps
// and sections. An error is a `LessonProblem`. The first one is thrown, unless a `ProblemLog`
// collects them all for `kubestep check`.
