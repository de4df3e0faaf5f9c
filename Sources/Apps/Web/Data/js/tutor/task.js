import { el, setText, tr } from "../base.js";
import { proseBlock } from "../prose/prose.js";

/** @typedef {import("./log.js").TutorLog} TutorLog */
/** @typedef {import("./base.js").TutorStorage} TutorStorage */

/** A copy of the open task or question, which is shown once its text has scrolled out of the log. */
export class PinnedTask {
  /**
   * @param {TutorLog} log
   * @param {TutorStorage} storage
   */
  constructor(log, storage) {
    this.log = log;
    this.storage = storage;
    /** @type {TutorTask | null} */
    this.task = null;
    this.isOpen = false;
    /** True if the open question has choices. */
    this.hasChoices = false;
    /** True while it has a place of its own, where it is always shown. */
    this.isBeside = false;
    /** True while an editor covers the log. */
    this.isCovered = false;
    this.title = el("span");
    this.body = el("div", { class: "task-text", role: "group", tabindex: 0 });
    /** The size of the page for which the text was last cropped. */
    this.croppedFor = "";
    /** @type {"open" | "folded" | null} The learner's choice. Without one, a short window folds the text. */
    this.fold = storage.get("taskFold");
    const onclick = (/** @type {Event} */ event) => {
      event.preventDefault();
      this.fold = this.element.open ? "folded" : "open";
      storage.set("taskFold", this.fold);
      this.follow();
    };
    this.element = el("details", { class: "tutor-task", hidden: true }, el("summary", { onclick }, this.title), this.body);
    log.element.addEventListener("scroll", () => this.follow());
    new ResizeObserver(() => requestAnimationFrame(() => this.follow())).observe(log.element);
  }

  /**
   * @param {TutorState} state
   * @param {boolean} isReplayed True if the turns are the whole log.
   */
  update({ controls, turns, position, isOver }, isReplayed) {
    const lines = controls.actions.map(({ line }) => line);
    // A shell and a confirmation replace the buttons, but leave the task open.
    const isSuspended = (this.isOpen || isReplayed) && (lines.includes("exit") || lines.includes("yes"));
    const wasAnswered = this.hasChoices && !controls.choices && !isSuspended;
    this.isOpen = !isOver && (isSuspended || lines.includes("skip") || controls.tasks.length > 0);
    if (!isSuspended) this.hasChoices = controls.choices !== undefined;
    const before = this.task;
    // After a reload, the log may no longer reach back to the task.
    const kept = isReplayed && this.storage.get("task");
    if (isReplayed) this.task = kept && kept.position === position ? { ...kept.task, turn: -1 } : null;
    for (const turn of turns) this.read(turn, turn.input === "" || (wasAnswered && !isReplayed));
    this.storage.set("task", this.isOpen && this.task && { position, task: this.task });
    if (this.task && this.task !== before) this.render(this.task);
    this.follow();
  }

  /**
   * Takes the text after the turn's last heading or change, since a new task begins there.
   * @param {TutorTurn} turn
   * @param {boolean} movesOn True if the turn may begin a task without either, as a packet's hop does.
   */
  read({ n, blocks }, movesOn) {
    const start = blocks.map(({ kind }) => ["heading", "change", "picture"].includes(kind)).lastIndexOf(true);
    const isText = (/** @type {ProseBlock} */ block) =>
      ["annotated", "subheading"].includes(block.kind) ||
      (block.kind === "paragraph" && ["text", "question", "quote"].includes(block.style));
    const rest = blocks.slice(start + 1);
    const isAsking = rest.some(({ kind }) => kind === "choice");
    if ((start < 0 && !movesOn && !isAsking) || !rest.some(isText)) return;
    const headings = blocks.flatMap((block) => (block.kind === "heading" ? [block.text] : []));
    const title = headings.pop() || (this.task ? this.task.title : "");
    const kinds = ["choice", "code", "command", "table", "details"];
    // Output is not pinned, and neither is the command that printed it.
    const outputs = ["output", "drawing", "why"];
    const shown = rest.filter(({ kind }, index) => kind !== "command" || !rest[index + 1] || !outputs.includes(rest[index + 1].kind));
    this.task = { turn: n, title, blocks: shown.filter((block) => isText(block) || kinds.includes(block.kind)) };
  }

  /** @param {TutorTask} task */
  render({ title, blocks }) {
    setText(this.title, title || tr("Task", "题目"));
    this.body.setAttribute("aria-label", tr("The open task", "当前题目"));
    this.body.replaceChildren(...blocks.map((block) => proseBlock(block)));
    // Only the log's own choices take an answer.
    for (const choice of this.body.querySelectorAll(".prose-choice")) choice.className = "prose prose-paragraph";
    this.croppedFor = "";
  }

  /**
   * @param {(element: HTMLElement) => void} insert
   * @param {boolean} isBeside
   * @param {boolean} isCovered
   */
  place(insert, isBeside, isCovered) {
    if (!this.element.isConnected || this.isBeside !== isBeside) insert(this.element);
    else if (this.isCovered === isCovered) return;
    [this.isBeside, this.isCovered] = [isBeside, isCovered];
    this.follow();
  }

  follow() {
    const isShown = this.isOpen && this.task !== null && (this.isBeside || this.isCovered || this.isAway(this.task));
    this.element.hidden = !isShown;
    this.element.open = this.fold ? this.fold === "open" : this.isBeside || innerHeight > 540;
    const size = isShown && this.element.open ? `${this.element.clientWidth} ${innerHeight}` : "";
    if (size && size !== this.croppedFor) this.crop();
    this.croppedFor = size;
  }

  /** Shows the question, or else the last paragraphs that fit, because a request follows its background. */
  crop() {
    const { body } = this;
    body.style.height = "";
    const [room, height] = [body.clientHeight, body.scrollHeight];
    const tops = [...body.children].map((child) => /** @type {HTMLElement} */ (child).offsetTop);
    const question = [...body.children].findIndex((child) => child.matches(".prose-question"));
    // The end of a long template says nothing without the paragraph that introduces it.
    const cut = body.children[tops.filter((top) => top <= height - room).length - 1];
    const fallback = cut && !cut.matches(".prose-paragraph") && question < 0 ? 0 : height - room;
    const fitting = tops.find((top) => height - top <= room && height - top > room / 2) || fallback;
    const top = this.isBeside || height <= room ? 0 : question < 0 ? fitting : Math.min(tops[question], fitting);
    if (top > 0) body.style.height = `${height - top}px`;
    body.scrollTop = top;
  }

  /**
   * True once later turns have pushed out the task's last paragraph, or half of its text.
   * @param {TutorTask} task
   */
  isAway(task) {
    const turn = this.log.turns.get(task.turn);
    if (!turn) return true;
    const paragraphs = [...turn.querySelectorAll(".prose-paragraph:is(.prose-text, .prose-question)")];
    const last = paragraphs.pop();
    if (turn === this.log.latest() || !(last instanceof HTMLElement)) return false;
    return Math.min(last.offsetTop, turn.offsetTop + turn.offsetHeight / 2) < this.log.element.scrollTop - 4;
  }
}
