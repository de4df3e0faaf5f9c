import { el, tr } from "../base.js";
import { gradeText } from "../report/grade.js";
import { teacherField } from "./controls.js";
import { ChangeDialog } from "./dialog.js";
import { assignmentTitle } from "./list.js";
import { attemptLinks, gradeBadge, hasDecision, studentText } from "./record.js";

/** @typedef {import("./assignment.js").AssignmentView} AssignmentView */
/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/**
 * The controls of a decision. The choices are followed by one for a percentage.
 * @param {string[][]} choices Each value with its label.
 * @param {TeacherValues} values
 * @param {TeacherSaved["problem"]} problem
 * @param {string} help About the comment.
 * @param {number | null} [percent] The field's initial value.
 */
function decisionFields(choices, values, problem, help, percent) {
  const radios = [...choices, ["percent", tr("Enter a grade", "输入成绩")]].map(([value, label]) => {
    const checked = value === values.choice;
    return el("label", { "data-key": value }, el("input", { type: "radio", name: "choice", value, required: true, checked, autofocus: checked }), label);
  });
  const [label, attributes] = percentInput();
  return [
    el("fieldset", { class: "choices" }, el("legend", null, tr("Decision", "决定")), radios),
    values.choice === "percent" && teacherField(label, el("input", { ...attributes, value: percent }), problem),
    teacherField(tr("Comment", "评语"), el("textarea", { name: "comment", rows: 2, maxlength: 1000 }, values.comment), problem, help),
  ];
}

/** @param {TeacherGraded[]} students */
function inProgressNote(students) {
  const text = tr("This work can still continue. Your grade applies now, and is held again if the work changes.", "作答仍可继续。输入的成绩立即生效；作答有变化时需要重新决定。");
  return students.some(({ grade }) => grade.state === "in-progress") && el("p", { class: "warning" }, text);
}

/** @returns {TeacherInput} */
export function percentInput() {
  return [tr("Percent", "百分制成绩"), { name: "percent", type: "number", min: 0, max: 100, step: 0.01, required: true }];
}

/**
 * A decision replaces the earlier one, so it repeats the comment.
 * @param {TeacherGraded} student
 * @param {{accept?: string[], percent?: number | null, excused?: boolean} | null} choice
 * @param {string} [comment]
 * @returns {TeacherDecision}
 */
export function decisionFor({ id, grade }, choice, comment = grade.comment) {
  return { learner: id, accept: choice?.accept, percent: choice?.percent, excused: choice?.excused, comment: comment.trim() || undefined, basis: grade.basis };
}

/**
 * Shows one grade with its reason, and takes a decision about it.
 * @param {TeacherView} view
 * @param {string} id The assignment.
 * @param {() => TeacherGraded | undefined} find Reads the view's current data.
 */
export function decideGrade(view, id, find) {
  const found = find();
  if (!found) return;
  // Updates leave this record alone, so that the decision has the basis that the teacher read.
  let student = found;
  const assignment = view.assignmentWith(id);
  const { decision, comment, state } = student.grade;
  const current = !hasDecision(student.grade) ? "null" : decision?.percent === null ? JSON.stringify(decision) : "percent";
  // Saving a comment must not confirm a decision that is held again.
  const choice = state === "held" && hasDecision(student.grade) ? "" : current;
  new ChangeDialog(view, {
    title: tr(`Grade for ${studentText(student)}`, `成绩：${studentText(student)}`),
    text: assignment ? assignmentTitle(assignment) : id,
    values: { choice, comment },
    body: (values, problem) => [
      el("div", { class: "record" }, gradeBadge(student.grade), el("div", null, student.grade.reason), attemptLinks(view, id, student)),
      decisionFields(gradeChoices(student.grade), values, problem, tr("The student sees this with the grade.", "学生会在成绩旁看到评语。"), decision?.percent),
      values.choice === "percent" && inProgressNote([student]),
    ],
    verb: tr("Save", "保存"),
    action: "decide",
    preview: false,
    request: (values) => ({ id, ...decisionFor(student, values.choice === "percent" ? { percent: Number(values.percent) } : JSON.parse(values.choice), values.comment) }),
    refused: () => (student = find() || student),
    done: tr("The decision is saved.", "决定已保存。"),
  }).open();
}

function excuseLabel() {
  return tr("Excuse from this assignment", "免做这份作业");
}

/**
 * Each choice's value is its decision in JSON.
 * @param {TeacherGrade} grade
 */
function gradeChoices(grade) {
  const choices = new Map([["null", hasDecision(grade) ? tr("Undo the decision", "撤销决定") : tr("No decision", "不做决定")]]);
  if (hasDecision(grade) && grade.decision?.percent === null) choices.set(JSON.stringify(grade.decision), tr("Keep my decision", "维持原决定"));
  for (const { label, accept, percent, result } of grade.options) choices.set(JSON.stringify({ accept, percent }), `${label} → ${result}%`);
  if (!grade.decision?.excused) choices.set(JSON.stringify({ excused: true }), excuseLabel());
  return [...choices];
}

/**
 * Takes one decision about several grades, and lists what it does to each.
 * @param {AssignmentView} view
 * @param {TeacherGraded[]} students
 * @param {() => void} done
 */
export function decideGrades(view, students, done) {
  /** @type {(student: TeacherGraded, values: TeacherValues) => {decision: TeacherDecision, result: string} | null} Null if the choice does not apply. */
  const outcome = (student, { choice, percent, comment }) => {
    const text = comment?.trim() || undefined;
    if (choice === "percent") return percent ? { decision: decisionFor(student, { percent: Number(percent) }, text), result: `${percent}%` } : null;
    if (choice === "excuse") return { decision: decisionFor(student, { excused: true }, text), result: tr("Excused", "免做") };
    if (choice === "undo") return hasDecision(student.grade) ? { decision: decisionFor(student, null, text), result: tr("no decision", "撤销决定") } : null;
    const option = student.grade.options.find(({ label }) => label === choice);
    return option ? { decision: decisionFor(student, option, text), result: `${option.result}%` } : null;
  };
  /** @type {TeacherDialog<"decide">["body"]} */
  const body = (values, problem) => {
    const choices = new Map(students.flatMap(({ grade }) => grade.options.map(({ label }) => [label, label])));
    choices.set("excuse", excuseLabel());
    if (students.some(({ grade }) => hasDecision(grade))) choices.set("undo", tr("Undo the decisions", "撤销决定"));
    const items = students.map((student) => {
      const result = outcome(student, values)?.result ?? tr("unchanged", "不变");
      const name = el("div", null, el("bdi", null, studentText(student)), el("div", { class: "note" }, student.grade.reason));
      return el("li", null, name, el("span", { class: "number" }, `${gradeText(student.grade)} → ${result}`));
    });
    return [
      decisionFields([...choices], values, problem, tr("Leave it empty to keep each student's comment.", "留空则保留每名学生原有的评语。")),
      values.choice === "percent" && inProgressNote(students),
      el("ul", { class: "counts", tabindex: 0, "aria-label": tr("Results", "结果") }, items),
    ];
  };
  new ChangeDialog(view, {
    title: tr(students.length === 1 ? "Decide 1 grade" : `Decide ${students.length} grades`, `批量决定 ${students.length} 项成绩`),
    body,
    verb: tr("Save", "保存"),
    action: "decide",
    preview: false,
    request: (values) => {
      const decisions = students.flatMap((student) => outcome(student, values)?.decision ?? []);
      return decisions.length > 0 ? { id: view.id, decisions } : null;
    },
    refused: () => (students = students.map((student) => view.student(student.id) || student)),
    done,
  }).open();
}
