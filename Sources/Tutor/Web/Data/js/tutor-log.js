"use strict";

/** The session's prose, inputs and output. */
class TutorLog {
  /** @param {(letter: string) => void} choose */
  constructor(choose) {
    /** @type {Map<number, HTMLElement>} */
    this.turns = new Map();
    this.ruler = el("span", { class: "tutor-ruler", "aria-hidden": true }, "0".repeat(50));
    this.list = el("div");
    this.element = el("div", { class: "tutor-log", role: "log", tabindex: 0 }, this.ruler, this.list);
    this.element.addEventListener("click", (event) => {
      const button = event.target instanceof Element && event.target.closest("button");
      if (button && event.detail < 2) choose(button.dataset.letter || "");
    });
  }

  /** The characters that fit on a line of output. */
  columns() {
    const width = this.ruler.getBoundingClientRect().width / 50;
    return Math.max(60, Math.floor(this.list.clientWidth / width) || 80);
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
        { class: "tutor-turn" },
        turn.input && el("pre", { class: "tutor-echo" }, el("span", null, turn.prompt), el("kbd", null, turn.input)),
        turn.blocks.map((block) => proseBlock(block, "button")),
        turn.isTruncated && el("p", { class: "prose prose-note" }, truncated)
      );
      const old = this.turns.get(turn.n);
      if (old) old.replaceWith(element);
      else this.list.append(element);
      this.turns.set(turn.n, element);
    }
    for (const n of [...this.turns.keys()].slice(0, -200)) {
      /** @type {HTMLElement} */ (this.turns.get(n)).remove();
      this.turns.delete(n);
    }
  }

  /**
   * Enables the last button for each letter, and disables all others.
   * @param {string[]} letters
   * @returns {HTMLButtonElement[]}
   */
  offer(letters) {
    const all = [...this.list.querySelectorAll("button")].reverse();
    const offered = letters.flatMap((letter) => all.find(({ dataset }) => dataset.letter === letter) || []);
    for (const button of all) button.disabled = !offered.includes(button);
    return offered;
  }

  latest() {
    return /** @type {HTMLElement | undefined} */ ([...this.list.children].reverse().find((turn) => turn.firstChild));
  }

  /**
   * Scrolls to the end, but keeps the beginning of a long text in view.
   * @param {boolean} isAtEnd True to show the end in any case.
   */
  reveal(isAtEnd) {
    const turn = this.latest();
    const isProse = turn && !isAtEnd && turn.querySelector(".prose:not(pre)");
    this.element.scrollTop = turn && isProse ? turn.offsetTop : this.element.scrollHeight;
  }
}
