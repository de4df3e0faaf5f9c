// TerminalUI is the tutor's terminal front end. It connects a `SessionDriver` to the line editor,
// the real disk and the learner's own text editor.
//
// Start with `TerminalDriver.run` in TerminalFrontEnd.swift, which is the prompt loop. `JSONLines`
// is the equivalent loop for `sandbox --json`. `Player` implements `kubestep play`, and
// `GradeScreen` is the one-screen report of `kubestep grade`. Both take their steps, mistakes and
// uses of help from the same list, `Moments`, as the replay page does.
