import { el, fillElement } from "../base.js";
import { alignedText } from "./prose.js";

/** A line of no more than this many characters fits every screen. */
const SHORT_LINE = 36;

/** Makes an output a tab stop while it has to scroll. */
const OUTPUT_OBSERVER = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    if (target.scrollWidth > target.clientWidth) target.setAttribute("tabindex", "0");
    else target.removeAttribute("tabindex");
  }
});

/**
 * A command's output as one block, which keeps its lines and scrolls sideways.
 * @param {[className: string, text: string][]} runs
 * @param {Set<string>} wide
 */
export function scrollingLines(runs, wide) {
  const output = el("span", { class: "output" }, runs.map(([name, run]) => el("span", { class: name }, alignedText(run, wide))));
  OUTPUT_OBSERVER.observe(output);
  return output;
}

/**
 * Lays out preformatted text so that it wraps with a hanging indent.
 * No character is added or removed, so a copy has the original lines.
 * @param {[className: string, text: string][]} runs
 * @param {Set<string>} wide
 * @returns {HTMLElement[]}
 */
export function wrappedLines(runs, wide) {
  const lines = splitRuns(runs);
  const texts = lines.map((line) => line.map(([, text]) => text).join("").replace(/\n$/, ""));
  /** @type {HTMLElement[]} */
  const elements = [];
  /** @type {HTMLElement | null} Short lines share an element, which keeps a long output cheap. */
  let group = null;
  for (const [index, text] of texts.entries()) {
    const { shared, pieces } = styledLine(lines[index], wide);
    const isShort = text.length <= SHORT_LINE && !/[^ -~]/.test(text);
    const className = `line ${isShort ? "is-short " : ""}${shared}`;
    if (group && group.className === className) {
      fillElement(group, null, pieces);
      continue;
    }
    /** @type {HTMLElement} */
    const element = el("span", { class: className }, pieces);
    elements.push(element);
    group = isShort ? element : null;
    if (isShort) continue;
    if (/^[\s+=─━┌┐└┘┬┴├┤┼-]{20,}$/.test(text)) element.classList.add("is-rule");
    else element.style.setProperty("--hang", String(hangingIndent(text)));
  }
  return elements;
}

/**
 * A line's pieces, and the class that all of them share, if there is one.
 * @param {[string, string][]} line
 * @param {Set<string>} wide
 */
function styledLine(line, wide) {
  const shared = line.every(([name]) => name === line[0][0]) ? line[0][0] : "";
  const pieces = line.map(([name, run]) => {
    const parts = wide.size ? alignedText(run, wide) : unbrokenFlags(run);
    return name === shared ? parts : el("span", { class: name }, parts);
  });
  return { shared, pieces };
}

/**
 * Keeps the hyphens of each flag with its name, in a text that may wrap.
 * @param {string} text
 * @returns {Child[]}
 */
export function unbrokenFlags(text) {
  if (text.length <= SHORT_LINE) return [text];
  return text.split(/( )(--?[a-z]{1,20})/i).map((part, index) => (index % 3 === 2 ? el("span", { class: "flag" }, part) : part));
}

/**
 * Groups runs by line. Each line keeps its newline.
 * @param {[string, string][]} runs
 */
function splitRuns(runs) {
  /** @type {[string, string][][]} */
  const lines = [[]];
  for (const [name, text] of runs) {
    for (const part of text.match(/[^\n]*\n|[^\n]+/g) || []) {
      lines[lines.length - 1].push([name, part]);
      if (part.endsWith("\n")) lines.push([]);
    }
  }
  return lines.filter((line) => line.length > 0);
}

/**
 * The column at which a line continues: below the value of a padded `Key:   value`, or else further in than it began.
 * @param {string} text
 */
function hangingIndent(text) {
  const padded = /^.{0,30}\S {2,}(?=\S)/.exec(text);
  const indent = text.search(/[^ »]|$/);
  // A deep indent is that of a further value below such a key.
  return padded ? padded[0].length : indent + (indent < 16 ? 2 : 0);
}

/**
 * The lines of a code block. A diagram would not survive wrapping, so it shrinks to fit.
 * @param {string} text
 */
export function codeLines(text) {
  if (!/[─│┌└├▶►→]|--+>|<--|\+--/.test(text)) return wrappedLines([["", text]], new Set());
  const diagram = el("span", { class: "diagram" }, text);
  const widths = text.split("\n").map((line) => line.replace(/[\u2e80-\uffef]/g, "..").length);
  diagram.style.setProperty("--width", String(Math.max(...widths)));
  return [diagram];
}
