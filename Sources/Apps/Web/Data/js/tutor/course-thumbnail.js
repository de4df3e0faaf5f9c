import { el } from "../base.js";
import { kindIcon } from "../icons.js";

/** One for each group of lessons. The first is the logo's. */
const HUES = [221, 24, 190, 268, 325, 150];

/**
 * A decorative picture for each lesson: the three kinds that it names often and other lessons seldom do.
 * @param {CourseLesson[]} lessons
 * @returns {Map<string, HTMLElement>} By lesson ID.
 */
export function courseThumbnails(lessons) {
  const groups = [...new Set(lessons.map(({ group }) => group))];
  /** @type {Record<string, number>} How many lessons name each kind. */
  const spread = {};
  for (const kind of lessons.flatMap(({ subjects }) => Object.keys(subjects))) spread[kind] = (spread[kind] || 0) + 1;
  const taken = new Set();
  const thumbnails = new Map();
  for (const { id, group, subjects } of lessons) {
    /** @param {string} kind */
    const weight = (kind) => subjects[kind] * Math.log(1 + lessons.length / spread[kind]);
    const kinds = Object.keys(subjects).sort((a, b) => weight(b) - weight(a)).slice(0, 3);
    // Lessons of one color differ in their large icon where they can.
    const main = kinds.find((kind) => !taken.has(group + kind)) || kinds[0] || "Terminal";
    taken.add(group + main);
    const [left, right] = kinds.filter((kind) => kind !== main);
    const tiles = [left, main, right].filter(Boolean).map((kind) => el("span", { "data-main": kind === main }, kindIcon(kind)));
    const thumbnail = el("span", { class: "course-thumbnail", "aria-hidden": true }, tiles);
    thumbnail.style.setProperty("--hue", String(HUES[groups.indexOf(group) % HUES.length]));
    thumbnails.set(id, thumbnail);
  }
  return thumbnails;
}
