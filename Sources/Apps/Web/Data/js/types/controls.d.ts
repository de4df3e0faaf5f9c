/** A step or a question in the step bar. Points are in thousandths. */
interface TutorStep {
  id: string;
  title: string;
  outcome: "open" | "passed" | "failed" | "skipped" | "earlier" | "unchecked";
  score: number;
  maximum: number;
  isCurrent: boolean;
  /** Empty if the step cannot be visited. */
  line: string;
  /** The heading of the part that the step begins, or empty. */
  part: string;
}

interface TutorControls {
  steps: TutorStep[];
  hintCost: number;
}

interface TutorState {
  isLesson: boolean;
  isStudy: boolean;
  shortPrompt: string;
}
