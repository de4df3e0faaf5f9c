import { el, tr } from "../base.js";
import { tutorButton } from "./base.js";
import { namedFor } from "./course-labels.js";
import { tutorAddress } from "./header.js";

/** @typedef {import("./course.js").CoursePage} CoursePage */

/**
 * @param {CoursePage} page
 * @param {CoursePractice[]} kinds
 */
export function coursePractice(page, kinds) {
  const list = el("ul", { class: "course-practice" }, kinds.map((kind) => practiceCard(page, kind)));
  return kinds.length > 0 && el("section", { id: "practice" }, el("h2", null, tr("Practice", "练习")), list);
}

/**
 * @param {CoursePage} page
 * @param {CoursePractice} practice
 */
function practiceCard(page, { session, title, canResume, topics, topic: preset, counts, lastPercent, isLimited }) {
  const { minutesPerTask } = page.client.settings.defaults;
  /** @param {number} n */
  const length = (n) =>
    session === "exam" ? tr(`${n} tasks, ${n * minutesPerTask} min`, `${n} 题，${n * minutesPerTask} 分钟`) : tr(`${n} questions`, `${n} 题`);
  const topic = el("select", null, topics.map(({ id, name }) => el("option", { value: id, selected: id === preset }, name)));
  const count = el("select", { hidden: counts.length === 0 }, counts.map((n) => el("option", { value: n }, length(n))));
  /** @type {Record<string, string>} */
  const purposes = {
    quiz: tr("Check what you remember.", "检验自己记住了多少。"),
    interview: tr("Answer in your own words.", "用自己的话回答面试题。"),
    exam: tr("Solve tasks against the clock.", "限时完成实操任务。"),
    sandbox: tr("Try anything on a cluster.", "在集群里随意尝试。"),
  };
  const start = () => page.startPractice(session, { topics: topic.value ? [topic.value] : [], count: Number(count.value) || undefined });
  return el(
    "li",
    { class: "course-card", "data-session": session },
    el(
      "header",
      null,
      el("h3", null, title),
      lastPercent !== null && el("span", { class: "course-state" }, tr(`Last score: ${lastPercent}%`, `上次得分：${lastPercent}%`))
    ),
    el(
      "p",
      { class: "muted" },
      purposes[session],
      isLimited && tr(" Assigned questions are left out for now.", "作业中的题目暂不出现。")
    ),
    el(
      "div",
      null,
      namedFor(title, topic, session === "sandbox" ? tr("Cluster", "集群") : tr("Topic", "主题")),
      namedFor(title, count, tr("Length", "题数")),
      namedFor(title, tutorButton(tr("Start", "开始"), start)),
      canResume && namedFor(title, el("a", { class: "button primary", href: tutorAddress(session) }, tr("Continue", "继续")))
    )
  );
}
