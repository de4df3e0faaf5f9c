// Patterns implements shell globs (`Glob`), path globs (`PathPattern`) and regular expressions
// (`Regex`, which compiles the `Expression` that `ExpressionReader` parses).
//
// Matching counts its steps in an `Effort` instead of measuring time, so that an expensive pattern
// stops at the same point on every machine. Back-references are not supported.
//
// Swift's `Regex` backtracks without a limit.
