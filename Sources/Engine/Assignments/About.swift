// The assignment file, in which a teacher assigns a lesson, a quiz or an exam. Start with
// `AssignmentFile`. `docs/reference/fields.md` describes the fields.
//
// The file has a `Schedule` for the class, *accommodations* that give specific students more time
// or attempts, and *decisions* that settle individual grades. `Enrollment` adds the rosters' data.
// `StudentWindow` combines the schedule and the accommodations into the limits for one student.
// Nothing here reads a clock: callers pass Unix times and the time zone.
