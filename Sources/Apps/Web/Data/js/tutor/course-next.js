import { el, tr } from "../base.js";
import { tutorButton } from "./base.js";
import { assignedBadge, canOpenAssignment } from "./course-assignments.js";
import { courseDuration, namedFor } from "./course-labels.js";
import { courseThumbnails } from "./course-thumbnail.js";
import { tutorAddress } from "./header.js";
import { studyAddress } from "./study.js";

/** @typedef {import("./course.js").CoursePage} CoursePage */

/**
 * What a first visit begins with.
 * @param {CoursePage} page
 * @param {CourseLesson[]} lessons
 * @param {CourseProgress} progress
 */
export function courseIntroduction(page, lessons, progress) {
  const first = lessons.find((lesson) => lesson.isNext);
  const text = tr(
    "Type real kubectl and docker commands, and watch each change as it happens. The cluster is simulated, so you can't break anything.",
    "输入真实的 kubectl 和 docker 命令，看清每一个变化。集群是模拟的，可以放心尝试。"
  );
  const action = first ? tr("Start the first lesson", "开始第一课") : tr("Open the sandbox", "打开沙箱");
  return el(
    "section",
    { class: "course-hero" },
    el(
      "div",
      null,
      el("h2", null, tr("Pause, step and rewind a Kubernetes cluster. Then ask it why.", "暂停、单步、回退 Kubernetes 集群，再问一句为什么。")),
      el("p", { class: "course-lead" }, text),
      el("a", { class: "button primary", href: tutorAddress(first ? first.session : "sandbox") }, action),
      first && el("a", { class: "button", href: tutorAddress("sandbox") }, tr("Open the sandbox", "打开沙箱")),
      first && el("p", { class: "muted" }, [first.title, ...courseLength(first)].join(" · ")),
      trackChooser(page, progress)
    ),
    page.replay.element
  );
}

/**
 * What later visits begin with: the things to do next.
 * @param {CoursePage} page
 * @param {CourseLesson[]} all
 * @param {CourseProgress} progress
 */
export function courseNext(page, all, progress) {
  const lessons = all.some(({ isOnTrack }) => isOnTrack) ? all.filter(({ isOnTrack }) => isOnTrack) : all;
  const [first, ...later] = progress.next;
  const done = lessons.filter(({ state }) => state === "passed").length;
  const count = tr(`${done} of ${lessons.length} lessons done`, `已完成 ${done}/${lessons.length} 课`);
  const toggle = () => {
    page.wantsReplay = !page.wantsReplay;
    page.replay.element.hidden = !page.wantsReplay;
    watch.setAttribute("aria-expanded", String(page.wantsReplay));
    page.replay.refresh();
  };
  const watch = tutorButton(tr("Watch a node fail", "观看节点故障回放"), toggle, {
    "aria-expanded": page.wantsReplay,
    "aria-controls": page.replay.element.id,
  });
  const finished = done > 0 ? tr("You have passed every lesson", "你已通过全部课程") : tr("This course has no lessons", "本课程暂无内容");
  const lesson = first && ["lesson", "resume"].includes(first.kind) && all.find(({ session }) => session === `lesson/${first.target}`);
  /** @param {CourseAdvice} advice */
  const row = (advice) => {
    const action = adviceAction(page, advice, "");
    if (action.matches(".button")) namedFor(advice.title, action);
    return el("li", null, el("span", null, advice.title, el("span", { class: "muted" }, advice.reason)), action);
  };
  return el(
    "section",
    { class: "course-return" },
    el(
      "div",
      { class: "course-card course-next" },
      lesson && courseThumbnails(all).get(lesson.id),
      el(
        "div",
        null,
        el("h2", null, first ? first.title : finished),
        first && el("p", null, (lesson && first.kind === "lesson" && lesson.summary) || first.reason),
        lessons.length > 0 &&
          el(
            "p",
            { class: "course-progress muted" },
            trackChooser(page, progress),
            el("progress", { value: done, max: lessons.length, "aria-label": count }),
            count
          )
      ),
      first && adviceAction(page, first, "primary"),
      watch
    ),
    page.replay.element,
    later.length > 0 &&
      el("div", { class: "course-card course-rows course-later" }, el("ul", { "aria-label": tr("After that", "之后") }, later.map(row)))
  );
}

/**
 * The link or the button that follows a piece of advice.
 * @param {CoursePage} page
 * @param {CourseAdvice} advice
 * @param {string} style
 */
function adviceAction(page, { kind, target, title }, style) {
  const label = {
    resume: style ? tr("Continue this lesson", "继续这一课") : tr("Continue", "继续"),
    lesson: style ? tr("Start this lesson", "开始这一课") : tr("Start", "开始"),
    study: tr("Study", "学习"),
    retry: tr("Retry", "重做"),
    review: tr("Review", "复习"),
    exam: tr("Start", "开始"),
    interview: tr("Start", "开始"),
  }[kind];
  const attributes = { class: `button ${style}`, "aria-description": style ? title : null };
  if (kind === "review") return tutorButton(label, () => page.start("quiz", { review: true }), attributes);
  if (kind === "interview") return tutorButton(label, () => page.startPractice("interview", {}), attributes);
  if (kind === "retry" || kind === "exam") return tutorButton(label, () => page.startPractice("exam", { topics: [target] }), attributes);
  const work = page.assigned.get(target.split("@")[0]);
  if (!work) return el("a", { ...attributes, href: studyAddress(target) }, label);
  if (!canOpenAssignment(work)) return assignedBadge(work);
  return el("a", { ...attributes, href: tutorAddress(work.session) }, tr("Open the assignment", "打开作业"));
}

/**
 * @param {CoursePage} page
 * @param {CourseProgress} progress
 */
function trackChooser(page, { tracks }) {
  const options = tracks.map(({ id, title, on }) => el("option", { value: id, selected: on }, title));
  const select = el("select", null, options);
  select.addEventListener("change", () => page.load(select.value));
  return tracks.length > 1 && el("label", { class: "course-track" }, tr("Your track", "学习路线"), select);
}

/**
 * How long a lesson takes, and in how many parts.
 * @param {CourseLesson} lesson
 */
function courseLength({ minutes, parts }) {
  const count = parts.length;
  return [minutes > 0 && courseDuration(minutes), count > 1 && tr(`${count} parts`, `分 ${count} 个部分`)].filter(Boolean);
}
