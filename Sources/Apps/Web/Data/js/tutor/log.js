import { el, onLanguage, reducedMotion, setText, tr } from "../base.js";
import { proseBlock } from "../prose/prose.js";
import { tidyTurns } from "../prose/turns.js";

/** The session's prose, inputs and output. */
export class TutorLog {
  /**
   * @param {(letter: string) => void} choose
   * @param {(isUnread: boolean) => void} onRead
   * @param {() => void} showPicture
   */
  constructor(choose, onRead, showPicture) {
    this.onRead = onRead;
    this.pictureButton = el("button", { type: "button" });
    /** On a small screen, it stands in for the latest picture. */
    this.figure = el("div", { class: "tutor-figure", "aria-live": "off", onclick: showPicture }, this.pictureButton);
    const label = () => setText(this.pictureButton, tr("See the picture →", "查看图示 →"));
    onLanguage(label);
    label();
    /** True until the end of the latest turn has been in view. */
    this.isUnread = false;
    /** @type {Map<number, HTMLElement>} */
    this.turns = new Map();
    this.ruler = el("span", { class: "tutor-ruler", "aria-hidden": true }, "0".repeat(50));
    this.list = el("div");
    this.element = el("div", { class: "tutor-log", role: "log", tabindex: 0 }, this.ruler, this.list);
    // The keyboard has Page Down, so this is not a tab stop.
    this.more = el("button", { type: "button", class: "tutor-more", tabindex: -1, hidden: true });
    this.more.addEventListener("mousedown", (event) => event.preventDefault());
    this.more.addEventListener("click", () => this.turnPage(1));
    /** @type {HTMLElement | undefined} The turn or the passage to read from. Without one, the end is in view. */
    this.reading = undefined;
    /** @type {HTMLElement | undefined} */
    this.revealed = undefined;
    /** False while the learner has scrolled elsewhere. */
    this.isFollowing = true;
    this.element.addEventListener("scroll", () => {
      this.isFollowing = Math.abs(this.element.scrollTop - this.target()) < 2;
      this.markMore();
    });
    new ResizeObserver(() => this.fit()).observe(this.element);
    // Text pictures take up room only while the page lacks `draws-picture`, so that class moves everything below them.
    new MutationObserver(() => this.fit()).observe(document.documentElement, { attributeFilter: ["class"] });
    this.element.addEventListener("click", (event) => {
      const button = event.target instanceof Element && event.target.closest("button");
      if (button && button.dataset.letter && event.detail < 2) choose(button.dataset.letter);
      if (!button || !button.hasAttribute("aria-expanded")) return;
      // What was opened stays in view.
      this.isFollowing = false;
      this.fit();
    });
  }

  /** The characters that fit on a line of output. */
  columns() {
    const width = this.ruler.getBoundingClientRect().width / 50;
    return Math.floor(this.list.clientWidth / width) || 80;
  }

  /** Takes the focus without a ring around the page, which appears once the keyboard returns here. */
  focusQuietly() {
    this.element.classList.add("is-quiet");
    this.element.addEventListener("blur", () => this.element.classList.remove("is-quiet"), { once: true });
    this.element.focus();
  }

  clear() {
    this.turns.clear();
    this.list.replaceChildren();
  }

  /**
   * Adds or replaces turns.
   * @param {TutorTurn[]} turns
   */
  update(turns) {
    for (const turn of turns) {
      if (turn.clearsScreen) this.clear();
      const truncated = tr("(The rest of the output is only in the transcript.)", "（其余输出只保存在会话记录中。）");
      const element = el(
        "div",
        { class: turn.hasFailed ? "tutor-turn has-failed" : "tutor-turn" },
        turn.input && el("pre", { class: "tutor-echo" }, el("span", null, turn.prompt), el("kbd", null, turn.input)),
        turn.blocks.map((block) => proseBlock(block, "button")),
        turn.isTruncated && el("p", { class: "prose prose-note" }, truncated)
      );
      const old = this.turns.get(turn.n);
      if (!old && turn.input === "") this.mergeNotes(element);
      if (!old && element.querySelector(".prose-heading, .prose-result, .prose-text, .is-instruction")) {
        for (const note of this.list.querySelectorAll(".is-instruction")) note.remove();
      }
      if (old) old.replaceWith(element);
      else this.list.append(element);
      this.turns.set(turn.n, element);
      for (const part of element.querySelectorAll(".prose-heading, .prose-picture, .prose-drawing")) {
        if (part.matches(".prose-heading")) this.figure.remove();
        else part.after(this.figure);
      }
    }
    for (const n of [...this.turns.keys()].slice(0, -200)) {
      /** @type {HTMLElement} */ (this.turns.get(n)).remove();
      this.turns.delete(n);
    }
    tidyTurns(this.list);
  }

  /**
   * Empties a turn that only repeats the notes above it, and points at those or the open options instead.
   * @param {HTMLElement} turn
   */
  mergeNotes(turn) {
    const [latest, notes] = [this.latest(), [...turn.children]];
    const above = latest ? [...latest.children].slice(-notes.length) : [];
    const isRepeated = (/** @type {Element} */ note, /** @type {number} */ index) =>
      note.matches("p.prose-note") && above[index] && note.textContent === above[index].textContent;
    if (!notes.every(isRepeated)) return;
    turn.replaceChildren();
    if (reducedMotion()) return;
    for (const note of notes.length > 0 ? above : this.list.querySelectorAll(".prose-choice:enabled")) note.animate({ opacity: [0.2, 1] }, 600);
  }

  /**
   * Enables the last button for each letter, and disables all others.
   * @param {string[]} letters
   * @returns {HTMLButtonElement[]}
   */
  offer(letters) {
    const all = [...this.list.querySelectorAll("button")].filter(({ dataset }) => dataset.letter).reverse();
    const offered = letters.flatMap((letter) => all.find(({ dataset }) => dataset.letter === letter) || []);
    for (const button of all) button.disabled = !offered.includes(button);
    return offered;
  }

  latest() {
    return /** @type {HTMLElement | undefined} */ ([...this.list.children].reverse().find((turn) => turn.firstChild));
  }

  /**
   * Scrolls to the end, but keeps the beginning of a long text in view. What follows a command's output
   * comes before the beginning of that output.
   * @param {boolean} isRunning
   */
  reveal(isRunning) {
    const turn = this.latest();
    // An input that only repeated a note leaves the same turn, which has been read.
    const isNew = turn !== this.revealed || this.isUnread;
    this.revealed = turn;
    // The figure is hidden on a wide screen, so it has no position to scroll to.
    const text = turn && isNew && !isRunning ? turn.querySelector(":scope > :not(pre):not(.tutor-figure)") : null;
    const afterOutput = ".tutor-echo ~ .prose-screen + *, .tutor-echo ~ .tutor-figure + *";
    const followsOutput = text instanceof HTMLElement && text.matches(afterOutput);
    this.reading = !text ? undefined : followsOutput ? text : turn;
    this.isUnread = Boolean(text);
    this.isFollowing = true;
    this.fit();
  }

  /** Leaves room below the latest step, so that every step begins at the top. */
  fit() {
    const step = [...this.turns.values()].reverse().find((turn) => turn.querySelector(".prose-heading"));
    this.list.style.minHeight = step ? `${step.offsetTop + this.element.clientHeight}px` : "";
    if (this.isFollowing) this.element.scrollTop = this.target();
    this.markMore();
  }

  /** The greatest scroll position. */
  end() {
    return this.element.scrollHeight - this.element.clientHeight;
  }

  target() {
    return this.reading ? Math.min(this.reading.offsetTop, this.end()) : this.end();
  }

  markMore() {
    const turn = this.latest();
    const { scrollTop, clientHeight } = this.element;
    const below = turn ? turn.offsetTop + turn.offsetHeight - scrollTop - clientHeight : 0;
    this.more.hidden = below < 16;
    // A closing note only says what to type.
    const note = turn && turn.querySelector(":scope > .prose-note:last-child");
    if (below < 16 + (note ? note.clientHeight : 0)) this.isUnread = false;
    setText(this.more, this.isUnread ? tr("↓ More (Enter)", "↓ 更多（回车）") : tr("↓ More", "↓ 更多"));
    this.more.classList.toggle("primary", this.isUnread);
    this.onRead(this.isUnread);
  }

  /** @param {1 | -1} direction */
  turnPage(direction) {
    this.element.scrollBy({ top: direction * 0.85 * this.element.clientHeight });
    this.isFollowing = false;
    this.markMore();
  }
}
