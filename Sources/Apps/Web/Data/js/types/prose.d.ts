type ProsePart = [kind: "text" | "emphasis" | "code" | "command" | "link", text: string, url?: string];

/** A `Passage`, or preformatted output. All strings are plain text. */
type ProseBlock =
  | { kind: "heading" | "change"; marker: string; text: string }
  | { kind: "paragraph"; marker: string; style: string; parts: ProsePart[]; role: "statement" | "instruction" | "success" }
  /** `of` pairs a question's options with its verdict. */
  | { kind: "choice"; marker: string; parts: ProsePart[]; of: string }
  | { kind: "subheading"; level: number; parts: ProsePart[] }
  | { kind: "rule" }
  | { kind: "image"; text: string; url: string }
  | { kind: "details"; parts: ProsePart[]; blocks: ProseBlock[] }
  | { kind: "annotated"; block: ProseBlock; depth: number; actions: { kind: "copy" | "run" | "interruptAndRun"; code: string; line: string }[] }
  | ProseVerdict
  | ProseScorecard
  | { kind: "table"; rows: ProsePart[][][]; alignments: string[] }
  | { kind: "code" | "command" | "failure"; text: string }
  | { kind: "picture"; text: string; isPause?: boolean }
  | { kind: "drawing"; text: string; wide: string }
  | { kind: "why"; rows: WhyRow[] }
  /** Recorded lines that only a terminal needs. */
  | { kind: "omitted" }
  /** `wide` has the characters that take two columns. */
  | { kind: "output"; runs: [style: string, text: string][]; wide: string };

/** `given` is empty if the question was skipped, and `right` while it allows another try. */
interface ProseVerdict {
  kind: "verdict";
  style: "right" | "wrong" | "note";
  remark: string;
  truth: string;
  form: "number" | "word" | "list" | "choice" | "choices" | "order" | "match";
  given: string[];
  right: string[];
  of: string;
}

/** `Reasoning.Row`. */
interface WhyRow {
  role: "cause" | "waiting" | "repaired" | "fix" | "note" | "choice" | "remark" | "goal" | "healthy" | "caption" | "evidence" | "preformatted" | "reason" | "effect";
  label: string;
  parts: ProsePart[];
  detail: string;
  things: string[];
}
