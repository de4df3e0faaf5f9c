// The protocols that every session implements, the layout of the tutor's text, and the session that
// runs a lesson. Start with `Session`, and then read `Walkthrough`.
//
// - `Session`: the protocols that lessons, quizzes, interviews, exams and the sandbox implement.
// - `Prompt`: what happens before a line is submitted, such as completion, and recognizing answers
//   and questions in plain words.
// - `Pages`: text layout. Output is a list of `Span` values for a terminal, which carry `Passage`
//   values for a web page.
// - `Walkthrough`: the session of a lesson.
// - `Scenarios`: the dry run of a Killercoda or Katacoda scenario.
//
// A lesson has five kinds of steps: `text` to read, a `walk`, an unscored `predict`, a scored
// `question` and a scored `task`. Other terms:
//
// - A *walk* runs commands and stops simulated time at its *pauses*. At a pause, the learner may
//   have to predict what happens next, or to run a command (an *inspection*).
// - An *experiment* is the commands that run after an answer, to show the result.
// - A task has *goals*, and *guards* against side effects. A *diagnosis* is a task in which the
//   learner must find a cause, so the tutor hides causes.
// - A *detour* is free play or a look at an earlier pause. A *visit* reopens an earlier step.
// - A *headless* session renders no pages, because only its score is needed.
//
// Two kinds of output are not recorded in the transcript. A command that needs I/O, such as `view`,
// is a `DriverCommand`, which the driver runs outside the session. The summary screens in
// `Driver/Screens` are left out because they depend on the window and on saved progress.
