import { el, svg, tr } from "../base.js";

/** @type {Record<CardControl["action"], string>} Paths in a 16 by 16 box. */
const ICONS = {
  delete: "M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",
  scaleDown: "M3.5 8h9",
  scaleUp: "M3.5 8h9M8 3.5v9",
  unlabel: "m4.5 4.5 7 7m0-7-7 7",
  unplug: "",
  plug: "",
  stop: "",
  start: "",
};

/** @param {CardControl} control */
function controlName({ action, label }) {
  return {
    delete: tr("Delete", "删除"),
    scaleDown: tr("Scale down", "缩容"),
    scaleUp: tr("Scale up", "扩容"),
    unlabel: tr(`Remove the label ${label}`, `移除标签 ${label}`),
    unplug: tr("Unplug", "拔网线"),
    plug: tr("Plug", "插网线"),
    stop: tr("Stop", "停止"),
    start: tr("Start", "启动"),
  }[action];
}

/** The buttons on one card. Each types its command at the prompt. */
export class CardControls {
  /** @param {(line: string) => void} operate */
  constructor(operate) {
    this.operate = operate;
    this.element = el("div", { class: "graph-controls" });
    /** @type {Map<string, HTMLElement>} A button outlasts its command, so that it keeps the focus. */
    this.buttons = new Map();
  }

  /**
   * @param {GraphCard} card
   * @param {CardControl[]} controls A label has its button only while the card shows that label.
   * @returns {HTMLElement[]} The children that `element` should have.
   */
  update(card, controls) {
    const shown = controls.filter(({ label }) => !label || card.facts.some(({ text }) => text === label));
    this.buttons = new Map(shown.map((control) => {
      const { action, label = "", line } = control;
      // Opposite actions share a button.
      const key = ICONS[action] ? action + label : "toggle";
      const button = this.buttons.get(key) || el("button", { type: "button", tabindex: -1 });
      const icon = ICONS[action] && svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: ICONS[action] }));
      const name = controlName(control) + tr(": ", "：") + card.name;
      if (button.getAttribute("aria-label") !== name) button.replaceChildren(...(icon ? [label.split("=")[0], icon] : [controlName(control)]));
      button.setAttribute("aria-label", name);
      button.title = line;
      button.onclick = () => this.operate(line);
      return [key, button];
    }));
    return [...this.buttons.values()];
  }
}
