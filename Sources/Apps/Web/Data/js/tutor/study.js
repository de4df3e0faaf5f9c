import { el, setText, tr } from "../base.js";
import { tutorAddress } from "./header.js";

/**
 * The address that opens a step in study mode.
 * @param {string} target A lesson as `ID@STEP`. Without a step, the lesson itself opens.
 * @param {string} [origin] The session whose results link to it, or "" for the course page.
 */
export function studyAddress(target, origin = "") {
  const step = target.split("@")[1];
  return tutorAddress(`lesson/${target}`) + (step ? `&${new URLSearchParams({ step, from: origin })}` : "");
}

/** Says that study mode does not count, and leads back to the page that it was opened from. */
export class StudyNotice {
  /** @param {string} key */
  constructor(key) {
    this.key = key;
    this.origin = new URLSearchParams(location.search).get("from") || "";
    this.text = el("span");
    this.link = el("a", { href: tutorAddress(this.origin) });
    this.element = el("p", { class: "tutor-study", hidden: true }, this.text, this.link);
  }

  /** @param {TutorState} state */
  update({ isStudy }) {
    this.element.hidden = !isStudy;
    setText(this.text, tr("Study mode: this doesn't count toward your progress or score.", "温习模式：不计分，也不改变学习进度。"));
    setText(this.link, tr("Back to results", "返回成绩"));
  }

  /** @param {string} key The session that an input asked for, or "" to leave this one. */
  address(key) {
    if (!/^lesson\/.*@/.test(key)) return tutorAddress(key || this.origin);
    return studyAddress(key.slice("lesson/".length), this.element.hidden ? this.key : this.origin);
  }
}
