import { el, tr } from "../base.js";

/** @param {number} minutes */
export function courseDuration(minutes) {
  const hours = Math.round(minutes / 30) / 2;
  return minutes < 120 ? tr(`${minutes} min`, `${minutes} 分钟`) : tr(`about ${hours} hours`, `约 ${hours} 小时`);
}

/** @param {{state: WorkState, score: string}} work */
export function courseState({ state, score }) {
  if (state === "new") return null;
  const names = {
    "in-progress": tr("In progress", "进行中"),
    unfinished: tr("Not finished", "未完成"),
    expired: tr("Time is up", "时间已到"),
    passed: tr("Passed", "已通过"),
    "not-passed": tr("Not passed", "未通过"),
  };
  return el("span", { class: "course-state", "data-state": state }, [names[state], score].filter(Boolean).join(" · "));
}

/**
 * Adds a card's title to the accessible name of a control that every card has.
 * @param {string} title
 * @param {HTMLElement} control
 * @param {string | null} [label]
 */
export function namedFor(title, control, label = control.textContent) {
  control.setAttribute("aria-label", tr(`${label}: ${title}`, `${label}：${title}`));
  return control;
}
