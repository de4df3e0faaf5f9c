/** What `WebRoutes` embeds. */
interface TutorSettings {
  learner: string;
  isHosted: boolean;
  isTeacher: boolean;
  /** The session that `kubestep preview` opens. */
  preview: string | null;
  defaults: WorkDefaults;
  /** In bytes. */
  uploadLimit: number;
  /** True if the page's initial language comes from an option or the server's locale. */
  isLanguageChosen: boolean;
}

interface PreviewStatus {
  /** Grows with each reload. */
  version: number;
  /** The session that the last reload began. */
  session: string | null;
  problem: string | null;
  findings: string[];
  isChecking: boolean;
  hasPassed: boolean;
}

interface TutorTurn {
  n: number;
  prompt: string;
  input: string | null;
  blocks: ProseBlock[];
  isTruncated: boolean;
  clearsScreen: boolean;
  hasFailed: boolean;
}

/** Each `line` is what its button types. */
interface TutorControls {
  actions: { label: string; line: string; isPrimary: boolean; warning: string }[];
  choices?: { form: "choice" | "choices" | "order" | "match"; letters: string[] };
  checklist: { parts: ProsePart[]; isMet: boolean }[];
  tasks: { label: string; line: string; weight: number; isCurrent: boolean; isOpened: boolean; isFlagged: boolean }[];
}

/** An input that the server has not acknowledged. */
interface TutorInput {
  id: string;
  kind: "text" | "interrupt" | "end";
  text: string;
  /** The position that the learner saw. An input that was typed ahead gets it when its turn comes. */
  position?: string;
  /** The ID of the editor that `edited` answers. */
  editor?: string;
  edited?: string;
  action?: DraftAction;
}

interface TutorEdit {
  id: string;
  name: string;
  text: string;
  input: TutorInput;
}

interface TutorState {
  /** Changes when the server has replayed the session, which starts a new log and new frames. */
  epoch: string;
  revision: number;
  position: string;
  title: string;
  language: PageLanguage;
  prompt: string;
  /** Names the exam task and the machine or shell that lines go to. */
  place: string;
  folder: string;
  isAtShell: boolean;
  /** The exit code of the last line. */
  exit: number;
  /** Only the turns and frames that the request lacked. */
  turns: TutorTurn[];
  frames: FrameSummary[];
  firstFrame: number;
  controls: TutorControls;
  hasPicture: boolean;
  isOver: boolean;
  millisecondsLeft?: number;
  /** Only "done" acknowledges an input. A "stale" one did not run. */
  outcome: "done" | "running" | "editing" | "asking" | "stale";
  progress?: string;
  /** The end of the input, if it is not a whole command yet. */
  draft?: string;
  editor?: TutorEdit;
  /** Whether to keep waiting for a loop. The reply is sent like the text of an editor. */
  question?: Pick<TutorEdit, "id" | "input" | "text">;
  /** The session to go to, or "" for the course page. The reply to opening an assigned lesson has nothing else. */
  go?: string;
}

type WorkState = "new" | "in-progress" | "unfinished" | "expired" | "passed" | "not-passed";

interface CourseWork {
  session: string;
  title: string;
  state: WorkState;
  score: string;
}

interface CourseLesson extends CourseWork {
  id: string;
  /** The session of the assignment that its links open. */
  assignment: string | null;
  summary: string;
  group: string;
  /** 0 if the lesson's file is broken. */
  minutes: number;
  parts: { title: Record<PageLanguage, string>; minutes: number }[];
  /** How often the lesson names each kind of thing. */
  subjects: Record<string, number>;
  isScenario: boolean;
  isOnTrack: boolean;
  isNext: boolean;
  /** The titles of the prerequisites that are not passed. */
  needs: string[];
}

/** One student's grade in one assignment. */
interface StudentGrade {
  state: "not-started" | "in-progress" | "grading" | "held" | "missing" | "final" | "excused";
  /** Null unless the state is `final`. */
  percent: number | null;
  /** What the attempt that counts earns so far, without a decided grade. */
  earned: number | null;
  /** The attempt that counts, from 1. */
  attempt: number | null;
  reason: string;
  /** The teacher's comment. */
  comment: string;
}

interface CourseAssignment extends CourseWork {
  summary: string;
  isTimed: boolean;
  pass: number;
  attempt: number;
  attempts?: number;
  canRestart: boolean;
  /** Only on a class server. `score`, and `state` once no attempt is running, follow it. */
  grade?: StudentGrade;
  /** True for a teacher, whose attempts have no schedule and are not graded. */
  isTrial: boolean;
  phase: "upcoming" | "open" | "closed";
  /** True on a class server. Elsewhere, work that has begun can continue after `closes`. */
  isEnforced: boolean;
  /** Unix seconds. `solutions` is set only while they are withheld. */
  opens?: number;
  due?: number;
  closes?: number;
  solutions?: number;
  isOverdue?: boolean;
}

interface CoursePractice {
  session: string;
  title: string;
  canResume: boolean;
  /** True while an assignment keeps some of its questions or tasks closed. */
  isLimited: boolean;
  topics: { id: string; name: string }[];
  /** The ID of the topic to preselect. */
  topic: string;
  /** The default comes first. */
  counts: number[];
  /** The score of the last finished exam. */
  lastPercent: number | null;
}

interface CourseAdvice {
  command: string;
  kind: "resume" | "lesson" | "study" | "retry" | "review" | "exam" | "interview";
  title: string;
  reason: string;
  /** An exam's topic, or a lesson as `ID` or `ID@STEP`. */
  target: string;
}

interface CourseExam {
  tasks: { id: string; percent: number }[];
  date: string;
  title: string;
  /** An ID; empty for practice. */
  assignment: string;
  percent: number;
  passed: boolean;
}

interface CourseDomain {
  id: string;
  exam: string;
  name: string;
  /** Null if no task was tried. */
  percent: number | null;
  tried: number;
  untried: string[];
  tasks: number;
  history: { date: string; percent: number }[];
}

interface CourseMiss {
  id: string;
  title: Record<PageLanguage, string>;
  lesson: string;
  step: string;
  topic: string;
  weight: number;
  faults: string[];
  study: { lesson: string; step: string }[];
}

/** The output of `kubestep progress --json`. */
interface CourseProgress {
  lessons: { id: string; title: string; state: string; score: number; maximum: number; part?: number; parts?: number }[];
  exams: CourseExam[];
  domains: CourseDomain[];
  missed: CourseMiss[];
  next: CourseAdvice[];
  tracks: { id: string; title: string; on: boolean }[];
}

interface CourseData {
  title: string;
  /** The server's time in Unix seconds. */
  now: number;
  isExamInProgress: boolean;
  assignments: CourseAssignment[];
  brokenAssignments: string[];
  lessons: CourseLesson[];
  practice: CoursePractice[];
  /** Null during an exam. */
  progress: CourseProgress | null;
}
