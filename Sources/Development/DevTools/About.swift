// DevTools is `kubestep-dev`, a second program that the Makefile runs and no package ships. `bench`
// measures speed, `fuzz` looks for crashes and hangs, `integrity` checks that grading detects
// edited transcripts, and `oracle` compares the simulation with results from Kubernetes. The
// fuzzers' inputs depend only on the seed and the input's number, so every finding can be
// reproduced.
