import { el, pageLanguage, tr } from "../base.js";
import { assignedBadge } from "./course-assignments.js";
import { courseDuration, courseState } from "./course-labels.js";
import { courseThumbnails } from "./course-thumbnail.js";
import { tutorAddress } from "./header.js";

/**
 * The course map: the learner's track as a path, and the other lessons by group.
 * @param {CourseLesson[]} lessons
 * @param {CourseProgress} progress
 * @param {Map<string, CourseAssignment>} assigned By lesson ID.
 * @returns {Child}
 */
export function courseMap(lessons, progress, assigned) {
  const track = progress.tracks.find(({ on }) => on);
  const core = lessons.filter((lesson) => lesson.isOnTrack);
  const others = lessons.filter((lesson) => !lesson.isOnTrack);
  const thumbnails = courseThumbnails(lessons);
  const groups = [...new Set(others.map((lesson) => lesson.group))];
  /** @param {CourseLesson} lesson @param {number} [place] */
  const card = (lesson, place) => courseLesson(lesson, thumbnails.get(lesson.id), progress, assigned.get(lesson.id), place);
  /** @param {CourseLesson[]} members */
  const path = (members) => el("ol", { class: "course-lessons" }, members.map((lesson, index) => card(lesson, index + 1)));
  /** @param {string} name */
  const group = (name) =>
    el(
      "div",
      null,
      groups.some(Boolean) && el("h3", null, name || tr("More lessons", "更多课程")),
      el("ul", { class: "course-lessons" }, others.filter((lesson) => lesson.group === name).map((lesson) => card(lesson)))
    );
  /** @param {string} title @param {CourseLesson[]} members @param {Child} content */
  const section = (title, members, content) =>
    members.length > 0 &&
    el("section", null, el("header", null, el("h2", null, title), el("p", { class: "muted" }, courseTotals(members))), content);
  return [
    section(track ? track.title : tr("Core track", "核心课程"), core, path(core)),
    section(
      core.length > 0 ? tr("Other lessons", "其他课程") : tr("Lessons", "课程"),
      others,
      core.length > 0 || groups.some(Boolean) ? el("div", { class: "course-groups" }, groups.map(group)) : path(others)
    ),
  ];
}

/**
 * @param {CourseLesson} lesson
 * @param {Child} thumbnail
 * @param {CourseProgress} progress
 * @param {CourseAssignment} [work] The assignment that its link opens.
 * @param {number} [place] Its position on a path, from 1.
 */
function courseLesson(lesson, thumbnail, progress, work, place) {
  const { needs, parts } = lesson;
  const { state, score } = work || lesson;
  const saved = progress.lessons.find(({ id }) => `lesson/${id}` === lesson.session);
  const reached = (!work && saved && saved.part) || 0;
  return el(
    "li",
    { "data-state": state, "data-next": lesson.isNext },
    el(
      "a",
      { href: tutorAddress((work || lesson).session) },
      thumbnail,
      place && el("span", { class: "course-marker", "aria-hidden": true }, state === "passed" ? "✓" : place),
      el(
        "span",
        { class: "course-lesson-head" },
        el("span", { class: "course-title" }, lesson.title),
        work && assignedBadge(work),
        lesson.isNext && state === "new" && el("span", { class: "course-state", "data-state": "next" }, tr("Next", "下一课")),
        courseState({ state, score: reached && state === "in-progress" ? tr(`part ${reached}`, `第 ${reached} 部分`) : score }),
        lesson.minutes > 0 && el("span", { class: "course-duration" }, courseDuration(lesson.minutes))
      ),
      el(
        "span",
        { class: "course-lesson-text" },
        lesson.summary && el("span", { class: "course-summary" }, lesson.summary),
        lesson.isScenario && el("span", { class: "course-verdict", "data-id": lesson.id }),
        needs.length > 0 &&
          !(place && lesson.isOnTrack) &&
          state !== "passed" &&
          el("span", { class: "course-needs" }, tr(`After: ${needs.join(" · ")}`, `先学：${needs.join(" · ")}`))
      ),
      parts.length > 1 && el("span", { class: "course-parts" }, parts.map((part, index) => coursePart(part, index + 1, reached)))
    )
  );
}

/**
 * @param {CourseLesson["parts"][0]} part
 * @param {number} number
 * @param {number} reached The part at which the learner is, or 0.
 */
function coursePart({ title, minutes }, number, reached) {
  return el(
    "span",
    { "aria-current": number === reached ? "step" : null },
    el("span", { class: "muted" }, number < reached ? "✓ " : `${number}. `),
    el("span", null, title[pageLanguage()], " "),
    el("span", { class: "muted" }, courseDuration(minutes))
  );
}

/** @param {CourseLesson[]} lessons */
function courseTotals(lessons) {
  const [count, passed] = [lessons.length, lessons.filter((lesson) => lesson.state === "passed").length];
  const minutes = lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);
  return [
    tr(`${count} ${count === 1 ? "lesson" : "lessons"}`, `共 ${count} 课`),
    minutes > 0 && courseDuration(minutes),
    passed > 0 && tr(`${passed} passed`, `已通过 ${passed} 课`),
  ]
    .filter(Boolean)
    .join(" · ");
}
