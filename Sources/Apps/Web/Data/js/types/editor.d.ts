type DraftFormat = "yaml" | "dockerfile" | "";

/** A text in the editor. It outlives the command that opened it. */
interface Draft {
  id: string;
  /** The file's path as it was typed, or the temporary name of `kubectl edit`. */
  path: string;
  text: string;
  /** The text of the file or object when it was last read or saved. */
  base: string;
  /** The command that waits for this text. */
  edit: TutorEdit | null;
  /** The words that open it again, without a file's path. Empty if other commands wait behind it. */
  opener: string;
  isObject: boolean;
  /** True if `edit` offers a text that the API server has refused. */
  isRetry?: boolean;
  /** Where it was opened. A pasted manifest has no location until it is saved. */
  location: { place: string; folder: string } | null;
  /** What Vim's `:w` has set aside, where saving would end the command. */
  written?: string;
}

/** What an input does for a draft. */
interface DraftAction {
  draft: string;
  /** The text to save. Without it, the input leaves the file or object as it is. */
  text?: string;
  then: "close" | "stay" | "apply";
  /** True if the page typed the command. */
  isReopened?: boolean;
}

/** A result of the `check` request. */
interface DraftProblem {
  line: number;
  message: string;
  fix: string;
}

interface CodePosition {
  line: number;
  ch: number;
}

interface CodeStream {
  sol(): boolean;
  match(pattern: RegExp): unknown;
  skipToEnd(): void;
}

/** The parts of CodeMirror 5 that the page uses. */
interface CodeMirrorEditor {
  state: { vim?: { insertMode: boolean } | null };
  on(event: "changes", listener: () => void): void;
  on(event: "keydown", listener: (editor: unknown, event: KeyboardEvent) => void): void;
  on(event: "vim-mode-change", listener: (change: { mode: string }) => void): void;
  addOverlay(mode: { token(stream: CodeStream): string | null }): void;
  getOption(name: string): unknown;
  setOption(name: string, value: unknown): void;
  getValue(): string;
  getLine(line: number): string | undefined;
  swapDoc(document: unknown): void;
  getCursor(end?: "from"): CodePosition;
  setCursor(line: number, ch: number): void;
  somethingSelected(): boolean;
  replaceSelection(text: string, select: "end", origin: string): void;
  indentSelection(how: "add" | "subtract"): void;
  addLineClass(line: number, where: "wrap", name: string): unknown;
  removeLineClass(line: unknown, where: "wrap", name: string): void;
  getInputField(): HTMLElement;
  operation(work: () => void): void;
  refresh(): void;
  focus(): void;
}

declare module "codemirror/lib/codemirror.js" {
  const CodeMirror: {
    (parent: HTMLElement, options: object): CodeMirrorEditor;
    Doc(text: string, mode: unknown): unknown;
    Pass: object;
    defaults: { specialChars: RegExp };
    Vim: {
      defineEx(name: string, prefix: string, run: (editor: unknown, call: { argString?: string }) => void): void;
      map(keys: string, command: string, mode: string): void;
    };
  };
  export default CodeMirror;
}
