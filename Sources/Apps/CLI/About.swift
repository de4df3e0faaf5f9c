// CLI defines kubestep's subcommands and their options, with swift-argument-parser. Start with
// `Main.run` in Kubestep.swift. `Commands` has a type for each subcommand.
//
// A command validates its options, and leaves the work to the targets below. To run a session, it
// typically gets a start record from `SessionPlanner`, opens it with `TerminalOpener`, and calls
// the driver's `run`. It ends with a specific exit code by throwing `ExitError`.
//
// Options marked `.private` are for kubestep's own worker processes, and are hidden from help.
