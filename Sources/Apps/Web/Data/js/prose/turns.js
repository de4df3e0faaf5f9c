import { el, svg } from "../base.js";
import { markAnswers } from "./verdict.js";

/** @type {WeakMap<Element, HTMLElement>} The button of each finished pause, by the pause's first element. */
const FOLDS = new WeakMap();

/**
 * Gives each answer one result, and folds the pauses that another one follows. A replay can also remove turns.
 * @param {Element} root Its children are the turns.
 */
export function tidyTurns(root) {
  markAnswers(root);
  const blocks = [...root.querySelectorAll(":scope > * > :not(.prose-fold)")];
  /** @type {Set<Element>} */
  const folded = new Set();
  /** @type {Set<Element>} */
  const buttons = new Set();
  for (const pauses of pausesByStep(blocks)) {
    const [open] = pauses.pop() || [];
    for (const pause of pauses) {
      const button = FOLDS.get(pause[0]) || foldButton(pause, root);
      if (button.nextSibling !== pause[0]) pause[0].before(button);
      buttons.add(button);
      if (button.getAttribute("aria-expanded") === "true") continue;
      // The verdict and the output that led to the open pause are still news.
      for (const block of pause) if (block.parentNode !== open.parentNode) folded.add(block);
    }
  }
  for (const block of blocks) block.classList.toggle("is-folded", folded.has(block));
  for (const button of root.querySelectorAll(".prose-fold")) if (!buttons.has(button)) button.remove();
}

/**
 * A pause begins with its change, or else with its picture.
 * @param {Element[]} blocks
 */
function pausesByStep(blocks) {
  /** @type {Element[][][]} */
  const steps = [[]];
  for (const block of blocks) {
    if (block.matches(".prose-heading")) steps.push([]);
    const pauses = steps[steps.length - 1];
    const pause = pauses[pauses.length - 1];
    const begins = block.matches(".prose-change, [data-pause]") && !(pause && pause[0].parentNode === block.parentNode);
    if (begins) pauses.push([block]);
    else if (pause) pause.push(block);
  }
  return steps;
}

/**
 * @param {Element[]} pause
 * @param {Element} root
 */
function foldButton(pause, root) {
  const title = pause.find((block) => block.matches(".prose-change, .prose-paragraph")) || pause[0];
  const time = title.querySelector(".prose-change > .prose-marker");
  const text = (title.lastChild || title).textContent;
  const onclick = () => {
    button.setAttribute("aria-expanded", String(button.getAttribute("aria-expanded") !== "true"));
    tidyTurns(root);
  };
  const button = el(
    "button",
    { type: "button", class: "prose-fold", title: text, "aria-expanded": false, "aria-live": "off", onclick },
    svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d: "M6 3.5L10.5 8 6 12.5" })),
    time && [el("span", null, time.textContent), " "],
    el("span", { class: "fold-title" }, text)
  );
  FOLDS.set(pause[0], button);
  return button;
}
