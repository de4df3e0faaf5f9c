import { el, pageLanguage, svg, tr } from "../base.js";
import { brand } from "../brand.js";

/**
 * The card that a replay page opens with.
 * @param {Recording} recording
 * @param {() => void} play
 */
export function recordingSummary({ title, learner, summary, terminal }, play) {
  const date = new Date(1000 * (summary.date || NaN));
  const facts = [
    [tr("Learner", "学员"), learner],
    [tr("Date", "日期"), date.getTime() && date.toLocaleDateString(pageLanguage(), { dateStyle: "long" })],
    [tr("Recorded score", "记录得分"), summary.score],
    [tr("Inputs", "输入条数"), terminal.turns.length - 1],
  ].filter(([, value]) => value);
  const icon = svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: "M4.5 3l8 5-8 5z" }));
  return el(
    "div",
    { class: "summary-card" },
    el("p", { class: "summary-kind" }, brand(), el("span", { class: "player-badge" }, tr("Recording", "会话记录"))),
    el("h2", null, title),
    el(
      "p",
      null,
      tr(
        "This is a recorded session of the Docker and Kubernetes tutor. Watch it, or drag the timeline to any moment.",
        "这是 Docker 与 Kubernetes 教程的一次会话记录。可以从头播放，也可以拖动时间线查看任意时刻。"
      )
    ),
    el("dl", null, facts.map(([name, value]) => el("div", null, el("dt", null, name), el("dd", null, value)))),
    el("button", { type: "button", onclick: play }, icon, tr("Play the recording", "播放记录"))
  );
}
