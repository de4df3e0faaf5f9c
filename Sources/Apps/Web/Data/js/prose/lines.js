import { el, fillElement } from "../base.js";
import { alignedText } from "./prose.js";

/** A line of no more than this many characters fits every screen. */
const SHORT_LINE = 36;
/** A line with more cells is not taken for a header. */
const MOST_COLUMNS = 24;
/** Longer lines are not tested for being rows. */
const MOST_ROW_LENGTH = 240;
/** A row of the histogram that `load` prints. */
const BAR = /^[ »]+\S.* \d+ +\d+%$/;
/** A line with several wide gaps and no sentence, such as a row that `grep` has kept. */
const LONE_ROW = /^(?!.*(\S+ ){4}\S).*\S {3,}\S.* {3,}\S/;

/**
 * Lays out preformatted text so that it wraps with a hanging indent, except for tables, which scroll sideways.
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
  for (let index = 0; index < lines.length; ) {
    const rows = texts.slice(index, index + tableLength(texts, index));
    if (rows.length > 0) {
      elements.push(drawTable(lines.slice(index, index + rows.length), rows, wide));
      group = null;
      index += rows.length;
      continue;
    }
    const text = texts[index];
    const { shared, pieces } = styledLine(lines[index], wide);
    const isShort = text.length <= SHORT_LINE && !/[^ -~]/.test(text);
    const className = `line ${isShort ? "is-short " : ""}${shared}`;
    index += 1;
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
 * @param {[string, string][][]} lines
 * @param {string[]} texts
 * @param {Set<string>} wide
 */
function drawTable(lines, texts, wide) {
  const table = el("span", { class: "table" }, lines.map((line, index) => {
    const { shared, pieces } = styledLine(line, wide);
    const isHeader = index === 0 && hasHeader(texts, 0);
    return el("span", { class: `${isHeader ? "is-header " : ""}${shared}` }, pieces);
  }));
  table.style.setProperty("--width", String(texts.reduce((most, text) => Math.max(most, text.length), 0)));
  return table;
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
 * The number of lines in the table or histogram that starts at a line; 0 if none does.
 * A table's header has names in capitals or dashes below it, and its rows line up with it.
 * @param {string[]} texts
 * @param {number} first
 */
function tableLength(texts, first) {
  /** @param {(text: string) => boolean} isRow */
  const count = (isRow) => {
    let end = first;
    while (end < texts.length && isRow(texts[end])) end += 1;
    return end - first;
  };
  const header = texts[first];
  if (header.length < MOST_ROW_LENGTH && BAR.test(header)) return count((text) => BAR.test(text));
  if (!hasHeader(texts, first)) return count((text) => text.length < MOST_ROW_LENGTH && LONE_ROW.test(text));
  // The messages of events are sentences to read, so they wrap.
  if (/message\s*$/i.test(header)) return 0;
  const starts = [...header.matchAll(columnGap(header))].map((match) => Number(match.index) + match[0].length);
  if (starts.length === 0 || starts.length >= MOST_COLUMNS) return 0;
  const linesUp = (/** @type {string} */ text) => starts.every((at) => at > text.length || text[at - 1] === header[at - 1]);
  return count((text) => /^ *\+-/.test(text) || (text.length > starts[0] && linesUp(text)));
}

/**
 * @param {string[]} texts
 * @param {number} first
 */
function hasHeader(texts, first) {
  const header = texts[first];
  const isNamed = /^[ »|]*[A-Z][^a-z]*$/.test(header.replace(/\([a-z]+\)/g, "")) && !/[^\t -~»]/.test(header);
  return isNamed || /^ *-+ +-[ -]*$/.test(texts[first + 1] || "");
}

/** @param {string} header */
function columnGap(header) {
  if (header.includes("\t")) return /\t/g;
  return /^[ »]*\|/.test(header) ? /[^|]\|(?= )/g : /[^ »] {2,}(?=\S)/g;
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
