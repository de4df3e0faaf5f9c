/** What `TranscriptPage` embeds. A position is the number of inputs that have been played. */
interface Recording {
  title: string;
  learner: string;
  /** The start in Unix seconds, and the recorded points, such as "7.5/10". */
  summary: { date?: number; score?: string };
  terminal: RecordedTerminal;
  /** The passages in each turn's output. Later turns may have no entry. */
  prose: RecordedPassage[][];
  /** In ascending order of position. */
  marks: RecordedMark[];
  pictures: RecordedPictures;
  notices: { english: string; chinese: string; isWarning: boolean }[];
}

interface RecordedTerminal {
  columns: number;
  /** The opening, then one turn for each input. */
  turns: RecordedTurn[];
  /** The characters on the screen that take two columns. */
  wide: string;
}

/** The only control characters left are newlines, tabs and SGR (color) sequences. */
interface RecordedTurn {
  before?: string;
  prompt?: string;
  input?: string;
  output: string;
}

type RecordedPassage = [firstLine: number, lineCount: number, block: ProseBlock];

type MarkKind = "task" | "hint" | "solution" | "help" | "study" | "skipped" | "wrong" | "failed" | "lost";

interface RecordedMark {
  kind: MarkKind;
  /** The position. */
  at: number;
  text: string;
  /** The right answer, after a wrong one. */
  truth?: string;
  /** The ID of its step or question. */
  id?: string;
}

/** Distinct values: scalars, or a tag (0 array, 1 object, 2 lines) and indices of other entries. */
type ValuePool = (string | number | boolean | null | number[])[];

interface RecordedPictures {
  pool: ValuePool;
  /** The pool index of each position's frame. Later positions may have none. */
  frames: number[];
  /**
   * `updates` holds groups of four: a position, the pool indices of an ID and of its new text, and 1
   * if the text is dated, which means that it may have changed by the next of the `moves`.
   */
  details: { field: "yaml" | "changes" | "why"; pool: ValuePool; updates: number[] }[];
  /** The positions at which time passed or the world changed. */
  moves: number[];
  /** The number of leading frames that have details. */
  detailedFrames: number;
  /** `entries` holds triples: a position, a change's index, and the pool index of its scenes. */
  changeScenes: { pool: ValuePool; entries: number[] };
}
