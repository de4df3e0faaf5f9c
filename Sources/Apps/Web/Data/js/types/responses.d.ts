/** The responses to `POST api/ACTION`. That of `view` depends on its path, like the live view's. */
interface TutorResponses {
  course: CourseData;
  replay: ReplayStop[];
  start: EmptyResponse;
  open: TutorState | { go: string };
  state: TutorState | { go: string };
  input: TutorState;
  interrupt: EmptyResponse;
  close: EmptyResponse;
  complete: { text: string; summary: string }[];
  check: DraftProblem[];
  files: StoredFile[];
  upload: StoredFile[];
  delete: StoredFile[];
  download: FileContent;
  transcript: FileContent;
  page: FileContent;
  preview: PreviewStatus;
  /** Whether a scenario works; empty if that is not known. */
  verdict: { text: string };
}

type EmptyResponse = Record<string, never>;

interface StoredFile {
  name: string;
  size: number;
}

interface FileContent {
  /** Base64. */
  data: string;
}

/** What `WebRoutes` embeds in the teacher's page. */
interface TeacherSettings extends Pick<TutorSettings, "isHosted" | "isLanguageChosen" | "defaults"> {
  teacher: string;
}
