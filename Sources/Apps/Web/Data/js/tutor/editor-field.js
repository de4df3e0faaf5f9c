import { CodeMirror } from "./codemirror.js";

/** The editor's text, in CodeMirror. */
export class CodeField {
  /**
   * @param {HTMLElement} parent
   * @param {object} owner
   * @param {(text: string) => void} owner.onChange
   * @param {(mode: string) => void} owner.onVimMode
   * @param {(isApplied: boolean) => void} owner.save
   */
  constructor(parent, owner) {
    /** True after Escape, when Tab moves the focus instead of indenting. */
    this.releasesTab = false;
    /** @type {unknown[]} The handles of the marked lines. */
    this.marked = [];
    const [save, apply] = [() => owner.save(false), () => owner.save(true)];
    this.editor = CodeMirror(parent, {
      lineNumbers: true,
      indentUnit: 2,
      tabSize: 8,
      smartIndent: false,
      // Full-width and no-break spaces become visible too.
      specialChars: new RegExp(`${CodeMirror.defaults.specialChars.source}|[\\u00a0\\u3000]`),
      extraKeys: {
        Tab: () => (this.editor.somethingSelected() ? this.editor.indentSelection("add") : this.insert("  ")),
        "Shift-Tab": () => this.editor.indentSelection("subtract"),
        Enter: () => (this.isInVimCommand() ? CodeMirror.Pass : this.breakLine()),
        "Ctrl-S": save,
        "Cmd-S": save,
        "Ctrl-Enter": apply,
        "Cmd-Enter": apply,
      },
    });
    this.editor.addOverlay({
      token: (stream) => {
        if (stream.sol() && stream.match(/^ +/)) return "indentation";
        stream.skipToEnd();
        return null;
      },
    });
    this.editor.getInputField().setAttribute("aria-describedby", "editor-help");
    this.editor.on("changes", () => owner.onChange(this.editor.getValue()));
    this.editor.on("vim-mode-change", ({ mode }) => owner.onVimMode(mode));
    this.editor.on("keydown", (_, event) => this.handleKey(event));
    new ResizeObserver(() => requestAnimationFrame(() => this.editor.refresh())).observe(parent);
  }

  /**
   * Starts at the first line, where `kubectl edit` explains why it has opened a text again.
   * @param {string} text
   */
  load(text) {
    this.mark([]);
    this.editor.swapDoc(CodeMirror.Doc(text, this.editor.getOption("mode")));
    this.editor.refresh();
  }

  /**
   * @param {string} name
   * @param {unknown} value
   */
  set(name, value) {
    if (this.editor.getOption(name) !== value) this.editor.setOption(name, value);
  }

  /** @param {number[]} lines Counted from 1. */
  mark(lines) {
    const { editor } = this;
    editor.operation(() => {
      for (const handle of this.marked) editor.removeLineClass(handle, "wrap", "has-problem");
      this.marked = lines
        .filter((line) => editor.getLine(line - 1) !== undefined)
        .map((line) => editor.addLineClass(line - 1, "wrap", "has-problem"));
    });
  }

  /** @param {number} line Counted from 1. */
  goTo(line) {
    this.editor.setCursor(line - 1, (this.editor.getLine(line - 1) || "").search(/[^ ]|$/));
    this.editor.focus();
  }

  isInVimCommand() {
    const { vim } = this.editor.state;
    return Boolean(vim && !vim.insertMode);
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (event.key === "Shift") return;
    const leaves = event.key === "Tab" && (this.editor.state.vim ? this.isInVimCommand() : this.releasesTab);
    this.releasesTab = event.key === "Escape";
    if (leaves || event.isComposing) Object.assign(event, { codemirrorIgnore: true });
  }

  /** Continues at the column of the line's key, or two further after a key that opens a block. */
  breakLine() {
    const cursor = this.editor.getCursor("from");
    const line = (this.editor.getLine(cursor.line) || "").slice(0, cursor.ch);
    const [lead] = /^ *(?:- +(?=\S+:(?: |$)))?/.exec(line) || [""];
    const opensBlock = /^ *[^ #].*:(?: +[|>][+-]?)? *$/.test(line);
    this.insert(`\n${" ".repeat(lead.length + (opensBlock ? 2 : 0))}`);
  }

  /** @param {string} text */
  insert(text) {
    this.editor.replaceSelection(text, "end", "+input");
  }
}
