/** A text in English and Chinese. */
type ReportText = [string, string];

type ReportStatus =
  | "verified"
  | "unverified"
  | "wrong-assignment"
  | "modified"
  | "unreadable"
  | "missing";

type ReportOutcome =
  | "passed"
  | "failed"
  | "skipped"
  | "mispredicted"
  | "stopped"
  | "open"
  | "unchecked"
  | "earlier";

/** One student's result at one step. `step` is an index into the steps of the row's group. */
type ReportCell = [
  step: number,
  outcome: ReportOutcome,
  attempts: number,
  hints: number,
  sawSolution: boolean,
  score: number,
  maximum: number
];

interface ReportRow {
  /** The roster ID, or else the ID in the transcript. */
  id: string;
  name: string;
  file: string;
  status: ReportStatus;
  /** Null if there is nothing to pass, as in a sandbox, or no result yet. With `byStudent`, the grade decides. */
  passed: boolean | null;
  /** True if the score is verified and was not earned with `--solve`. */
  credited: boolean;
  /** True if the cells count toward the statistics of each step. */
  counted: boolean;
  /** The replayed score; null if there is none. */
  score: number | null;
  maximum: number;
  /** The replayed share of the maximum. */
  percent: number | null;
  /** `percent`, if it counts for the submitter. */
  credit: number | null;
  /** The student's grade record, if the row has one. */
  grade: StudentGrade | null;
  /** False for a file that counts for nobody in the class. */
  hasStudent: boolean;
  /** The lines that say how to settle a held grade, in the report's `language`. */
  suggestion: string[];
  /** The student's attempts that have no row. */
  others: { file: string; replay: string | null }[];
  /** Set if the work continued past the deadline. */
  scoreAtDeadline?: number | null;
  /** In percent. */
  passMark: number;
  seconds: number | null;
  flags: string[];
  /** In the report's `language`. */
  remarks: string[];
  /** The file name of the replay page. */
  replay: string | null;
  /** An index into the report's groups. */
  group: number | null;
  cells: ReportCell[];
}

interface ReportStep {
  id: string;
  kind: string;
  title: ReportText;
}

/** A lesson, quiz or exam. */
interface ReportGroup {
  title: ReportText;
  steps: ReportStep[];
}

/** What `ClassReport` writes. */
interface ReportData {
  assignment: string;
  title?: string;
  due: string;
  language: PageLanguage;
  version: string;
  /** True if each row stands for a student, and false if it stands for a file. */
  byStudent: boolean;
  rows: ReportRow[];
  groups: ReportGroup[];
  /** Only in `grade --format html`. */
  reteach?: ReteachingRow[];
}

type ReportLevel = "solved" | "helped" | "stuck" | "mispredicted" | "open";

/** A column of a grid, with the number of students at each level. */
interface ReportColumn {
  step: ReportStep;
  index: number;
  levels: Record<ReportLevel, number>;
  reached: number;
  hints: number;
  solutions: number;
}

/** The order and the filter, which survive a change of language. */
interface ReportState {
  column: number;
  isDescending: boolean;
  filter: string;
}

/** The table rows that show each submission. */
type ReportLines = Map<ReportRow, HTMLTableRowElement>;

/** A lesson step, with how the class did at the first try at what it teaches. */
interface ReteachingRow {
  title: ReportText;
  /** The URL of a page that plays the lesson without any student's work. */
  page: string | null;
  step: string;
  tries: number;
  right: number;
  /** The commonest wrong answer or failed goal. `item` is its quiz question or exam task. */
  mistake: { text: ReportText; isGoal: boolean; count: number; item: ReportText | null } | null;
}
