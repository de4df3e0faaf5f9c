import { el, fillElement } from "../base.js";
import { alignedText } from "./prose.js";

/** A line of no more than this many characters fits every screen. */
const SHORT_LINE = 36;
/** A line with more cells is not taken for a header. */
const MOST_COLUMNS = 24;

/**
 * Lays out preformatted text so that it wraps with a hanging indent, and the rows of a table wrap at
 * the same columns. No character is added or removed, so a copy has the original lines.
 * @param {[className: string, text: string][]} runs
 * @param {Set<string>} wide
 * @returns {HTMLElement[]}
 */
export function wrappedLines(runs, wide) {
  const lines = splitRuns(runs);
  const texts = lines.map((line) => line.map(([, text]) => text).join("").replace(/\n$/, ""));
  /** @type {(TextTable | null)[]} */
  const tables = [];
  while (tables.length < texts.length) {
    const table = findTable(texts, tables.length);
    for (let row = table ? table.rows : 1; row > 0; row--) tables.push(table);
  }
  /** @type {HTMLElement | null} Short lines share an element, which keeps a long output cheap. */
  let group = null;
  return lines.flatMap((line, index) => {
    const text = texts[index];
    const found = tables[index];
    const table = found && found.width > SHORT_LINE ? found : null;
    const shared = line.every(([name]) => name === line[0][0]) ? line[0][0] : "";
    /** @param {number} start @param {number} end */
    const slice = (start, end) => {
      let next = 0;
      return line.map(([name, run]) => {
        const part = run.slice(Math.max(0, start - next), Math.max(0, end - next));
        next += run.length;
        const pieces = wide.size ? alignedText(part, wide) : unbrokenFlags(part);
        return part && name !== shared ? el("span", { class: name }, pieces) : pieces;
      });
    };
    const isShort = !table && text.length <= SHORT_LINE && !/[^ -~]/.test(text);
    const className = `line ${isShort ? "is-short " : ""}${shared}`;
    if (group && group.className === className) {
      fillElement(group, null, slice(0, Infinity));
      return [];
    }
    const element = el("span", { class: className });
    group = isShort ? element : null;
    if (isShort) return fillElement(element, null, slice(0, Infinity));
    if (/^[\s+=─━┌┐└┘┬┴├┤┼-]{20,}$/.test(text) && !/- +-/.test(text)) {
      element.classList.add("is-rule");
    } else if (table) {
      element.classList.add(tables[index - 1] === table ? "is-row" : "is-header");
      element.style.setProperty("--hang", String(table.indent + 3));
      element.classList.toggle("is-underline", /^[ -]+$/.test(text));
      element.style.setProperty("--table", String(table.width + table.padding * table.starts.length));
      return fillElement(element, null, [tableCells(table, text, slice), slice(text.length, Infinity)]);
    } else {
      element.style.setProperty("--hang", String(hangingIndent(text)));
    }
    return fillElement(element, null, slice(0, Infinity));
  });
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
 * Recognizes a header, which has names in capitals or dashes below it, and the rows that line up with it.
 * @param {string[]} texts
 * @param {number} first
 * @returns {TextTable | null}
 */
function findTable(texts, first) {
  const header = texts[first];
  const isNamed = /^[ »|]*[A-Z][^a-z]*$/.test(header.replace(/\([a-z]+\)/g, "")) && !/[^\t -~»]/.test(header);
  if (!isNamed && !/^ *-+ +-[ -]*$/.test(texts[first + 1] || "")) return null;
  const gap = header.includes("\t") ? /\t/g : /^[ »]*\|/.test(header) ? /[^|]\|(?= )/g : /[^ »] {2,}(?=\S)/g;
  const starts = [0, ...[...header.matchAll(gap)].map((match) => Number(match.index) + match[0].length)];
  if (starts.length < 2 || starts.length > MOST_COLUMNS) return null;
  /** @param {string} text */
  const isRow = (text) =>
    /^ *\+-/.test(text) ||
    (text.length > starts[1] && starts.slice(1).every((at) => at > text.length || text[at - 1] === header[at - 1]));
  let [rows, width] = [0, 0];
  for (; first + rows < texts.length && isRow(texts[first + rows]); rows++) {
    width = Math.max(width, texts[first + rows].trimEnd().length);
  }
  const [indent, padding] = [header.search(/[^ »]/), header.includes("\t") ? 1 : 0];
  return rows > 0 ? { starts, rows, width, indent, padding } : null;
}

/**
 * @param {TextTable} table
 * @param {string} text
 * @param {(start: number, end: number) => Child} slice
 */
function tableCells({ starts, width, padding }, text, slice) {
  return starts.flatMap((start, column) => {
    if (start >= text.length) return [];
    const end = starts[column + 1];
    const cell = el("span", { class: "cell" }, slice(start, Math.min(end || Infinity, text.length)));
    cell.style.setProperty("--width", String((end || width) - start + padding));
    if (!end) cell.style.setProperty("--start", String(start + column * padding));
    cell.classList.toggle("is-last", !end);
    return [cell];
  });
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
