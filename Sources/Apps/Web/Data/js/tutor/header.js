import { el, pageSwitches, tr } from "../base.js";
import { brand } from "../brand.js";

/** @param {string} key A session, or "" for the course page. */
export function tutorAddress(key) {
  return key ? `?open=${encodeURIComponent(key).replace(/%2F/g, "/")}` : "./";
}

/**
 * @param {TutorSettings} settings
 * @param {...Child} children
 */
export function tutorHeader(settings, ...children) {
  return el("header", { class: "tutor-header" }, brand(), children, headerEnd(settings));
}

/** @param {TutorSettings} settings */
export function headerEnd(settings) {
  return [settings.learner && el("span", { class: "tutor-learner" }, settings.learner), pageSwitches()];
}

export function restartWarning() {
  return tr("Start over? Your earlier attempt is kept.", "要从头开始吗？之前的作答会保留。");
}
