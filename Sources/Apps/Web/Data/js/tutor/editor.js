import { el, onLanguage, setText, tr } from "../base.js";
import { CodeMirror } from "./codemirror.js";
import { plainWords } from "../prose/scorecard.js";
import { TutorStorage, tutorButton } from "./base.js";
import { TutorDrafts, draftTitle } from "./editor-drafts.js";
import { CodeField } from "./editor-field.js";
import { draftFormat, isManifestFile, pastedManifest, shellWord } from "./editor-text.js";
import { PLAIN_FIELD } from "./prompt.js";
import { RUNNING_PAUSE } from "./queue.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */

/** The milliseconds without typing after which a text is checked. */
const CHECK_DELAY = 500;

/** The editor of `vi`, `nano` and `kubectl edit`, with the problems that the server finds in its text. */
export class TutorEditor {
  /**
   * @param {SessionPage} page
   * @param {TutorStorage} storage
   */
  constructor(page, storage) {
    this.page = page;
    this.preferences = new TutorStorage("localStorage", "");
    this.hasVimKeys = this.preferences.get("vim") === true;
    this.vimMode = "normal";
    /** A function, so that it follows the language. */
    this.notice = () => "";
    /** @type {TutorDrafts} */
    this.drafts = new TutorDrafts(page, storage, (notice) => this.say(notice));
    /** @type {CodeField | null} Created when it is first shown. */
    this.field = null;
    /** @type {Draft | undefined} The draft in the field. */
    this.draft = undefined;
    this.timer = 0;
    /** Counts the versions of the text, so that a late result is ignored. */
    this.version = 0;

    this.name = el("h2");
    this.nameField = el("input", { ...PLAIN_FIELD, type: "text", oninput: () => this.rename() });
    this.unsaved = el("span", { class: "editor-unsaved" });
    this.closeButton = tutorButton("", () => this.cancel());
    this.saveButton = tutorButton("", () => this.save("close"));
    this.applyButton = tutorButton("", () => this.save("apply"), { class: "primary" });
    this.message = el("p", { class: "editor-notice", role: "status" });
    this.body = el("div", { class: "editor-body" });
    this.problems = el("ul", { class: "editor-problems", "aria-live": "polite" });
    this.help = el("span", { id: "editor-help" });
    this.modeLabel = el("strong", { class: "editor-mode" });
    this.vimBox = el("input", { type: "checkbox", checked: this.hasVimKeys, onchange: () => this.toggleVim() });
    this.vimLabel = el("span");
    this.element = el(
      "section",
      { class: "tutor-editor", hidden: true },
      el(
        "header",
        null,
        el("div", { class: "editor-title" }, this.name, this.nameField, this.unsaved),
        el("div", { class: "editor-buttons" }, this.closeButton, this.saveButton, this.applyButton)
      ),
      [this.body, this.problems, this.message],
      el("footer", null, this.modeLabel, this.help, el("label", null, this.vimBox, this.vimLabel))
    );
    onLanguage(() => {
      this.label();
      this.check();
    });
  }

  isOpen() {
    return this.drafts.shown() !== undefined;
  }

  /**
   * Shows the latest draft.
   * @param {boolean} [isOpened] True if a command or a paste has just opened it.
   */
  draw(isOpened = false) {
    const [before, draft] = [this.draft, this.drafts.shown()];
    const { page } = this;
    const hadFocus = this.element.contains(document.activeElement);
    this.draft = draft;
    if (draft !== before) page.showSide();
    if (!draft) {
      if (before && hadFocus) page.focusInput();
      return;
    }
    const field = this.field || this.createField();
    const isReplaced = draft !== before || field.editor.getValue() !== draft.text;
    if (isReplaced) {
      field.load(draft.text);
      this.nameField.value = draft.path;
      this.problems.replaceChildren();
      this.check();
    }
    if (before && draft !== before && !isOpened) {
      this.notice = () => tr("This earlier text still has unsaved changes.", "之前的这份文本还有未保存的修改。");
    }
    this.label();
    if (isOpened) page.views.choose("side");
    if (isOpened || !before) field.editor.focus();
  }

  createField() {
    const field = new CodeField(this.body, {
      onChange: (text) => this.didChange(text),
      onVimMode: (mode) => {
        this.vimMode = mode;
        this.label();
      },
      save: (isApplied) => this.save(isApplied && !this.applyButton.hidden ? "apply" : "close"),
    });
    /** @type {[string, string, (isForced: boolean) => void][]} */
    const commands = [
      ["write", "w", () => this.write()],
      ["wq", "wq", () => this.save("close")],
      ["xit", "x", () => this.save("close")],
      ["quit", "q", (isForced) => this.quit(isForced)],
      ["qall", "qa", (isForced) => this.quit(isForced)],
    ];
    for (const [name, prefix, run] of commands) {
      CodeMirror.Vim.defineEx(name, prefix, (_, { argString = "" }) => {
        if (["", "!"].includes(argString.trim())) run(argString.trim() === "!");
        else this.say(() => tr(`Here, :${prefix} takes no arguments.`, `这里的 :${prefix} 不接受参数。`));
      });
    }
    CodeMirror.Vim.map("ZZ", ":x", "normal");
    CodeMirror.Vim.map("ZQ", ":q!", "normal");
    this.field = field;
    return field;
  }

  label() {
    const { draft, field } = this;
    if (!draft || !field) return;
    const [isChanged, canApply] = [this.drafts.isChanged(draft), isManifestFile(draft)];
    field.set("mode", draftFormat(draft) || "text/plain");
    field.set("keyMap", this.hasVimKeys ? "vim" : "default");
    field.set("screenReaderLabel", tr("Editor", "编辑器"));
    setText(this.name, draftTitle(draft));
    this.name.hidden = !draft.location;
    this.nameField.hidden = Boolean(draft.location);
    this.nameField.setAttribute("aria-label", tr("File name", "文件名"));
    setText(this.unsaved, isChanged ? tr("Unsaved", "未保存") : "");
    setText(this.closeButton, isChanged || draft.edit ? tr("Cancel", "取消") : tr("Close", "关闭"));
    setText(this.saveButton, tr("Save and close", "保存并关闭"));
    setText(this.applyButton, tr("Save and apply", "保存并应用"));
    this.saveButton.title = "Ctrl-S";
    this.saveButton.classList.toggle("primary", !canApply);
    this.applyButton.title = `kubectl apply -f ${shellWord(this.drafts.pathOf(draft))} (Ctrl-Enter)`;
    this.applyButton.hidden = !canApply;
    this.problems.setAttribute("aria-label", tr("Problems", "问题"));
    setText(this.message, this.notice());
    setText(this.vimLabel, tr("Vim keys", "Vim 键位"));
    /** @type {Record<string, string>} */
    const modes = { insert: tr("INSERT", "插入"), visual: tr("VISUAL", "可视"), replace: tr("REPLACE", "替换") };
    setText(this.modeLabel, this.hasVimKeys ? modes[this.vimMode] || tr("NORMAL", "普通") : "");
    setText(
      this.help,
      this.hasVimKeys
        ? tr("i inserts, :wq saves and closes. Escape, then Tab, leaves the text.", "i 插入，:wq 保存并关闭。先按 Esc 再按 Tab 可移出文本。")
        : tr("Tab and Shift-Tab indent. Escape, then Tab, leaves the text.", "Tab 和 Shift-Tab 调整缩进。先按 Esc 再按 Tab 可移出文本。")
    );
  }

  /** @param {() => string} notice */
  say(notice) {
    this.notice = notice;
    setText(this.message, notice());
  }

  /** @param {string} text */
  didChange(text) {
    if (!this.draft) return;
    this.draft.text = text;
    this.drafts.store();
    this.notice = () => "";
    this.label();
    this.check(CHECK_DELAY);
  }

  rename() {
    if (!this.draft) return;
    this.draft.path = this.nameField.value.trim().replace(/^[-+]/, "./$&") || "manifest.yaml";
    this.drafts.store();
    this.label();
  }

  toggleVim() {
    this.hasVimKeys = this.vimBox.checked;
    this.preferences.set("vim", this.hasVimKeys);
    this.label();
    if (this.field) this.field.editor.focus();
  }

  /** Asks the server for the text's problems. A failed request leaves the text unmarked. */
  check(delay = 0) {
    const version = ++this.version;
    clearTimeout(this.timer);
    this.timer = setTimeout(async () => {
      const { draft, page } = this;
      if (!draft) return;
      // The server takes no such request while it runs a command.
      if (page.queue.isSending) return this.check(RUNNING_PAUSE);
      const fields = { session: page.key, format: draftFormat(draft), path: this.drafts.pathOf(draft), text: draft.text };
      const problems = fields.format ? await page.client.send("check", fields).catch(() => []) : [];
      if (version === this.version) this.showProblems(problems);
    }, delay);
  }

  /** @param {DraftProblem[]} problems */
  showProblems(problems) {
    const { field } = this;
    if (!field) return;
    field.mark(problems.map(({ line }) => line));
    const sentence = (/** @type {string} */ text) => (text ? text + tr(". ", "。") : "");
    const rows = problems.map(({ line, message, fix }) => {
      const label = [el("strong", null, tr(`Line ${line}`, `第 ${line} 行`)), " ", el("span", null, sentence(message), sentence(fix))];
      return el("li", null, tutorButton(label, () => field.goTo(line)));
    });
    // A live region would read the same problems again.
    if (rows.map((row) => row.textContent).join("") !== this.problems.textContent) this.problems.replaceChildren(...rows);
  }

  /**
   * Looks at a text that was entered at the prompt.
   * @param {string} input
   * @returns {boolean} True if it was a manifest, which is now in the editor.
   */
  intercept(input) {
    const { draft, drafts, page } = this;
    const manifest = page.state && page.state.isAtShell && pastedManifest(input);
    if (manifest) {
      drafts.add({ ...manifest, path: this.requestedPath(manifest.text) || manifest.path });
      this.notice = () => tr("You entered a manifest, so none of its lines ran. You can apply it from here.", "你输入的是一份清单，因此没有执行其中的各行。可以在这里应用它。");
      this.draw(true);
    } else if (/^(next|(rewind|forward)\b.*)?$/.test(input.trim()) && draft && draft.opener && !drafts.isChanged(draft)) {
      // These need the picture, which the editor covers.
      this.close(draft);
    }
    return Boolean(manifest);
  }

  /**
   * The manifest file that the task's checklist names, if it names exactly one.
   * @param {string} text
   */
  requestedPath(text) {
    const { state } = this.page;
    const words = state ? state.controls.checklist.map(({ parts }) => plainWords(parts)).join(" ") : "";
    const [path, other] = new Set(words.match(/[\w~/][\w./-]*\.ya?ml\b/g));
    const draft = { id: "", path, text, base: "", edit: null, opener: "vi", isObject: false, location: null };
    return path && !other && isManifestFile(draft) ? path : "";
  }

  /** Uncovers the picture, unless the text has unsaved changes or a command waits for it. */
  closeIfSaved() {
    const { draft } = this;
    if (draft && !draft.edit && !this.drafts.isChanged(draft)) this.close(draft);
  }

  /**
   * @param {DraftAction["then"]} then
   * @param {string} [text]
   */
  save(then, text) {
    if (!this.draft) return;
    if (text === undefined) this.draft.written = undefined;
    this.drafts.save(this.draft, then, text);
    this.page.markBusy();
    this.draw();
  }

  /** Vim's `:w`. A command that cannot be opened again gets the text when the editor closes. */
  write() {
    const { draft } = this;
    if (!draft) return;
    if (draft.opener && !draft.isObject) return this.save("stay");
    draft.written = draft.text;
    this.drafts.store();
    this.say(() => tr("Written. It takes effect when you close the editor with :q.", "已写入。用 :q 关闭编辑器后生效。"));
  }

  /** @param {boolean} isForced */
  quit(isForced) {
    const { draft } = this;
    if (!draft) return;
    const isChanged = draft.written === undefined ? this.drafts.isChanged(draft) : draft.written !== draft.text;
    // `:q` can follow `:w` before the server has answered.
    if (isChanged && this.page.queue.isSending) setTimeout(() => this.draft === draft && this.quit(isForced), RUNNING_PAUSE);
    else if (isChanged && !isForced) this.say(() => tr("There are unsaved changes. :wq saves them, and :q! discards them.", "有未保存的修改。:wq 保存，:q! 放弃。"));
    else if (draft.written === undefined) this.close(draft);
    else this.save("close", draft.written);
  }

  cancel() {
    const { draft } = this;
    if (draft && (!this.drafts.isChanged(draft) || confirm(tr("Discard your changes?", "要放弃修改吗？")))) this.close(draft);
  }

  /** @param {Draft} draft */
  close(draft) {
    this.drafts.discard(draft);
    this.page.markBusy();
    this.draw();
  }
}
