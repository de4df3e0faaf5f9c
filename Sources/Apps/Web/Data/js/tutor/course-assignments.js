import { el, pageLanguage, tr } from "../base.js";
import { tutorButton } from "./base.js";
import { courseState, namedFor } from "./course-labels.js";
import { restartWarning, tutorAddress } from "./header.js";

/** @typedef {import("./course.js").CoursePage} CoursePage */

/**
 * @param {CoursePage} page
 * @param {CourseData} course
 */
export function courseAssignments(page, { assignments, brokenAssignments, now }) {
  const rows = [
    ...[...assignments].sort((a, b) => assignmentRank(a) - assignmentRank(b)).map((work) => assignmentCard(page, work, now)),
    ...brokenAssignments.map((name) =>
      el("li", { class: "course-card course-assignment muted" }, tr(`${name} has an error. Tell your teacher.`, `${name} 有错误，请告知老师。`))
    ),
  ];
  return rows.length > 0 && el("section", null, el("h2", null, tr("Assignments", "作业")), el("ul", null, rows));
}

/**
 * @param {CoursePage} page
 * @param {CourseAssignment} work
 * @param {number} now
 */
function assignmentCard(page, work, now) {
  const [attempt, limit] = [Math.max(1, work.attempt), work.attempts];
  const facts = [
    work.summary,
    tr(`Pass mark: ${work.pass}%`, `及格线：${work.pass}%`),
    limit
      ? tr(`Attempt ${attempt} of ${limit}`, `第 ${attempt} 次作答，共 ${limit} 次机会`)
      : attempt > 1 && tr(`Attempt ${attempt}`, `第 ${attempt} 次作答`),
  ];
  const times = assignmentTimes(work, now);
  const closes = work.isEnforced && work.closes && courseTime(work.closes);
  const left = (limit || 1) - work.attempt;
  const warning = [
    tr(
      `Start the exam? You have ${left === 1 ? "one attempt" : `${left} attempts`}, and the clock keeps running if you leave.`,
      `要开始考试吗？${left === 1 ? "只有一" : `还有 ${left} `}次机会，离开后仍会继续计时。`
    ),
    closes && tr(`It ends at ${closes} at the latest.`, `考试最迟于 ${closes} 结束。`),
  ];
  const start = () => (!work.isTimed || confirm(warning.filter(Boolean).join(tr(" ", "")))) && page.start(work.session);
  const restart = () => (work.isTimed ? start() : confirm(restartWarning()) && page.start(work.session));
  const isOpen = work.state === "in-progress";
  const link = el(
    "a",
    { class: isOpen ? "button primary" : "button", href: tutorAddress(work.session) },
    isOpen ? tr("Continue", "继续") : tr("View", "查看")
  );
  return el(
    "li",
    { class: "course-card course-assignment", "data-session": work.session, "data-phase": work.phase, "aria-current": work.session === linkedAssignment() || null },
    el(
      "div",
      null,
      el("h3", null, work.title),
      el("p", { class: "muted" }, facts.filter(Boolean).join(" · ")),
      times && el("p", { class: "muted" }, times),
      work.isTrial && el("p", { class: "muted" }, tr("As a teacher, you can try this at any time. It is not graded.", "教师可以随时试做，不计成绩。")),
      work.grade && assignmentGrade(work.grade)
    ),
    work.isTrial && el("span", { class: "course-state", "data-state": "next" }, tr("Trial", "试做")),
    work.phase === "upcoming" && el("span", { class: "course-state" }, tr("Not open yet", "尚未开放")),
    work.phase === "closed" && el("span", { class: "course-state" }, tr("Closed", "已关闭")),
    courseState(work),
    work.canRestart && namedFor(work.title, tutorButton(tr("Start over", "从头开始"), restart)),
    canOpenAssignment(work) && namedFor(work.title, work.state === "new" ? tutorButton(tr("Start", "开始"), start, { class: "primary" }) : link)
  );
}

/** The session of the card that the address points to. */
function linkedAssignment() {
  const id = new URLSearchParams(location.hash.slice(1)).get("assignment");
  return id && `assignment/${id}`;
}

/** @param {StudentGrade} grade */
function assignmentGrade({ state, percent, reason, comment }) {
  if (state === "not-started" && !comment) return null;
  const title = state === "excused" ? tr("Excused", "免做") : percent === null ? tr("No final grade yet", "暂无最终成绩") : tr(`Final grade: ${percent}%`, `最终成绩：${percent}%`);
  return el(
    "div",
    { class: "course-grade", "data-state": state },
    el("p", null, el("b", null, title)),
    el("p", null, reason),
    comment && el("p", { class: "course-comment" }, el("span", { class: "muted" }, tr("Teacher's comment: ", "教师评语：")), el("bdi", null, comment))
  );
}

/** @param {number} seconds Unix time, which is shown in the browser's zone. */
function courseTime(seconds) {
  const options = { year: "numeric", month: "short", day: "numeric", hour: "2-digit", minute: "2-digit" };
  return new Date(1000 * seconds).toLocaleString(pageLanguage(), /** @type {object} */ (options));
}

/**
 * @param {CourseAssignment} work
 * @param {number} now
 */
function assignmentTimes(work, now) {
  const [opens, due, closes] = [work.opens, work.due, work.closes].map((time) => time && courseTime(time));
  const isLate = work.isOverdue && ["new", "in-progress"].includes(work.state);
  return [
    opens && (Number(work.opens) > now ? tr(`Opens ${opens}`, `开放时间：${opens}`) : tr(`Opened ${opens}`, `开放时间：${opens}`)),
    due && tr(`Due ${due}${isLate ? " (late)" : ""}`, `截止时间：${due}${isLate ? "（已过期）" : ""}`),
    closes && tr(`${work.phase === "closed" ? "Closed" : "Closes"} ${closes}`, `关闭时间：${closes}`),
    solutionsNote(work),
  ]
    .filter(Boolean)
    .join(" · ");
}

/** @param {CourseAssignment} work */
export function solutionsNote({ solutions }) {
  return solutions && tr(`Solutions from ${courseTime(solutions)}`, `解答公布时间：${courseTime(solutions)}`);
}

/** @param {CourseAssignment} work Work to do comes first, then what opens later. */
function assignmentRank({ phase, state }) {
  if (phase === "open" && ["new", "in-progress"].includes(state)) return 0;
  return { upcoming: 1, open: 2, closed: 3 }[phase];
}

/** @param {CourseAssignment} work */
export function canOpenAssignment({ phase, state, isEnforced }) {
  return phase === "open" || (state !== "new" && !(phase === "upcoming" && isEnforced));
}

/** @param {CourseAssignment} work Marks a lesson whose links open this assignment. */
export function assignedBadge(work) {
  const until = courseTime((work.phase === "upcoming" ? work.opens : work.solutions) || 0);
  const text = canOpenAssignment(work) ? tr("Assigned", "已布置为作业") : tr(`Closed until ${until}`, `${until} 之前不开放`);
  return el("span", { class: "course-state", title: work.title }, text);
}
