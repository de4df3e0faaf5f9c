import { el, fillElement, setText, tr } from "../base.js";
import { proseBlock } from "../prose/prose.js";
import { scorePoints } from "../prose/scorecard.js";
import { isTouchScreen, tutorButton } from "./base.js";

/** @typedef {import("./log.js").TutorLog} TutorLog */
/** @typedef {import("./prompt.js").TutorPrompt} TutorPrompt */

/** The buttons, the checklist and the exam's task list. They only type the lines that the server names. */
export class TutorButtons {
  /**
   * @param {TutorLog} log
   * @param {TutorPrompt} prompt
   * @param {(line: string) => void} press
   */
  constructor(log, prompt, press) {
    this.log = log;
    this.prompt = prompt;
    this.press = press;
    /** @type {TutorControls["choices"]} */
    this.choices = undefined;
    /** @type {HTMLButtonElement[]} */
    this.choiceButtons = [];
    /** The answer that the buttons have put at the prompt. */
    this.built = "";
    /** @type {{button: HTMLButtonElement, label: string} | null} The action that is the Enter key. */
    this.enter = null;
    this.checklist = el("ul", { class: "tutor-checklist", "aria-live": "polite" });
    this.letters = el("div", { class: "tutor-letters", role: "group" });
    this.actions = el("div", { class: "tutor-actions" });
    this.tasks = el("ol", { class: "tutor-tasks", hidden: true });
  }

  /**
   * @param {TutorControls} controls
   * @param {Child} extra The page's own buttons.
   */
  update({ actions, choices, checklist, tasks, hintCost }, extra) {
    const focused = document.activeElement;
    // Only the keyboard makes a button's focus visible.
    const line = focused instanceof HTMLElement && focused.matches(":focus-visible") && focused.dataset.line;
    this.choices = choices;
    const letters = choices ? choices.letters : [];
    const offered = this.log.offer(letters);
    const latest = this.log.latest();
    const isInView = offered.length > 0 && latest !== undefined && latest.contains(offered[0]);
    const chips = (isInView ? [] : letters).map((letter) =>
      tutorButton(letter, () => this.choose(letter), { "data-letter": letter })
    );
    this.letters.replaceChildren(...chips);
    this.letters.setAttribute("aria-label", tr("Choices", "选项"));
    const isSameQuestion = offered.length > 0 && offered[0] === this.choiceButtons[0];
    for (const button of this.choiceButtons) button.removeAttribute("data-places");
    this.choiceButtons = [...offered, ...chips];

    const isBuilding = choices && choices.form !== "choice";
    const { prompt } = this;
    this.enter = null;
    this.actions.replaceChildren();
    fillElement(this.actions, null, [
      actions.map((action) => this.action(action, hintCost)),
      isBuilding && [
        tutorButton(tr("Clear", "清除"), () => prompt.setValue("")),
        tutorButton(tr("Answer", "提交答案"), () => prompt.field.value && prompt.submit(), { class: "primary" }),
      ],
      extra,
    ]);
    if (!isSameQuestion && this.built && prompt.field.value === this.built) prompt.setValue("");
    if (!isSameQuestion) this.built = "";
    this.followPrompt();

    // A confirmation leaves the task open.
    if (!actions.some((action) => action.line === "yes")) this.showChecklist(checklist);
    this.tasks.setAttribute("aria-label", tr("Tasks", "题目"));
    this.tasks.replaceChildren(...tasks.map((task, index) => el("li", null, this.task(task, index + 1))));
    const current = this.tasks.querySelector('[aria-current="true"]');
    if (current) current.scrollIntoView({ block: "nearest" });

    // The focus stays on the button that was pressed, or else returns to the prompt.
    const isLost = focused instanceof HTMLButtonElement && (!focused.isConnected || focused.disabled);
    if (!isLost || isTouchScreen()) return;
    const buttons = [...this.actions.querySelectorAll("button")];
    const again = buttons.find(({ dataset }) => line && dataset.line === line);
    (again || this.prompt.field).focus();
  }

  /**
   * Replaces only the items that have changed, so that a screen reader announces each change once.
   * @param {TutorControls["checklist"]} checklist
   */
  showChecklist(checklist) {
    this.checklist.setAttribute("aria-label", tr("Checklist", "检查清单"));
    const old = [...this.checklist.children];
    checklist.forEach(({ parts, isMet }, index) => {
      const [marker, style] = isMet ? ["[x]", "right"] : ["[]", "text"];
      const text = proseBlock({ kind: "paragraph", marker, style, parts, role: "statement" });
      fillElement(text.children[0], { role: "img", "aria-label": isMet ? tr("Done:", "已完成：") : tr("To do:", "未完成：") }, []);
      const item = el("li", { "data-met": String(isMet) }, text);
      if (!old[index]) this.checklist.append(item);
      else if (old[index].textContent !== item.textContent) old[index].replaceWith(item);
    });
    for (const item of old.slice(checklist.length)) item.remove();
  }

  /**
   * @param {TutorControls["actions"][0]} action
   * @param {number} hintCost
   */
  action({ label, line, isPrimary, warning }, hintCost) {
    const press = () => {
      if (line === "" && this.prompt.field.value.trim()) this.prompt.submit();
      else if (!warning || confirm(warning)) this.press(line);
    };
    const attributes = { class: isPrimary && "primary", "data-line": line, title: line || "Enter" };
    const button = tutorButton([label, line === "hint" && costLabel(hintCost)], press, attributes);
    if (line === "") this.enter = { button, label };
    return button;
  }

  /**
   * @param {TutorControls["tasks"][0]} task
   * @param {number} number
   */
  task({ label, line, weight, isCurrent, isOpened, isFlagged }, number) {
    const facts = tr(`Weight: ${weight}`, `分值：${weight}`) + (isOpened ? "" : tr(" · not opened", " · 未打开"));
    return tutorButton(
      [
        el("strong", null, number),
        el("span", { class: "task-label" }, label, el("small", null, facts)),
        isFlagged && el("span", { class: "task-flag", role: "img", "aria-label": tr("Flagged", "已标记") }, "⚑"),
      ],
      () => this.press(line),
      { "aria-current": isCurrent }
    );
  }

  /** The letters that the prompt holds, if it holds nothing else. */
  chosen() {
    const words = this.prompt.field.value.split(" ").filter(Boolean).map((word) => word.replace(/^\d+/, ""));
    return words.every((word) => this.choices && this.choices.letters.includes(word)) ? words : [];
  }

  /**
   * Answers at once, or for several letters builds the answer at the prompt.
   * @param {string} letter
   */
  choose(letter) {
    if (!this.choices) return;
    if (this.choices.form === "choice") return this.press(letter);
    const [chosen, isMatch] = [this.chosen(), this.choices.form === "match"];
    const next = chosen.includes(letter) && !isMatch ? chosen.filter((it) => it !== letter) : [...chosen, letter];
    this.built = next.map((it, index) => (isMatch ? `${index + 1}${it}` : it)).join(" ");
    this.prompt.setValue(this.built);
  }

  /** Marks the chosen letters. While the prompt holds text, the Enter button sends that text. */
  followPrompt() {
    if (this.enter) setText(this.enter.button, this.prompt.field.value.trim() ? tr("Send", "发送") : this.enter.label);
    if (!this.choices || this.choices.form === "choice") return;
    const [chosen, words] = [this.chosen(), this.prompt.field.value.split(" ").filter(Boolean)];
    for (const button of this.choiceButtons) {
      const places = chosen.flatMap((letter, index) =>
        letter === button.dataset.letter ? [parseInt(words[index], 10) || index + 1] : []
      );
      button.setAttribute("aria-pressed", String(places.length > 0));
      if (places.length === 0) button.removeAttribute("data-places");
      else button.dataset.places = this.choices.form === "choices" ? "✓" : places.join(", ");
    }
  }
}

/** @param {number} thousandths */
function costLabel(thousandths) {
  const points = scorePoints(thousandths);
  const cost = tr(`−${points} ${points === "1" ? "point" : "points"}`, `扣 ${points} 分`);
  const text = thousandths > 0 ? cost : tr("free", "不扣分");
  return [" ", el("span", { class: thousandths > 0 ? "action-cost is-charged" : "action-cost" }, text)];
}
