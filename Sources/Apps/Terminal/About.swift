// Terminal reads lines and keys from the user's real terminal, and writes text to it. It knows
// nothing about sessions or the simulation.
//
// Text for the terminal passes through `TerminalSanitizer`, in `StyledText` or `Output`, so that
// control characters from a lesson, a transcript or a simulated program cannot control it.
//
// The line editor is libedit. The C target `CEditShim`, whose functions start with `ce_`, wraps
// libedit and adds what it lacks:
// - It draws suggestions, because libedit cannot style text.
// - It redraws long commands, because libedit miscounts rows and ignores the terminal's reflow
//   after a resize.
// - It has its own history search, and its own undo because libedit offers undo only in vi mode.
//
// Start with `LineSource` for input, `Output` for output, and `TerminalProfile` for the terminal's
// capabilities.
