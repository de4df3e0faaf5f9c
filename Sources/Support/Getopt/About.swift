// Getopt parses the command lines of simulated programs. `Arguments` follows getopt_long(3), and
// `LongOptions` follows Go's flag package.
//
// The Data folder lists the flags of the real programs, so that kubestep can distinguish a mistyped
// flag from a real flag that is not simulated, which gets a `Limitation`. `FlagTables` describes
// the format of those files.
