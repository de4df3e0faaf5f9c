import { el, fillElement, setText, tr } from "../base.js";

/** The line above the slider, which says what the picture shows. */
export class TimelineCaption {
  constructor() {
    this.position = el("strong", { class: "change-position" });
    this.time = el("span", { class: "change-time" });
    this.text = el("span", { class: "change-text" });
    this.element = el("p", { class: "timeline-caption" }, this.position, this.time, this.text);
  }

  /** The caption for screen readers. */
  get spoken() {
    return [this.position, this.text].map((part) => part.textContent).filter(Boolean).join(tr(". ", "。"));
  }

  /**
   * @param {Frame | null} frame
   * @param {SceneName} scene The one on display.
   * @param {string} fallback What to say about a frame without changes.
   */
  update(frame, scene, fallback) {
    const [position, text] = frame ? describe(frame) : ["", ""];
    const isLacking = frame && (scene === "packet" ? frame.lacksPacket : frame.lacksScenes);
    const note = tr("(The picture shows the end of this input.)", "（图示为这条输入结束时的状态。）");
    setText(this.position, position);
    setText(this.time, frame && frame.change ? frame.change.time : "");
    this.text.replaceChildren();
    fillElement(this.text, null, [
      isLacking && el("span", { class: "change-note" }, `${note} `),
      text || (!position && el("span", { class: "change-none" }, fallback)),
    ]);
    this.text.title = this.text.textContent || "";
  }
}

/**
 * @param {Frame} frame
 * @returns {[position: string, text: Child]}
 */
function describe({ change, changeIndex, changeCount: count = 0, command, outcome, packet }) {
  if (packet && packet.trace && changeIndex === undefined) {
    const [number, { count, hops }] = [packet.position + 1, packet.trace];
    const hop = hops[packet.position];
    const place = hop && el("code", null, `${hop.host.replace(/.*\//, "")}/${hop.device}`);
    return [tr(`Hop ${number} of ${count}`, `第 ${number} / ${count} 跳`), place];
  }
  const line = command && el("code", null, command);
  if (change) return [count > 1 ? `${change.number} / ${count}` : "", el("span", { lang: change.language }, change.text)];
  if (changeIndex !== undefined) return [tr("Before", "执行前"), line];
  return [count > 0 ? tr("Result", "结果") : "", outcome];
}
