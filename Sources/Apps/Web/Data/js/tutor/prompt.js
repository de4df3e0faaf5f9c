import { el, onLanguage, setText, tr } from "../base.js";
import { nameControl } from "../viewer/controls.js";
import { tutorButton } from "./base.js";

/** @typedef {import("./base.js").TutorStorage} TutorStorage */

/** Keeps browsers and tablets from correcting commands. */
export const PLAIN_FIELD = { spellcheck: "false", autocomplete: "off", autocapitalize: "off", autocorrect: "off" };

/**
 * True for a key that belongs to an input method. Safari ends the composition before it reports Enter.
 * @param {KeyboardEvent} event
 */
function isComposing(event) {
  return event.isComposing || event.keyCode === 229;
}

/** The command line, with history and completion. Its text survives a reload. */
export class TutorPrompt {
  /**
   * @param {TutorStorage} storage
   * @param {object} owner
   * @param {(text: string, kind?: TutorInput["kind"]) => void} owner.enter
   * @param {() => boolean} owner.interrupt Returns false if nothing is running.
   * @param {(text: string) => Promise<{text: string, summary: string}[]>} owner.complete
   * @param {() => void} owner.onEdit
   * @param {(direction: 1 | -1) => void} owner.scroll
   */
  constructor(storage, owner) {
    this.storage = storage;
    this.owner = owner;
    /** @type {string[]} */
    this.history = storage.get("history") || [];
    /** How far back the history is shown, and the text that it replaced. */
    this.depth = 0;
    this.unsent = "";
    /** True after Escape, when Tab moves the focus instead of completing. */
    this.releasesTab = false;
    this.label = el("label", { for: "prompt" });
    this.field = el("textarea", { ...PLAIN_FIELD, id: "prompt", rows: 1, enterkeyhint: "send" });
    this.completions = el("div", { class: "tutor-completions" });
    /** @param {string} text @param {() => void} action */
    const key = (text, action) => {
      const onclick = () => {
        action();
        this.field.focus();
      };
      // The keyboard has these keys, so they are not tab stops.
      return el("button", { type: "button", class: "quiet", tabindex: -1, onclick }, text);
    };
    this.keys = [
      key("↑", () => this.recall(1)),
      key("Tab", () => this.complete()),
      key("^C", () => this.interrupt()),
      key("↵", () => this.submit()),
    ];
    this.element = el("div", { class: "tutor-prompt" }, this.label, this.field, this.keys);
    this.field.value = storage.get("draft") || "";
    this.field.addEventListener("keydown", (event) => this.handleKey(event));
    this.field.addEventListener("input", () => this.didEdit());
    onLanguage(() => this.translate());
    this.translate();
  }

  /** @param {TutorState} state */
  show({ prompt, shortPrompt }) {
    setText(this.label, shortPrompt);
    this.label.title = prompt;
    this.label.classList.toggle("is-short", shortPrompt.trim().length === 1);
    this.field.setAttribute("aria-label", `${tr("Command or answer", "命令或回答")} ${shortPrompt}`);
  }

  translate() {
    const names = [tr("Previous command", "上一条命令"), tr("Tab: complete", "Tab：补全"), tr("^C: interrupt", "^C：中断"), tr("Run", "执行")];
    this.keys.forEach((key, index) => nameControl(key, names[index]));
  }

  /** @param {string} text */
  setValue(text, caret = text.length) {
    this.field.value = text;
    this.field.setSelectionRange(caret, caret);
    this.didEdit();
  }

  didEdit() {
    this.storage.set("draft", this.field.value);
    this.completions.replaceChildren();
    this.resize();
    this.owner.onEdit();
  }

  resize() {
    this.field.style.height = "";
    if (this.field.value) this.field.style.height = `${this.field.scrollHeight}px`;
  }

  /** @param {string} text */
  remember(text) {
    if (!text.trim() || text.length > 10000) return;
    this.history = [...this.history.filter((line) => line !== text).slice(-199), text];
    this.storage.set("history", this.history);
  }

  /** @param {string} text The beginning of a command, which the history gets again when it is whole. */
  forget(text) {
    this.history = this.history.filter((line) => line !== text);
    this.storage.set("history", this.history);
  }

  submit() {
    const text = this.field.value;
    this.remember(text);
    this.depth = 0;
    this.setValue("");
    this.owner.enter(text);
  }

  interrupt() {
    this.depth = 0;
    if (this.owner.interrupt()) return;
    if (this.field.value) this.setValue("");
    else this.owner.enter("", "interrupt");
  }

  /** @param {1 | -1} direction 1 goes back. */
  recall(direction) {
    const depth = this.depth + direction;
    if (depth < 0 || depth > this.history.length) return;
    if (this.depth === 0) this.unsent = this.field.value;
    this.depth = depth;
    this.setValue(depth === 0 ? this.unsent : this.history[this.history.length - depth]);
  }

  async complete() {
    const { value, selectionStart: caret } = this.field;
    const before = value.slice(0, caret);
    const found = await this.owner.complete(before);
    if (this.field.value !== value || found.length === 0) return;
    const start = Math.max(before.lastIndexOf(" "), before.lastIndexOf("\n")) + 1;
    /** @param {string} word @param {boolean} isWhole */
    const insert = (word, isWhole) => {
      const head = value.slice(0, start) + word + (isWhole && !/[/=.]$/.test(word) ? " " : "");
      const repeatsQuote = /['"]$/.test(word) && value[caret] === word.slice(-1);
      this.setValue(head + value.slice(caret + Number(repeatsQuote)), head.length);
      this.field.focus();
    };
    let common = found[0].text;
    for (const { text } of found) while (!text.startsWith(common)) common = common.slice(0, -1);
    const isUnique = found.every(({ text }) => text === common);
    if (isUnique || common.length > caret - start) insert(common, isUnique);
    if (isUnique) return;
    const rows = found.map(({ text, summary }) =>
      tutorButton([el("code", null, text), el("span", { class: "muted" }, summary)], () => insert(text, true), {
        tabindex: -1,
      })
    );
    this.completions.classList.toggle("is-compact", !found.some(({ summary }) => summary));
    this.completions.replaceChildren(...rows);
  }

  /**
   * Takes over typing that was meant for the prompt, after a click in the text has moved the focus.
   * @param {KeyboardEvent} event
   */
  adopt(event) {
    if (this.element.hidden || event.metaKey || event.altKey) return;
    // Space scrolls, and the picture has the other keys.
    const isTyping = !event.ctrlKey && (/^[^ ,./]$/.test(event.key) || event.key === "Enter");
    if (!isTyping && !(event.ctrlKey && event.key === "c" && String(getSelection()) === "")) return;
    this.field.focus();
    this.handleKey(event);
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    if (isComposing(event) || event.metaKey || event.altKey) return;
    const { value, selectionStart, selectionEnd } = this.field;
    const key = (event.ctrlKey ? "^" : "") + (event.shiftKey ? "+" : "") + event.key;
    const hasSelection = selectionStart !== selectionEnd || String(getSelection()) !== "";
    const releasesTab = this.releasesTab;
    this.releasesTab = key === "Escape";
    // Holding Enter down would run through a lesson.
    if (key === "Enter") event.repeat || this.submit();
    else if (key === "Tab" && value && !releasesTab) this.complete();
    else if (key === "ArrowUp" && !value.slice(0, selectionStart).includes("\n")) this.recall(1);
    else if (key === "ArrowDown" && !value.slice(selectionEnd).includes("\n")) this.recall(-1);
    else if (key === "PageUp" || key === "PageDown") this.owner.scroll(key === "PageUp" ? -1 : 1);
    else if (key === "Escape") this.completions.replaceChildren();
    else if (key === "^c" && !hasSelection) this.interrupt();
    else if (key === "^d" && !value) this.owner.enter("", "end");
    else if (key === "^u") this.setValue(value.slice(selectionStart), 0);
    else return;
    event.preventDefault();
  }
}
