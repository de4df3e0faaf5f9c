type ProsePart = [kind: "text" | "emphasis" | "code", text: string];

/** A `Passage`, or preformatted output. All strings are plain text. */
type ProseBlock =
  | { kind: "heading" | "change"; marker: string; text: string }
  | { kind: "paragraph"; marker: string; style: string; parts: ProsePart[] }
  | { kind: "choice"; marker: string; parts: ProsePart[] }
  | { kind: "table"; rows: ProsePart[][][]; alignments: string[] }
  | { kind: "code" | "command" | "picture"; text: string }
  /** `wide` has the characters that take two columns. */
  | { kind: "output"; runs: [style: string, text: string][]; wide: string };
