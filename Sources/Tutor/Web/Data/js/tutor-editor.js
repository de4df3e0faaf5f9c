"use strict";

/** The editor of `vi`, `nano` and `kubectl edit`. Its text survives a reload until it is saved. */
class TutorEditor {
  /**
   * @param {TutorStorage} storage
   * @param {(edit: TutorEdit, text: string) => void} finish
   */
  constructor(storage, finish) {
    this.storage = storage;
    this.finish = finish;
    /** @type {TutorEdit | null} */
    this.edit = null;
    /** True after Escape, when Tab moves the focus instead of indenting. */
    this.releasesTab = false;
    this.name = el("h2");
    this.lines = el("pre", { class: "editor-lines", "aria-hidden": true });
    this.field = el("textarea", { ...PLAIN_FIELD, wrap: "off", "aria-describedby": "editor-help" });
    this.help = el("footer", { id: "editor-help" });
    this.saveButton = tutorButton("", () => this.save(), { class: "primary" });
    this.cancelButton = tutorButton("", () => this.cancel());
    this.element = el(
      "section",
      { class: "tutor-editor", hidden: true },
      el("header", null, this.name, this.cancelButton, this.saveButton),
      el("div", { class: "editor-body" }, this.lines, this.field),
      this.help
    );
    this.field.addEventListener("keydown", (event) => this.handleKey(event));
    this.field.addEventListener("scroll", () => (this.lines.scrollTop = this.field.scrollTop));
    this.field.addEventListener("input", () => {
      this.numberLines();
      if (this.edit) storage.set("edited", { name: this.edit.name, text: this.field.value });
    });
    onLanguage(() => this.label());
    this.label();
  }

  label() {
    setText(this.saveButton, tr("Save and close", "保存并关闭"));
    setText(this.cancelButton, tr("Cancel", "取消"));
    this.field.setAttribute("aria-label", tr("Editor", "编辑器"));
    setText(
      this.help,
      tr(
        "Ctrl-S saves. Tab and Shift-Tab change the indentation. Escape, then Tab, leaves the text.",
        "Ctrl-S 保存。Tab 和 Shift-Tab 调整缩进。先按 Esc 再按 Tab 可移出文本框。"
      )
    );
  }

  /**
   * @param {TutorEdit} edit
   * @returns {boolean} False if it was open already.
   */
  open(edit) {
    if (this.edit && this.edit.id === edit.id && this.edit.input.id === edit.input.id) return false;
    this.edit = edit;
    const draft = this.storage.get("edited");
    this.field.value = draft && draft.name === edit.name ? draft.text : edit.text;
    setText(this.name, edit.name);
    this.numberLines();
    return true;
  }

  /** Goes to the first line, where `kubectl edit` explains why it has opened the text again. */
  focus() {
    this.field.setSelectionRange(0, 0);
    this.field.focus();
    this.field.scrollTo(0, 0);
  }

  /** @param {boolean} isSaved True if the server has the text, so that the draft can go. */
  close(isSaved) {
    this.edit = null;
    if (isSaved) this.storage.set("edited", null);
  }

  /** A text area turns CRLF into LF, which must not count as a change. */
  isChanged() {
    return this.edit !== null && this.field.value !== this.edit.text.replace(/\r\n?/g, "\n");
  }

  save() {
    if (!this.edit) return;
    const text = this.field.value;
    // Like vi and nano, it ends the last line.
    this.finish(this.edit, this.isChanged() ? text + (/[^\n]$/.test(text) ? "\n" : "") : this.edit.text);
  }

  cancel() {
    if (!this.edit || (this.isChanged() && !confirm(tr("Discard your changes?", "要放弃修改吗？")))) return;
    this.finish(this.edit, this.edit.text);
  }

  numberLines() {
    setText(this.lines, this.field.value.split("\n").map((_, index) => index + 1).join("\n"));
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (isComposing(event) || event.key === "Shift") return;
    const releasesTab = this.releasesTab;
    this.releasesTab = event.key === "Escape";
    if ((event.ctrlKey || event.metaKey) && ["s", "Enter"].includes(event.key)) this.save();
    else if (event.key === "Tab" && !releasesTab) this.indent(event.shiftKey);
    else if (event.key === "Enter") this.breakLine();
    else return;
    event.preventDefault();
  }

  lineStart() {
    return this.field.value.slice(0, this.field.selectionStart).lastIndexOf("\n") + 1;
  }

  /** Continues at the column of the line's key, or two further after a key that opens a block. */
  breakLine() {
    const line = this.field.value.slice(this.lineStart(), this.field.selectionStart);
    const [lead] = /^ *(?:- +(?=\S+:(?: |$)))?/.exec(line) || [""];
    const opensBlock = /^ *[^ #].*:(?: +[|>][+-]?)? *$/.test(line);
    this.insert(`\n${" ".repeat(lead.length + (opensBlock ? 2 : 0))}`);
  }

  /** @param {boolean} isOutdent */
  indent(isOutdent) {
    const { value, selectionStart, selectionEnd } = this.field;
    const isCaret = selectionStart === selectionEnd;
    if (isCaret && !isOutdent) return this.insert("  ");
    const start = this.lineStart();
    const end = `${value}\n`.indexOf("\n", isCaret ? selectionEnd : selectionEnd - 1);
    const before = value.slice(start, end);
    const after = isOutdent ? before.replace(/^ {1,2}/gm, "") : before.replace(/^(?=.)/gm, "  ");
    if (after === before) return;
    this.field.setSelectionRange(start, end);
    this.insert(after);
    const caret = Math.max(start, selectionStart + after.length - before.length);
    this.field.setSelectionRange(isCaret ? caret : start, isCaret ? caret : start + after.length);
  }

  /**
   * Replaces the selection. Unlike `setRangeText`, the deprecated command keeps the undo history.
   * @param {string} text
   */
  insert(text) {
    if (this.field.readOnly) return;
    if (document.execCommand(text ? "insertText" : "delete", false, text)) return;
    this.field.setRangeText(text, this.field.selectionStart, this.field.selectionEnd, "end");
    this.field.dispatchEvent(new Event("input"));
  }
}
