import { el, setText, svg, tr } from "../base.js";
import { scorePoints } from "../prose/scorecard.js";
import { isTouchScreen, singleClick, tutorButton } from "./base.js";

/** The symbol of each state in the list of steps. */
const STEP_ICONS = {
  done: "M3 8.5l3.5 3.5L13 4.5",
  partial: "M4 8h8",
  missed: "M4 4l8 8M12 4l-8 8",
  skipped: "M3 4l4 4-4 4M9 4l4 4-4 4",
  unchecked: "M3 8h10",
  current: "M3 8h10M9 4l4 4-4 4",
  ahead: "",
};

/** @param {TutorStep} step */
function stepState({ outcome, score, isCurrent }) {
  if (isCurrent) return "current";
  if (outcome === "failed") return score > 0 ? "partial" : "missed";
  return outcome === "open" ? "ahead" : outcome === "skipped" || outcome === "unchecked" ? outcome : "done";
}

/** The progress through a lesson, a quiz or an interview, and the list of its steps. */
export class TutorSteps {
  /** @param {(line: string) => void} press */
  constructor(press) {
    this.press = press;
    this.position = el("span");
    const chevron = svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: "M4 6l4 4 4-4" }));
    const onclick = () => this.toggle(this.list.hidden);
    const attributes = { type: "button", class: "quiet", "aria-expanded": false, "aria-controls": "step-list", onclick };
    this.button = el("button", attributes, this.position, chevron);
    // The list has the same information and controls.
    this.track = el("div", { class: "step-track", "aria-hidden": true });
    this.total = el("span", { class: "step-total" });
    this.list = el("ol", { id: "step-list", class: "step-list", tabindex: 0, hidden: true });
    this.element = el("nav", { class: "tutor-steps", hidden: true }, this.button, this.track, this.total, this.list);
    const closeOutside = (/** @type {Event} */ { target }) =>
      target instanceof Node && !this.element.contains(target) && this.toggle(false);
    document.addEventListener("pointerdown", closeOutside);
    document.addEventListener("keyup", (event) => event.key === "Tab" && closeOutside(event));
    document.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape" || this.list.hidden) return;
      if (this.list.contains(document.activeElement)) this.button.focus();
      this.toggle(false);
    });
  }

  /** @param {boolean} isOpen */
  toggle(isOpen) {
    this.list.hidden = !isOpen;
    this.button.setAttribute("aria-expanded", String(isOpen));
    const current = this.list.querySelector("[aria-current]");
    if (isOpen && current instanceof HTMLElement) this.list.scrollTop = current.offsetTop - this.list.clientHeight / 2;
  }

  /**
   * @param {TutorStep[]} steps
   * @param {boolean} isLesson
   */
  update(steps, isLesson) {
    this.element.hidden = steps.length === 0;
    this.toggle(false);
    const [number, count] = [steps.findIndex(({ isCurrent }) => isCurrent) + 1, steps.length];
    const position = isLesson
      ? tr(`Step ${number} of ${count}`, `第 ${number} 步，共 ${count} 步`)
      : tr(`Question ${number} of ${count}`, `第 ${number} 题，共 ${count} 题`);
    setText(this.position, number > 0 ? position : tr("Finished", "已结束"));
    const sum = (/** @type {"score" | "maximum"} */ key) => scorePoints(steps.reduce((all, step) => all + step[key], 0));
    const total = `${sum("score")}/${sum("maximum")}`;
    setText(this.total, sum("maximum") === "0" ? "" : tr(`${total} points`, `${total} 分`));
    this.element.setAttribute("aria-label", tr("Progress", "进度"));
    this.list.setAttribute("aria-label", isLesson ? tr("Steps", "步骤") : tr("Questions", "题目"));
    const rows = steps.map((step, index) => this.draw(step, index + 1));
    this.track.classList.toggle("is-dense", count > 30);
    this.track.replaceChildren(...rows.map(({ segment }) => segment));
    this.list.replaceChildren(...rows.map(({ row }) => row));
  }

  /**
   * @param {TutorStep} step
   * @param {number} number
   */
  draw(step, number) {
    const { line, maximum } = step;
    const state = stepState(step);
    const word = {
      done: tr("Done", "已完成"),
      partial: tr("Partly correct", "部分正确"),
      missed: tr("Missed", "未答对"),
      skipped: tr("Skipped", "已跳过"),
      unchecked: tr("Could not be checked", "未能检查"),
      current: tr("Current", "进行中"),
      ahead: line ? tr("In progress", "未完成") : tr("Ahead", "未开始"),
    }[state];
    const title = step.title || tr(`Question ${number}`, `第 ${number} 题`);
    const go = () => {
      this.toggle(false);
      this.press(line);
    };
    // A segment is too small for a finger.
    const onclick = singleClick(() => (line && !isTouchScreen() ? go() : this.toggle(this.list.hidden)));
    const segment = el("span", { "data-state": state, class: step.part && number > 1 ? "begins-part" : null, title: `${number}. ${title} · ${word}`, onclick });
    const cells = [
      svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: STEP_ICONS[state] })),
      [el("span", { class: "step-number" }, number), " ", el("span", { class: "step-title" }, title), " "],
      el("small", { class: ["done", "ahead"].includes(state) && "visually-hidden" }, word),
      " ",
      el("span", { class: "step-points" }, maximum > 0 && `${scorePoints(step.score)}/${scorePoints(maximum)}`),
    ];
    const content = line ? tutorButton(cells, go, { title: line }) : el("div", null, cells);
    const heading = step.part && el("strong", { class: "step-part" }, step.part);
    return { segment, row: el("li", { "data-state": state, "aria-current": step.isCurrent ? "step" : null }, heading, content) };
  }
}
