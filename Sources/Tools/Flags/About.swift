// Command-line parsing for the simulated Go clients, such as kubectl, docker and helm. It
// reproduces the rules and error messages of Go's Cobra (subcommands) and pflag (flags).
//
// `CommandTree` finds the subcommand that a line names. `FlagParser` then parses the remaining
// arguments against that command's `FlagSpec` list, and returns `ParsedFlags`. The shell's Linux
// commands use getopt rules instead, from the `Getopt` target.
