// DevTools holds the hidden subcommands that the Makefile runs, which `DevCommands` lists: `bench`
// measures speed, `fuzz` looks for crashes and hangs, `integrity` checks that grading detects
// edited transcripts, `oracle` compares the simulation with results from Kubernetes, and
// `reference` generates two pages of the manual. The fuzzers' inputs depend only on the seed and
// the input's number, so every finding can be reproduced.
