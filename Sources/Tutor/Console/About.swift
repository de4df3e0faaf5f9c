// The Console target runs one input line against a simulated world. It does no I/O: the caller
// submits a line, advances it, supplies the files that it requests and drains its output.
//
// A line is either a debugger command, which the console runs itself, or a shell command, which
// becomes a process in the world. Every limit on a line counts simulated time, events or program
// steps, so a replay stops the line at the same point on every machine.
//
// Terms:
// - Verb: a debugger command such as `why`, `undo` or `unplug`. See `ConsoleVerb`.
// - Tutor command: any command that a real machine lacks, including the verbs. See `CommandTable`.
// - Look: a trial run of a line on a paused copy of the world. If the line proves to be read-only,
//   its output is shown, and it takes no simulated time and leaves nothing to undo.
// - Worker: the process that the foreground process waits for, such as the job behind `fg`.
// - Piece: a chunk of a process's standard output or standard error.
// - Effort: a count of the steps that simulated programs have executed.
// - Workstation: the learner's simulated machine. The disk is the learner's real one.
//
// Start with `Console.perform` in Console.swift, and then read Console+Running.swift.
//
// Folders:
// - Verbs: the debugger commands.
// - Commands: the command tables and control words that all session types share.
// - Looking: read-only lines, and the prompt during a packet trace.
// - Completion: Tab completion.
// - Drafts: checks of the YAML or Dockerfile that is open in an editor.
// - Limitations: notes about features that are not simulated, and hints about mistyped characters.
// - Worlds: the world file format and the built-in worlds.
