// Simulation provides the building blocks of a deterministic discrete-event simulation: time
// (`Instant`), seeded randomness (`Random`), the `EventQueue`, and a program's `Tape` of responses.
//
// A *snapshot* is a copy of the simulation's value. Snapshots are frequent, so the queue and the
// paged collections share storage between copies, and a later write duplicates only a small part.
// `Deferred` and `DeferredFile` are the only shared mutable objects, and each always returns the
// same content. Start with EventQueue.swift, then read PagedArray.swift.
