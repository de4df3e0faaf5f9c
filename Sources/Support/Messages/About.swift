// Messages holds `Text`, a message in English and Chinese, and `Limitation`, the note that the
// tutor shows when a learner uses a valid feature that kubestep does not simulate.
//
// The wording of the notes is in the Data folder, whose format `LimitationFile` describes. Code
// looks a note up in a `LimitationTable`, and the manual's list comes from the same tables.
// `RowFile` reads the line-based data files of this and other targets. Start with Limitation.swift.
