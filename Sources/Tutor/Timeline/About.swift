// A world with its history. Start with `Timeline`.
//
// Every input from outside is an `Injection`, recorded with the number of events that preceded it.
// The world is deterministic, so any earlier state can be rebuilt by restoring a checkpoint and
// applying the same injections again. That works only if every change to the world goes through the
// timeline. Checkpoints affect speed and memory, but never results.
