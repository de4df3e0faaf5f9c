import { el, svg, tr } from "../base.js";
import { proseBlock, proseParts } from "./prose.js";

/** @type {WeakMap<Element, ProseScorecard>} The data of each card, for a page that adds buttons. */
export const SCORECARDS = new WeakMap();

/** @param {number} thousandths */
export function scorePoints(thousandths) {
  return String(Math.round(thousandths / 10) / 100);
}

/** @param {Scorecard} card Rounds down, so that a failed score never looks like the pass mark. */
function scorePercent({ score, maximum }) {
  return maximum > 0 ? Math.floor((100 * score) / maximum) : 100;
}

/** @param {Scorecard} row */
export function isMissed({ score, maximum, hasPassed }) {
  return hasPassed === undefined ? score < maximum || maximum === 0 : !hasPassed;
}

/** @param {ProsePart[]} parts */
export function plainWords(parts) {
  return parts.map(([, text]) => text).join("");
}

/** @param {ProseScorecard} block */
export function proseScorecard(block) {
  const element = block.of === "keyPoints" ? keyPointList(block.card) : resultCard(block);
  SCORECARDS.set(element, block);
  return element;
}

/** @param {Scorecard} card */
function keyPointList({ title, rows }) {
  return el(
    "fieldset",
    { class: "prose key-points" },
    el("legend", null, proseParts(title)),
    rows.map((row, index) =>
      el("label", null, el("span", { class: "prose-marker" }, index + 1), " ", el("span", null, proseParts(row.title)))
    )
  );
}

/** @param {ProseScorecard} block */
function resultCard({ of, card }) {
  const names = {
    lesson: [plainWords(card.title), tr("Steps", "步骤")],
    quiz: [tr("Quiz result", "测验结果"), tr("Questions", "题目")],
    interview: [tr("Interview result", "面试结果"), tr("Questions", "题目")],
    exam: [tr("Exam result", "考试结果"), tr("Tasks", "题目")],
    keyPoints: [],
  };
  const [name, rowsName] = names[of];
  /** @param {string} title @param {string} kind @param {HTMLElement[]} rows */
  const list = (title, kind, rows) => rows.length > 0 && [el("h3", null, title), el("ul", { class: kind }, rows)];
  return el(
    "section",
    { class: "prose scorecard", "data-passed": card.hasPassed === undefined ? null : String(card.hasPassed) },
    scoreSummary(of, name, card),
    el("div", { class: "scorecard-actions" }),
    list(tr("Domains, weakest first", "各领域（最薄弱的在前）"), "scorecard-domains", card.domains.map(domainRow)),
    list(
      rowsName,
      "scorecard-rows",
      card.rows.map((row, index) => resultRow(of, row, of === "lesson" ? row.id : index + 1))
    )
  );
}

/**
 * @param {ProseScorecard["of"]} of
 * @param {string} name
 * @param {Scorecard} card
 */
function scoreSummary(of, name, card) {
  const { hasPassed, passMark, maximum } = card;
  const [earned, possible] = [scorePoints(card.score), scorePoints(maximum)];
  let verdict = card.rows.some(isMissed) ? tr("Finished", "已完成") : tr("All correct", "全部正确");
  if (hasPassed) verdict = of === "lesson" ? tr("Lesson complete", "本课完成") : tr("Passed", "已通过");
  if (hasPassed === false) verdict = tr("Not passed", "未通过");
  const facts = [
    maximum > 0 && tr(`${earned} of ${possible} ${possible === "1" ? "point" : "points"}`, `得分 ${earned}/${possible}`),
    maximum > 0 && passMark !== undefined && tr(`Pass mark: ${passMark}%`, `及格线：${passMark}%`),
    card.note,
  ];
  return el(
    "div",
    { class: "scorecard-summary" },
    maximum > 0 && el("p", { class: "scorecard-score" }, `${scorePercent(card)}%`),
    el(
      "div",
      null,
      el("h2", null, el("small", null, name), " ", verdict),
      el("p", null, facts.filter(Boolean).join(" · "))
    ),
    maximum > 0 && scoreBar(card)
  );
}

/** @param {Scorecard} card The text beside the bar has the same numbers. */
function scoreBar(card) {
  const fill = el("span");
  const bar = el("div", { class: "scorecard-bar", "aria-hidden": true }, fill);
  fill.style.width = `${scorePercent(card)}%`;
  if (card.passMark === undefined) return bar;
  const mark = bar.appendChild(el("i", { "data-label": `${card.passMark}%` }));
  mark.style.left = `${card.passMark}%`;
  return bar;
}

/** @param {Scorecard} domain */
function domainRow(domain) {
  return el(
    "li",
    null,
    el("span", { class: "scorecard-title" }, proseParts(domain.title)),
    scoreBar(domain),
    el("span", { class: "scorecard-points" }, `${scorePercent(domain)}%`),
    el("span", { class: "scorecard-study" })
  );
}

/**
 * @param {ProseScorecard["of"]} of
 * @param {Scorecard} row
 * @param {string | number} number
 */
function resultRow(of, row, number) {
  const result = !isMissed(row) ? "full" : row.score > 0 || row.maximum === 0 ? "part" : "none";
  const [shape, word] = {
    full: ["M4.5 8.3l2.4 2.4 4.6-5", tr("Correct", "正确")],
    part: ["M5 8h6", tr("To review", "需要复习")],
    none: ["M5.5 5.5l5 5M10.5 5.5l-5 5", tr("Missed", "未得分")],
  }[result];
  let note = row.note;
  if (of === "lesson" && note) note = tr(`Points lost for ${note}`, `失分原因：${note}`);
  if (of === "lesson" && row.maximum === 0) note = tr("A wrong prediction, which costs no points", "预测有误，不扣分");
  const title = plainWords(row.title);
  const line = [
    svg(
      "svg",
      { class: "icon", viewBox: "0 0 16 16", role: "img", "aria-label": word },
      svg("circle", { cx: 8, cy: 8, r: 7.2 }),
      svg("path", { d: shape })
    ),
    el("span", { class: "prose-marker" }, number),
    " ",
    el("span", { class: "scorecard-title" }, el("span", null, proseParts(row.title)), " ", note && el("small", null, note)),
    " ",
    row.maximum > 0 && el("span", { class: "scorecard-points" }, `${scorePoints(row.score)}/${scorePoints(row.maximum)}`),
  ];
  // A quiz question's title is its paragraphs, so they are not repeated below it.
  const options = row.details.findIndex(({ kind }) => kind !== "paragraph" && kind !== "code");
  const details = row.details.filter(
    (block, index) =>
      of !== "quiz" || block.kind !== "paragraph" || (options >= 0 && index > options) || !title.includes(plainWords(block.parts))
  );
  const body = el("div", { class: "scorecard-details" }, details.map((block) => proseBlock(block)));
  return el(
    "li",
    { "data-result": result },
    details.length > 0
      ? el("details", null, el("summary", { class: "scorecard-line" }, line), body)
      : el("div", { class: "scorecard-line" }, line),
    el("span", { class: "scorecard-study" }),
    row.links && el("div", { class: "scorecard-links" })
  );
}
