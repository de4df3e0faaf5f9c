// Typography lays out English and Chinese text for a terminal. All widths are terminal columns, as
// measured by `DisplayWidth`, in which a Chinese character takes two.
//
// *Wrapping* fills a paragraph and collapses its spaces. *Folding* breaks a line that is too wide
// and keeps its spaces, and `RowFolding` does so for the tables in a program's output.
// `TerminalSanitizer` makes untrusted text safe to print.
