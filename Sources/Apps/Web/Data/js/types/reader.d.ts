/** What `ReaderScript` produces. Screen N has frame N. */
interface ReaderScript {
  title: string;
  screens: ReaderScreen[];
  pictures: RecordedPictures;
}

interface ReaderScreen {
  /** After a guess, the guess's own blocks take their place. */
  blocks: ProseBlock[];
  /** `result` is the output of a command that a pause asks for. */
  awaits: "continue" | "guess" | "solution" | "result";
  /** True if a guess is one of the lettered options. */
  hasChoices: boolean;
  guesses: ReaderGuess[];
}

interface ReaderGuess {
  answer: string;
  blocks: ProseBlock[];
  /** True if the question allows another try. */
  staysOpen: boolean;
}

/** The demonstration on the site's index page, by language and by the node that fails. */
type SiteFailures = Record<PageLanguage, Record<string, ReplayStop[]>>;
