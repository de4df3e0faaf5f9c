import { el, tr } from "../base.js";
import { scrollingLines } from "../prose/lines.js";
import { alignedText, proseBlock } from "../prose/prose.js";
import { tidyTurns } from "../prose/turns.js";

/** The most turns that the terminal keeps in the document, so that seeking takes bounded time. */
const TERMINAL_TURNS = 200;

/** Shows the recorded screen up to a position. */
export class PlayerTerminal {
  /**
   * @param {RecordedTerminal} terminal
   * @param {RecordedPassage[][]} prose
   */
  constructor(terminal, prose) {
    this.prose = prose;
    this.turns = terminal.turns;
    this.wide = new Set(terminal.wide);
    /** @type {Map<number, HTMLElement>} */
    this.shown = new Map();
    this.earlier = el("p", { class: "terminal-earlier", hidden: true });
    this.screen = el("div", { class: "terminal-screen" });
    this.element = el(
      "section",
      { class: "terminal", tabindex: 0 },
      this.earlier,
      this.screen
    );
    this.element.style.setProperty("--columns", String(terminal.columns));
  }

  /** @param {number} position */
  show(position) {
    const first = Math.max(0, position + 1 - TERMINAL_TURNS);
    for (const [index, turn] of this.shown) {
      if (index >= first && index <= position) continue;
      turn.remove();
      this.shown.delete(index);
    }
    /** @type {HTMLElement | null} */
    let next = null;
    for (let index = position; index >= first; index--) {
      /** @type {HTMLElement} */
      const turn =
        this.shown.get(index) || this.screen.insertBefore(this.render(index), next);
      this.shown.set(index, turn);
      turn.classList.toggle("current", index === position);
      next = turn;
    }
    tidyTurns(this.screen);
    this.earlier.hidden = first === 0;
    this.earlier.textContent = tr("Go back to see earlier output.", "后退可查看更早的输出。");
    this.element.setAttribute("aria-label", tr("Terminal", "终端"));
    // The input stays in view when its output is taller than the terminal.
    const current = this.shown.get(position);
    this.element.scrollTo(0, current && position > 0 ? current.offsetTop - 8 : 0);
  }

  /** @param {number} index */
  render(index) {
    const turn = this.turns[index];
    return el(
      "div",
      { class: "turn" },
      turn.before && el("pre", null, scrollingLines(styledRuns(turn.before), this.wide)),
      turn.input !== undefined &&
        el(
          "pre",
          { class: "turn-input" },
          el("span", { class: "turn-prompt" }, this.styled(turn.prompt || "")),
          el("kbd", null, alignedText(turn.input, this.wide))
        ),
      this.output(turn.output, this.prose[index] || [])
    );
  }

  /**
   * Typesets the lines that belong to a passage, and keeps the others as they were recorded.
   * @param {string} text
   * @param {RecordedPassage[]} passages
   */
  output(text, passages) {
    const lines = text.split("\n");
    let next = 0;
    /** @param {number} end */
    const screen = (end) => {
      const rest = lines.slice(next, end).join("\n").replace(/^\n+/, "");
      return rest && el("pre", null, scrollingLines(styledRuns(rest), this.wide));
    };
    const parts = passages.map(([start, count, block]) => {
      const before = screen(start);
      next = start + count;
      return [before, proseBlock(block)];
    });
    return [parts, screen(lines.length)];
  }

  /** @param {string} text */
  styled(text) {
    return styledRuns(text).map(([name, run]) => el("span", { class: name }, alignedText(run, this.wide)));
  }
}

/**
 * Applies SGR sequences. The page's own colors replace the terminal's, and text is never hidden.
 * @param {string} text
 * @returns {[className: string, text: string][]}
 */
function styledRuns(text) {
  /** @type {Map<string, string>} */
  const style = new Map();
  return text.split("\u001b").map((piece, index) => {
    const end = index === 0 ? -1 : piece.indexOf("m");
    if (end > 0) applySGR(style, piece.slice(1, end));
    return [[...style.values()].join(" "), piece.slice(end + 1)];
  });
}

/**
 * Updates the CSS classes of a text style with the parameters of one SGR sequence.
 * @param {Map<string, string>} style
 * @param {string} parameters
 */
function applySGR(style, parameters) {
  const attributes = ["", "bold", "faint", "italic", "underline", "", "", "inverse"];
  const codes = parameters.split(";").map((code) => parseInt(code, 10) || 0);
  for (let i = 0; i < codes.length; i++) {
    const code = codes[i];
    if (code === 0) style.clear();
    else if (attributes[code]) style.set(attributes[code], `sgr-${attributes[code]}`);
    else if (code === 22) ["bold", "faint"].forEach((name) => style.delete(name));
    else if (code > 22 && code <= 27) style.delete(attributes[code - 20]);
    else if (code === 39) style.delete("color");
    else if (code === 38 || code === 48) i += codes[i + 1] === 5 ? 2 : 4;
    else if ((code >= 30 && code <= 37) || (code >= 90 && code <= 97)) {
      style.set("color", `sgr-color-${code % 10}`);
    }
  }
}
