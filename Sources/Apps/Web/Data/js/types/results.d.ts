/** A session's result, or one of its domains, tasks, questions or key points. Scores are in thousandths of a point. */
interface Scorecard {
  id: string;
  title: ProsePart[];
  note: string;
  score: number;
  maximum: number;
  /** In percent. */
  passMark?: number;
  hasPassed?: boolean;
  lesson?: string;
  step?: string;
  /** Every step to study, if there are several. */
  links?: Scorecard[];
  details: ProseBlock[];
  domains: Scorecard[];
  rows: Scorecard[];
}

interface ProseScorecard {
  kind: "scorecard";
  of: "lesson" | "quiz" | "interview" | "exam" | "keyPoints";
  card: Scorecard;
}

type RecipeText = [english: string, chinese: string];

interface SandboxRecipe {
  name: RecipeText;
  about: RecipeText;
  commands: string[];
  /** A machine that the cluster must have. */
  needs?: string;
}
