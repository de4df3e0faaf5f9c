/** The teacher's page: `POST api/ACTION`, relative to the page. Every request also has `language`. Times are Unix seconds. */
interface TeacherActions {
  assignments: [request: {}, response: TeacherClass];
  overview: [request: { id: string }, response: TeacherOverview];
  /** Every student's grade in every assignment. It never waits for grading. */
  gradebook: [request: {}, response: TeacherGradebook];
  /** What the class got wrong at the first try. It never waits for grading. */
  reteach: [request: {}, response: TeacherReteaching];
  /** The gradebook as CSV. It waits for grading. */
  export: [request: {}, response: { name: string; base64: string }];
  /** Repeats the replays that failed, with a higher limit. */
  regrade: [request: {}, response: {}];
  /** Creates the file or changes the given fields. `version` is null for a new one, and `from` is the ID of one to copy. */
  save: [request: { fields: TeacherFields; version: string | null; from?: string; preview?: boolean }, response: TeacherSaved];
  /** Stores a zip of lessons or scenarios. */
  lessons: [request: { name: string; base64: string; encoding?: string; preview?: boolean }, response: TeacherSaved];
  close: [request: TeacherEdit, response: TeacherSaved];
  /** Undoes `close`. */
  reopen: [request: TeacherEdit, response: TeacherSaved];
  archive: [request: TeacherEdit, response: TeacherSaved];
  /** Undoes `archive`. */
  restore: [request: TeacherEdit, response: TeacherSaved];
  /** Adds minutes to one student's exam, or moves the student's deadline. */
  extend: [request: TeacherEdit & { learner: string; minutes?: number; until?: string }, response: TeacherSaved];
  /** Gives one student one more attempt, and with `until` a later deadline. */
  grant: [request: TeacherEdit & { learner: string; until?: string }, response: TeacherSaved];
  /** Lets an exam that has ended continue with its work, for this many minutes from now. */
  resume: [request: TeacherEdit & { learner: string; minutes: number }, response: TeacherSaved];
  /** Changes an accommodation, or without `values` removes it. "" removes one value. */
  accommodate: [request: TeacherEdit & { key: string; values?: TeacherAccommodation["values"] }, response: TeacherSaved];
  /** Replaces one decision, or several at once. */
  decide: [request: TeacherEdit & (TeacherDecision | { decisions: TeacherDecision[] }), response: TeacherSaved];
  /** Gives everyone full credit for a step, question or task, or with `remove` takes it back. */
  credit: [request: TeacherEdit & { item: string; remove?: boolean }, response: TeacherSaved];
  /** Replaces the roster, or without `base64` removes it. */
  roster: [request: { base64?: string; encoding?: string; preview?: boolean }, response: TeacherSaved];
  /** The inputs of two students, aligned. */
  compare: [request: { id: string; learners: string[] }, response: TeacherComparison];
  /** Builds a replay page, by default of the latest attempt. `url` is relative to the page. */
  replay: [request: { id: string; learner: string; attempt?: number }, response: { url: string }];
  /** Fills in the uploaded file, which is not stored. It waits for grading. */
  worksheet: [
    request: { id: string; name: string; base64: string; encoding?: string; column?: string; replace?: "zeros" | "all" },
    response: TeacherWorksheet,
  ];
}

interface TeacherEdit {
  id: string;
  /** Describes the change without storing it. */
  preview?: boolean;
}

/** Without `accept`, `percent`, `excused` and `comment`, it removes the decision. */
interface TeacherDecision {
  learner: string;
  accept?: string[];
  /** 0 to 100, with up to two decimals. */
  percent?: number | null;
  excused?: boolean;
  /** For the student; up to 1,000 characters. */
  comment?: string;
  /** The `basis` of the grade that the teacher saw. The decision is refused if it has changed since. */
  basis?: string;
}

/** The grade record, with what only a teacher sees. */
interface TeacherGrade extends StudentGrade {
  /** Decisions that would make the grade final, each with its result. */
  options: { label: string; accept: string[]; percent: number | null; result: number }[];
  decision: { accept: string[]; percent: number | null; excused?: boolean } | null;
  basis: string;
  /** Oldest first, numbered from 1. `score` is "" while it is unknown. */
  attempts: { score: string; started: number; isLate: boolean }[];
}

/** Background grading, in transcripts. It is complete when `done` equals `total`. */
interface TeacherGrading {
  done: number;
  total: number;
  /** Replays that `regrade` can repeat. */
  failed: number;
  /** Why grading cannot continue. */
  problem: string | null;
}

interface TeacherGradebook {
  assignments: { id: string; title: string; archived: boolean }[];
  students: {
    id: string;
    name: string;
    onRoster: boolean;
    /** By assignment ID. */
    grades: Record<string, TeacherGrade>;
    /** The sum of the final percentages. */
    total: number;
    /** Without the assignments from which the student is excused. */
    maximum: number;
    /** True if a grade is neither final nor excused. */
    incomplete: boolean;
  }[];
  maximum: number;
  grading: TeacherGrading;
}

interface TeacherReteaching {
  rows: ReteachingRow[];
  grading: TeacherGrading;
}

interface TeacherAccommodation {
  key: string;
  learners: string[];
  /** Only the fields that it has. `minutes` and `attempts` are totals, `resume` is in minutes, and times are as in `localTimes`. */
  values: Partial<Record<"extraMinutes" | "minutes" | "due" | "closes" | "attempts" | "resume", string>>;
  /** False if an ID matches nobody who has signed in or is on the roster. */
  isKnown: boolean;
}

interface TeacherComparison {
  /** `finished` is the time of the last input. */
  sides: { id: string; attempt: number; started: number; finished: number }[];
  /** Two cells each. A row with both cells is a match. */
  rows: ({ text: string; time: number; failed: boolean } | null)[][];
  /** True if only the first 1,000 inputs of each are shown. */
  isCut: boolean;
}

/** An assignment file's fields. Times are as written in the file, and "" removes a field. */
interface TeacherFields {
  id: string;
  title: string;
  mode: "lesson" | "quiz" | "exam";
  lesson: string;
  topics: string[];
  /** Questions or tasks. */
  count: string;
  minutes: string;
  pass: string;
  attempts: string;
  opens: string;
  due: string;
  closes: string;
  solutions: string;
  /** Percent off for each started day. "" holds late work, 0 accepts it, and 100 counts the score at the deadline. */
  latePenalty: string;
  /** "open" or "closed". */
  docs: string;
}

interface TeacherAssignment {
  fields: TeacherFields;
  file: string;
  /** A digest of the file, so that a save cannot undo another change. */
  version: string;
  phase: "upcoming" | "open" | "closed";
  /** True if `reopen` applies. */
  isClosedByTeacher: boolean;
  isArchived: boolean;
  /** The times in `fields` on the class's clock, as `YYYY-MM-DDTHH:MM`. A time that is sent in this form is read on that clock. */
  localTimes: Record<"opens" | "due" | "closes" | "solutions", string>;
  /** Why the file is invalid, in which case `fields` is its last good version. */
  problem: string | null;
}

interface TeacherChange {
  action: string;
  time: number;
  teacher: string;
  assignment: string;
  summary: string;
}

interface TeacherClass {
  now: number;
  /** The class's time zone, or "" if it has none. */
  zoneName: string;
  /** Its offset from UTC, such as "+08:00". */
  zone: string;
  /** Its offsets before the clock changes of the last five years, oldest first. */
  earlierZones: { until: number; zone: string }[];
  assignments: TeacherAssignment[];
  /** Files that have no good version. */
  broken: { file: string; problem: string }[];
  choices: Record<"lesson" | "quiz" | "exam", { id: string; name: string }[]>;
  /** Empty without a roster. `extraTime` is a percentage of each exam's minutes. */
  roster: { id: string; name: string; extraTime: number; extraDays: number }[];
  /** Work whose assignment ID no file has. */
  unassigned: { id: string; learners: string[] }[];
  /** The latest first. */
  changes: TeacherChange[];
}

/** Either `problem` is set and nothing has changed, or the change is stored. */
interface TeacherSaved {
  problem: { field: string | null; message: string } | null;
  /** Sentences about the result, such as the end time; only in a preview. */
  effects?: string[];
  warnings?: string[];
  /** The grades that would change, each as a percentage or a state. */
  grades?: { learner: string; assignment: string; before: string; after: string }[];
}

interface TeacherStudent {
  id: string;
  name: string;
  grade: TeacherGrade;
  /** This and the fields below describe the latest attempt. */
  state: "new" | "in-progress" | "finished" | "expired";
  /** The title of the current step, question or task. */
  step: string;
  stepNumber: number;
  stepCount: number;
  /** Why the student seems stuck; null if not. */
  stuck: string | null;
  lastInput: number | null;
  /** When a running exam ends. */
  ends: number | null;
  /** The recorded score, which only grading verifies. */
  score: number | null;
  maximum: number;
  attempt: number;
  attempts: number | null;
  /** The student's window in words if it is not the standard one, or "". */
  remark: string;
}

interface TeacherOverview {
  now: number;
  students: TeacherStudent[];
  accommodations: TeacherAccommodation[];
  /** The IDs of the items for which everyone gets full points. */
  fullCredit: string[];
  /** Decisions whose ID matches no student. `decide` removes them. */
  unmatchedDecisions: { learner: string; summary: string }[];
  /** Unusually similar runs. Being listed holds no grade. */
  similar: { learners: string[]; shared: number; total: number }[];
  grading: TeacherGrading;
  /** The recorded results, for the class report's grid. */
  report: ReportData;
  /** The same for each student's first attempt. */
  firstAttempts: ReportData;
  /** In first attempts, the most common first. */
  wrongAnswers: { step: string; answer: string; students: number }[];
}

interface TeacherHeld {
  /** The ID to decide about; null if no decision can fill in this row. */
  learner: string | null;
  name: string;
  reasons: string[];
  /** The flags that can be accepted. */
  flags: string[];
  percent: number | null;
  percentAtDeadline: number | null;
}

interface TeacherWorksheet {
  /** Set if the file was refused. */
  problem: string | null;
  /** The columns to choose from, if the column is ambiguous. */
  columns: string[];
  summary: string;
  held: TeacherHeld[];
  /** How many cells kept a zero, or another number, that differs from the final grade. */
  replaceable: { zeros: number; others: number };
  name: string;
  base64: string;
}
