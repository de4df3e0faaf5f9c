import { el, pageLanguage, tr } from "../base.js";
import { tutorButton } from "./base.js";
import { courseState } from "./course-labels.js";
import { studyAddress } from "./study.js";

/**
 * Exam results: the score by domain, the exams, and the tasks that were missed.
 * @param {CourseProgress} progress
 * @param {CourseAssignment[]} assignments
 * @param {(topic: string) => void} startExam
 * @returns {Child}
 */
export function courseResults({ exams, domains, missed }, assignments, startExam) {
  if (exams.length + domains.length === 0) return null;
  const names = [...new Set(domains.map((domain) => domain.exam))];
  /** @param {string} name */
  const card = (name) =>
    el(
      "div",
      { class: "course-card" },
      el("h3", null, tr(`${name.toUpperCase()} domains`, `${name.toUpperCase()} 考试领域`)),
      el("p", { class: "muted" }, tr("The latest result of each task that you have tried.", "按每道做过的题的最新成绩计算。")),
      el("ul", { class: "course-domains" }, domains.filter((domain) => domain.exam === name).map(courseDomain))
    );
  return el(
    "section",
    null,
    el("h2", null, tr("Exam results", "考试成绩")),
    el(
      "div",
      { class: "course-results" },
      names.length > 0 && el("div", null, names.map(card)),
      exams.length > 0 && el("div", null, courseExams(exams, assignments), missed.length > 0 && courseMissed(missed, startExam))
    )
  );
}

/** @param {CourseDomain} domain */
function courseDomain({ name, percent, tried, tasks, history }) {
  const scores = history.slice(-6).map((point, index) => [
    index > 0 && " → ",
    el("span", { title: courseDate(point.date) }, `${point.percent}%`),
  ]);
  return el(
    "li",
    null,
    el("span", null, name),
    el("strong", { class: percent === null ? "muted" : null }, percent === null ? tr("Not tried", "未做过") : `${percent}%`),
    el("progress", { value: percent || 0, max: 100, "aria-label": name }),
    el("span", { class: "muted" }, history.length > 0 && tr("By exam: ", "历次得分："), history.length > 6 && "… → ", scores),
    el("span", { class: "muted" }, tr(`${tried} of ${tasks} tasks tried`, `做过 ${tried}/${tasks} 题`))
  );
}

/**
 * @param {CourseExam[]} exams Oldest first.
 * @param {CourseAssignment[]} assignments
 */
function courseExams(exams, assignments) {
  const titles = new Map(assignments.map(({ session, title }) => [session, title]));
  const rows = exams.map(({ date, title, assignment, percent, passed }) =>
    el(
      "li",
      null,
      el("span", null, titles.get(`assignment/${assignment}`) ?? title, el("time", { class: "muted", datetime: date }, courseDate(date))),
      courseState({ state: passed ? "passed" : "not-passed", score: `${percent}%` })
    )
  );
  return courseShortList(tr("Your exams", "考试记录"), rows.reverse());
}

/**
 * @param {CourseMiss[]} missed
 * @param {(topic: string) => void} startExam
 */
function courseMissed(missed, startExam) {
  const [study, retry] = [tr("Study", "学习"), tr("Retry", "重做")];
  const rows = missed.map(({ id, title, lesson, step }) => {
    const name = title[pageLanguage()];
    const href = studyAddress(`${lesson}${step && "@" + step}`);
    return el(
      "li",
      null,
      el("span", null, name),
      el("a", { class: "button", href, "aria-label": `${study}: ${name}` }, study),
      tutorButton(retry, () => startExam(id), { "aria-label": `${retry}: ${name}` })
    );
  });
  return courseShortList(tr("Missed tasks", "丢分的题"), rows);
}

/**
 * A card that shows the first rows and folds the others.
 * @param {string} title
 * @param {HTMLElement[]} rows
 */
function courseShortList(title, rows) {
  const rest = rows.slice(3);
  return el(
    "div",
    { class: "course-card course-rows" },
    el("h3", null, title),
    el("ul", null, rows.slice(0, 3)),
    rest.length > 0 && el("details", null, el("summary", null, tr(`${rest.length} more`, `另外 ${rest.length} 项`)), el("ul", null, rest))
  );
}

/** @param {string} day As YYYY-MM-DD. */
function courseDate(day) {
  return new Date(`${day}T12:00`).toLocaleDateString(pageLanguage(), { year: "numeric", month: "short", day: "numeric" });
}
