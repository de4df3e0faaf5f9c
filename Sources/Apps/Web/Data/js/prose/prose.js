import { el, tr } from "../base.js";
import { codeLines, scrollingLines, unbrokenFlags, wrappedLines } from "./lines.js";
import { proseScorecard } from "./scorecard.js";
import { proseVerdict, verdictIcon } from "./verdict.js";
import { proseWhy } from "./why.js";

/** The terminal's list markers that have a typographic form. */
const PROSE_MARKERS = new Map([
  ["-", "•"],
  ["?", ""],
  ["│", ""],
  ["[x]", "☑"],
  ["[]", "☐"],
]);

/** @param {ProsePart[]} parts */
export function proseParts(parts) {
  /** @type {(index: number) => string} The punctuation mark after a code part, which must not begin a line. */
  const markAfter = (index) => {
    const [part, next] = [parts[index], parts[index + 1]];
    const isCode = part && (part[0] === "code" || part[0] === "command");
    return isCode && next && next[0] === "text" && /^[.,:;?)。，、：；？）]/.test(next[1]) ? next[1][0] : "";
  };
  return parts.map(([kind, text, url], index) => {
    if (kind === "link") return el("a", { href: url, target: "_blank", rel: "noopener noreferrer" }, text);
    if (kind === "text") return text.slice(markAfter(index - 1).length);
    const element = el(kind === "emphasis" ? "strong" : "code", { "data-command": kind === "command" }, unbrokenFlags(text));
    return markAfter(index) ? el("span", { class: "prose-unbroken" }, element, markAfter(index)) : element;
  });
}

/**
 * @param {ProseBlock} block
 * @param {"div" | "button"} [choiceTag]
 * @returns {HTMLElement}
 */
export function proseBlock(block, choiceTag = "div") {
  /** @param {string} text */
  const marker = (text) => text && [el("span", { class: "prose-marker" }, text), " "];
  switch (block.kind) {
    case "heading":
      return el("h2", { class: "prose prose-heading" }, marker(block.marker), block.text);
    case "subheading":
      return el("h3", { class: `prose prose-subheading level-${block.level}` }, proseParts(block.parts));
    case "rule":
      return el("hr", { class: "prose" });
    case "image":
      return el("img", { class: "prose prose-image", src: block.url, alt: block.text });
    case "details": {
      const summary = el("summary", null, proseParts(block.parts));
      return el("details", { class: "prose prose-details" }, summary, block.blocks.map((inner) => proseBlock(inner)));
    }
    case "annotated": {
      const element = proseBlock(block.block, choiceTag);
      element.style.marginInlineStart = `${1.55 * Math.min(block.depth, 6)}rem`;
      for (const code of block.block.kind === "code" ? [element] : element.querySelectorAll("code")) {
        const action = block.actions.find((it) => code === element || it.code === code.textContent);
        if (action) Object.assign(code.dataset, { action: action.kind, line: action.line });
      }
      return element;
    }
    case "change":
      return el("p", { class: "prose prose-change" }, marker(block.marker), el("span", null, block.text));
    case "paragraph": {
      if (block.role === "success") {
        const words = el("span", { class: "prose-right" }, verdictIcon(true), proseParts(block.parts));
        return el("p", { class: "prose prose-result is-right" }, words);
      }
      const symbol = PROSE_MARKERS.get(block.marker);
      return el(
        "p",
        { class: `prose prose-paragraph prose-${block.style}${block.role === "instruction" ? " is-instruction" : ""}` },
        marker(symbol === undefined ? block.marker : symbol),
        el("span", null, proseParts(block.parts))
      );
    }
    case "choice":
      return el(
        choiceTag,
        { class: "prose prose-choice", "data-letter": block.marker, "data-of": block.of },
        marker(block.marker),
        el("span", null, proseParts(block.parts))
      );
    case "verdict":
      return proseVerdict(block);
    case "scorecard":
      return proseScorecard(block);
    case "table": {
      const rows = block.rows.map((cells, row) =>
        el("tr", null, cells.map((cell, column) =>
          el(row === 0 ? "th" : "td", { class: `align-${block.alignments[column]}` }, proseParts(cell))
        ))
      );
      return el("table", { class: "prose prose-table" }, el("thead", null, rows[0]), el("tbody", null, rows.slice(1)));
    }
    case "why":
      return proseWhy(block.rows);
    case "failure":
      return el("pre", { class: "prose prose-screen prose-failure" }, wrappedLines([["", block.text.trimEnd()]], new Set()));
    case "omitted":
      return el("span", { hidden: true });
    case "drawing": {
      const text = el("pre", { class: "prose prose-screen" }, wrappedLines([["", block.text.trimEnd()]], new Set(block.wide)));
      return el("div", { class: "prose prose-drawing" }, disclosure(tr("The picture as text", "图示的文本形式")), text);
    }
    case "picture": {
      const lines = wrappedLines([["", block.text.trimEnd()]], new Set());
      return el("pre", { class: "prose prose-screen prose-picture", "data-pause": block.isPause }, lines);
    }
    case "code":
      return el("pre", { class: "prose prose-code" }, codeLines(block.text));
    case "command":
      return el("pre", { class: "prose prose-command" }, unbrokenFlags(block.text));
    case "output": {
      const last = block.runs.length - 1;
      /** @type {[string, string][]} */
      const runs = block.runs.map(([style, text], index) => [`prose-${style}`, index === last ? text.trimEnd() : text]);
      return el("pre", { class: "prose prose-screen" }, scrollingLines(runs, new Set(block.wide)));
    }
  }
}

/**
 * A button that reveals its later siblings, which a style sheet hides.
 * @param {string} label
 */
export function disclosure(label) {
  const button = el("button", { type: "button", class: "quiet prose-disclosure", "aria-expanded": false }, label);
  button.addEventListener("click", () => button.setAttribute("aria-expanded", String(button.getAttribute("aria-expanded") !== "true")));
  return button;
}

/**
 * Gives each wide character exactly two columns, whatever font draws it.
 * @param {string} text
 * @param {Set<string>} wide
 * @returns {Child[]}
 */
export function alignedText(text, wide) {
  if (wide.size === 0) return [text];
  /** @type {Child[]} */
  const runs = [];
  let run = "";
  let count = 0;
  const flush = () => {
    const span = count > 0 ? el("span", { class: "wide" }, run) : null;
    if (span) span.style.width = `${count * 2}ch`;
    runs.push(span || run);
    run = "";
    count = 0;
  };
  for (const character of text) {
    const isWide = wide.has(character);
    if (isWide !== count > 0) flush();
    run += character;
    if (isWide) count++;
  }
  flush();
  return runs;
}
