import { el, tr } from "../base.js";
import { labelFor, rowButton } from "./controls.js";
import { ChangeDialog } from "./dialog.js";
import { assignmentTitle } from "./list.js";
import { teacherAddress } from "./teacher.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/**
 * What a teacher can do with a whole assignment.
 * @param {TeacherView} view
 * @param {TeacherAssignment} assignment
 */
export function assignmentButtons(view, assignment) {
  const { fields: { id }, phase, isArchived, isClosedByTeacher } = assignment;
  const title = assignmentTitle(assignment);
  /** @type {(label: string, href: string) => Child} */
  const link = (label, href) => el("a", { class: "button", href, ...labelFor(label, title) }, label);
  /** @type {(action: keyof ReturnType<typeof phaseChanges>) => Child} */
  const button = (action) => {
    const ask = () => {
      const texts = phaseChanges(assignmentTitle(view.assignmentWith(id) || assignment))[action];
      new ChangeDialog(view, { verb: texts.label, ...texts, action, request: () => ({ id }) }).open();
    };
    return rowButton(action, phaseChanges(title)[action].label, title, ask);
  };
  return el(
    "div",
    { class: "row actions" },
    link(tr("Edit", "编辑"), teacherAddress({ assignment: id, edit: "" })),
    !isArchived && link(tr("Try", "试做"), `../#${new URLSearchParams({ assignment: id })}`),
    link(tr("Copy", "复制"), teacherAddress({ from: id, edit: "" })),
    !isArchived && (isClosedByTeacher ? button("reopen") : phase !== "closed" && button("close")),
    button(isArchived ? "restore" : "archive")
  );
}

/** @param {string} title */
function phaseChanges(title) {
  return {
    close: {
      label: tr("Close", "关闭"),
      title: tr(`Close ${title}?`, `要关闭“${title}”吗？`),
      text: tr("Work, deadlines and extensions are kept, and you can reopen it.", "作答、截止时间和延时都会保留，之后可以重新开放。"),
      verb: tr("Close now", "立即关闭"),
      done: tr(`${title} is closed.`, `“${title}”已关闭。`),
    },
    reopen: {
      label: tr("Reopen", "重新开放"),
      title: tr(`Reopen ${title}?`, `要重新开放“${title}”吗？`),
      done: tr(`${title} follows its schedule again.`, `“${title}”已恢复原定的时间安排。`),
    },
    archive: {
      label: tr("Archive", "归档"),
      title: tr(`Archive ${title}?`, `要归档“${title}”吗？`),
      text: tr(
        "It closes, and students who have no work or grade in it no longer see it. Grades are kept, and you can restore it.",
        "作业将关闭，没有作答或成绩的学生不会再看到这项作业。成绩会保留，之后可以取消归档。"
      ),
      done: tr(`${title} is archived.`, `“${title}”已归档。`),
    },
    restore: {
      label: tr("Restore", "取消归档"),
      title: tr(`Restore ${title}?`, `要取消“${title}”的归档吗？`),
      done: tr(`${title} is restored.`, `“${title}”已取消归档。`),
    },
  };
}
