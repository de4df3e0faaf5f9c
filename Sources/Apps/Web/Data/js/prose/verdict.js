import { el, svg, tr } from "../base.js";
import { disclosure } from "./prose.js";

/** @type {WeakMap<Element, ProseVerdict>} */
const PROSE_VERDICTS = new WeakMap();

/** @param {boolean} isRight */
export function verdictIcon(isRight) {
  const path = svg("path", { d: isRight ? "M3 8.5l3.5 3.5L13 4.5" : "M4 4l8 8M12 4l-8 8" });
  return svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, path);
}

/** @param {ProseVerdict} verdict */
export function proseVerdict(verdict) {
  const { style, truth, given, form } = verdict;
  const remark = verdict.remark || (style === "wrong" && tr("Not quite.", "不对。"));
  const answer = given.map((word, index) => (form === "match" ? `${index + 1}${word}` : word)).join(" ");
  const element = el(
    "div",
    { class: `prose prose-result prose-verdict is-${style}${answer ? " has-answer" : ""}` },
    remark && el("span", { class: `prose-${style}` }, verdictIcon(style === "right"), remark.trim(), tr(" ", "")),
    el("span", { class: "verdict-words" }, answer && tr(`Your answer: ${answer}. `, `你的回答：${answer}。`), truth)
  );
  PROSE_VERDICTS.set(element, verdict);
  return element;
}

/**
 * Replaces a verdict's words with the options that they name.
 * @param {Element} element
 * @param {ProseVerdict} verdict
 * @param {HTMLElement[]} options
 */
function quoteOptions(element, { style, given, right }, options) {
  const words = element.querySelector(".verdict-words");
  if (!words) return;
  const rows = options.map(({ dataset: { letter = "" }, children }) => {
    const mark = (style === "right" ? given : right).includes(letter) ? "right" : given.includes(letter) && "wrong";
    const label = mark === "right" ? tr("Correct answer", "正确答案") : tr("Your answer", "你的回答");
    const text = el("span", null, children[1].cloneNode(true), mark && style !== "right" && [" ", el("small", null, label)]);
    return el("div", { class: "verdict-option", "data-verdict": mark }, children[0].cloneNode(true), " ", text);
  });
  const hasOthers = rows.some(({ dataset }) => !dataset.verdict);
  const skipped = style === "note" ? tr("Skipped.", "已跳过。") : "";
  words.replaceWith(skipped, hasOthers ? disclosure(tr("All options", "全部选项")) : "", ...rows);
}

/**
 * Puts the question into a verdict's card, and extends the card over the evidence and the paragraph with the reason.
 * @param {Element} element A verdict, whose question may be folded or scrolled out of view.
 * @param {Element} question
 */
function quoteQuestion(element, { lastChild }) {
  if (!lastChild || element.querySelector(".verdict-question")) return;
  element.prepend(el("div", { class: "verdict-question" }, lastChild.textContent));
  const blocks = [];
  for (let it = element.nextElementSibling; it && !it.matches(".prose-heading, .prose-question"); it = it.nextElementSibling) {
    blocks.push(it);
  }
  const end = blocks.findIndex((it) => it.matches(".prose-paragraph.prose-text"));
  for (const block of blocks.slice(0, end + 1)) block.classList.add("verdict-reason");
}

/**
 * Shows each verdict on the nearest options of its question above it. The final verdict on a single choice takes their place.
 * @param {Element} root
 */
export function markAnswers(root) {
  /** @type {Map<string | undefined, HTMLElement[]>} */
  const questions = new Map();
  /** @type {Map<HTMLElement, ProseVerdict[]>} */
  const marks = new Map();
  /** @type {Set<HTMLElement>} */
  const settled = new Set();
  /** @type {Element | null} */
  let asked = null;
  for (const element of root.querySelectorAll(".prose-heading, .prose-question, .prose-choice, .prose-verdict")) {
    const verdict = PROSE_VERDICTS.get(element);
    if (element.matches(".prose-heading, .prose-question")) {
      asked = element.matches(".prose-heading") ? null : element;
      element.classList.remove("is-settled");
    } else if (verdict) {
      if (asked && !element.closest(".scorecard")) quoteQuestion(element, asked);
      const options = questions.get(verdict.of) || [];
      const isFinal = verdict.right.length > 0 || verdict.style === "right";
      if (verdict.form === "choice" && isFinal && options.length > 0 && !element.closest(".scorecard")) {
        quoteOptions(element, verdict, options);
        for (const option of options) settled.add(option);
      }
      if (asked && isFinal && !element.closest(".scorecard") && options.every((it) => settled.has(it))) asked.classList.add("is-settled");
      for (const option of options) marks.set(option, [...(marks.get(option) || []), verdict]);
      if (verdict.right.length > 0) questions.delete(verdict.of);
    } else if (element instanceof HTMLElement && element.dataset.letter) {
      const { of, letter } = element.dataset;
      const options = questions.get(of) || [];
      const isRepeated = options.some(({ dataset }) => dataset.letter === letter);
      questions.set(of, isRepeated ? [element] : [...options, element]);
      marks.set(element, []);
    }
  }
  for (const [option, verdicts] of marks) {
    // A replay can go back to before a verdict.
    option.classList.toggle("is-settled", settled.has(option));
    if (Number(option.dataset.verdicts || 0) === verdicts.length) continue;
    option.dataset.verdicts = String(verdicts.length);
    delete option.dataset.verdict;
    for (const old of option.querySelectorAll(".prose-marks")) old.remove();
    verdicts.reverse().some((verdict) => markOption(option, verdict));
  }
}

/**
 * Returns false if the verdict says nothing about the option.
 * @param {HTMLElement} option
 * @param {ProseVerdict} verdict
 */
function markOption(option, { style, form, given, right }) {
  // Before the last try, a wrong set of letters says nothing about any one of them.
  if (form !== "choice" && (right.length === 0 || !["choices", "order", "match"].includes(form))) return false;
  /** @param {string[]} letters */
  const places = (letters) => letters.flatMap((it, index) => (it === option.dataset.letter ? index + 1 : [])).join(", ");
  const [chosen, correct] = [places(given), places(style === "right" ? given : right)];
  if (!chosen && !correct) return false;
  const hasPlaces = form === "order" || form === "match";
  const isRight = hasPlaces ? chosen === correct : correct !== "";
  let mine = isRight ? tr("Your answer, correct", "你的回答，正确") : tr("Your answer, incorrect", "你的回答，不对");
  let key = tr("Correct answer", "正确答案");
  if (hasPlaces) {
    key = tr(`Correct: ${correct}`, `正确：${correct}`);
    mine = isRight ? key : tr(`Not ${chosen}`, `不是 ${chosen}`);
  }
  /** @param {boolean} isGood @param {string} words */
  const tag = (isGood, words) => el("span", { "data-right": String(isGood) }, verdictIcon(isGood), words);
  const tags = [chosen && tag(isRight, mine), " ", correct && !(chosen && isRight) && tag(true, key)];
  option.dataset.verdict = chosen && !isRight ? "wrong" : "right";
  option.append(el("span", { class: "prose-marks" }, " ", tags));
  return true;
}
