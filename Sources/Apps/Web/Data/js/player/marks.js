import { el, tr } from "../base.js";

/** @typedef {"task" | "mistake" | "hint"} MarkGroup */

/**
 * @param {RecordedMark} mark
 * @returns {MarkGroup}
 */
function markGroup(mark) {
  if (mark.kind === "task") return "task";
  return ["hint", "solution", "help", "study"].includes(mark.kind) ? "hint" : "mistake";
}

/** @param {RecordedMark} mark */
function markLabel(mark) {
  if (mark.truth) return tr(`Answered: ${mark.text}. Actual: ${mark.truth}`, `回答：${mark.text}；实际：${mark.truth}`);
  const kind = {
    task: "",
    hint: tr("Hint", "提示"),
    solution: tr("Solution shown", "查看解答"),
    help: tr("Asked", "求助"),
    study: tr("Study mode, with its solution", "温习模式，可查看解答"),
    skipped: tr("Skipped", "跳过"),
    wrong: tr("Wrong attempt", "作答有误"),
    failed: tr("Command failed", "命令失败"),
    lost: tr("Points lost", "失分"),
  }[mark.kind];
  return [kind, mark.text].filter(Boolean).join(tr(": ", "："));
}

/** The tasks, mistakes and hints of a recording: as a list, and as ticks above the timeline. */
export class PlayerMarks {
  /**
   * @param {RecordedMark[]} marks
   * @param {number[]} ends The timeline's stop for each position.
   * @param {(position: number) => void} seek
   */
  constructor(marks, ends, seek) {
    this.marks = marks;
    this.ends = ends;
    this.seek = seek;
    this.list = el("nav", { class: "mark-list", id: "mark-list", hidden: true });
    // The list offers the same jumps to keyboards and screen readers.
    this.ticks = el("div", { class: "mark-ticks", "aria-hidden": true });
    /** @type {HTMLElement[]} */
    this.buttons = [];
    /** @type {HTMLElement | undefined} */
    this.current = undefined;
  }

  render() {
    this.buttons = this.marks.map((mark) =>
      el(
        "button",
        { type: "button", class: `quiet mark-${markGroup(mark)}`, onclick: () => this.seek(mark.at) },
        el("span", { class: "mark-symbol", "aria-hidden": true }),
        el("span", { class: "mark-text" }, markLabel(mark)),
        el("span", { class: "mark-position" }, mark.at)
      )
    );
    this.list.setAttribute("aria-label", tr("Tasks, mistakes and hints", "任务、错误和提示"));
    const items = this.buttons.map((button) => el("li", null, button));
    this.list.replaceChildren(el("ol", null, items));
    this.ticks.replaceChildren();
    const taken = new Set();
    for (const mark of this.marks) {
      const percent = ((100 * this.ends[mark.at]) / Math.max(1, this.ends[this.ends.length - 1])).toFixed(1);
      const name = `mark-${markGroup(mark)}`;
      if (taken.has(name + percent)) continue;
      taken.add(name + percent);
      const tick = el(
        "span",
        { class: name, title: markLabel(mark), onclick: () => this.seek(mark.at) },
        el("span", { class: "mark-symbol" })
      );
      tick.style.left = `${percent}%`;
      this.ticks.append(tick);
    }
  }

  /**
   * Highlights the task that is open at a position, and returns it.
   * @param {number} position
   */
  show(position) {
    let index = -1;
    for (let i = 0; i < this.marks.length && this.marks[i].at <= position; i++) {
      if (this.marks[i].kind === "task") index = i;
    }
    if (this.current) this.current.removeAttribute("aria-current");
    this.current = this.buttons[index];
    if (!this.current) return null;
    this.current.setAttribute("aria-current", "step");
    if (!this.list.hidden) this.current.scrollIntoView({ block: "nearest" });
    return this.marks[index];
  }

  /**
   * Returns the position of the group's nearest mark in a direction, or the same position.
   * @param {MarkGroup} group
   * @param {number} position
   * @param {1 | -1} direction
   */
  neighbor(group, position, direction) {
    const found = this.marks.filter(
      (mark) => markGroup(mark) === group && (mark.at - position) * direction > 0
    );
    return found.length ? found[direction > 0 ? 0 : found.length - 1].at : position;
  }
}
