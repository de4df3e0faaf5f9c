// The vocabulary of scoring, which sessions, transcripts and grades share. Start with `ScoredItem`:
// one step, question or task with its result.
//
// Scores are integers in thousandths of a point, and percentages with decimals are in thousandths
// of a percent, so that results are exact on every machine. `SessionSettings` holds everything
// outside the inputs that affects a session's output.
