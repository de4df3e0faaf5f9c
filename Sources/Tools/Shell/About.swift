// The simulated shell and the Linux commands that it runs. `Shell` serves the learner's prompt,
// remote commands, the commands of containers and Dockerfile RUN steps. It follows bash, BusyBox's
// ash or dash, depending on where it runs (`Dialect`).
//
// Start with `Shell.run`. `Lexer` and `Parser` (in `Syntax`) turn source into a `Program`, which
// the interpreter in `Execution`, `Expansion` and `Builtins` executes. The interpreter's
// declaration explains how a loop saves its state so that a long script resumes quickly. Each
// external command is a `Command` in `Files`, `Filters`, `JQ`, `OpenSSL`, `Packages` or
// `Processes`, and is registered in `Shell+Filters.swift`. `Shell.init` receives the others, such
// as kubectl.
//
// Invariants:
// - A process resumes by running again from the start, so commands get all information through
//   `System` and let `Halt.suspended` propagate. `Halt.exit` carries an exit code and a message.
// - A command receives its whole standard input as one string. Pipeline stages run in sequence.
// - Work that grows with the input is charged with `System.spend`, and nesting is limited, so any
//   input stops at the same point on every machine.
// - A mistake gets the real program's error. A real feature that is not simulated gets a note
//   instead (`System.note`, `System.unsimulated`), as declared in `Limitations`.
//
// Terms:
// - Note: a `Limitation` shown to the learner, which says that a feature is not simulated.
// - Place: the workstation, machine or container where a command runs (`ProcessContext.Place`).
// - The disk: the learner's real disk, which shows through beneath the workstation's simulated
//   files and is never written. `System.simulatedFile` returns nil where only the disk can answer, and a
//   `DiskSurvey` lists its names and sizes without reading any contents.
// - Session: `ShellSession`, the variables, options and jobs that outlive a command line.
// - Word and field: a word is a token before expansion, and expands to any number of fields.
