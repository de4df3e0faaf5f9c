import { el, svg } from "../base.js";

/**
 * Creates a button that shows only an icon. Name it with `nameControl`.
 * @param {string} path SVG path data in a 16 by 16 box.
 * @param {() => void} action
 */
export function viewerButton(path, action) {
  const icon = svg(
    "svg",
    { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true },
    svg("path", { d: path })
  );
  return el("button", { type: "button", class: "quiet", onclick: action }, icon);
}

/**
 * @param {HTMLElement} control
 * @param {string} name
 */
export function nameControl(control, name) {
  control.title = name;
  control.setAttribute("aria-label", name);
}

/**
 * Moves the focus to the nearest selectable thing in the direction of an arrow key.
 * @param {HTMLElement} panel
 * @param {KeyboardEvent} event
 */
export function moveFocusByArrow(panel, event) {
  const direction = new Map([
    ["ArrowLeft", [-1, 0]],
    ["ArrowRight", [1, 0]],
    ["ArrowUp", [0, -1]],
    ["ArrowDown", [0, 1]],
  ]).get(event.key);
  if (!direction || event.defaultPrevented || event.altKey || event.metaKey) return;
  const origin = event.target instanceof Element && (event.target.closest(".graph-controls")?.previousElementSibling || event.target.closest("[data-id]"));
  if (!origin) return;
  // Comparing top left corners reaches the things inside a container as well as its neighbors.
  const from = origin.getBoundingClientRect();
  let nearest = null;
  let shortest = Infinity;
  for (const candidate of selectableElements(panel)) {
    const to = candidate.getBoundingClientRect();
    const [x, y] = [to.left - from.left, to.top - from.top];
    const ahead = x * direction[0] + y * direction[1];
    const distance = ahead + 3 * Math.abs(x * direction[1] + y * direction[0]);
    if (to.width > 0 && ahead > 1 && distance < shortest) [nearest, shortest] = [candidate, distance];
  }
  if (!nearest) return;
  event.preventDefault();
  nearest.focus();
}

/** @param {HTMLElement} panel */
export function selectableElements(panel) {
  return /** @type {(HTMLElement | SVGElement)[]} */ ([
    ...panel.querySelectorAll("[data-id][tabindex], button[data-id]"),
  ]);
}

/**
 * Leaves one of a scene's things in the tab order: the one that had the focus last, or else the
 * subject of the change. Arrow keys reach the others.
 * @param {HTMLElement} panel
 */
export function keepOneTabStop(panel) {
  const all = selectableElements(panel);
  const focused = document.activeElement?.closest(".graph-controls")?.previousElementSibling || document.activeElement;
  const stop =
    all.find((element) => element === focused) ||
    all.find(({ dataset }) => dataset.id === panel.dataset.stop) ||
    all.find(({ classList }) => classList.contains("is-subject")) ||
    all[0];
  if (stop && stop === focused) panel.dataset.stop = stop.dataset.id;
  for (const element of all) {
    const index = element === stop ? 0 : -1;
    if (element.tabIndex !== index) element.tabIndex = index;
    // Tab leads from a card to its controls.
    const controls = element.nextElementSibling;
    for (const button of controls?.matches(".graph-controls") ? controls.querySelectorAll("button") : []) button.tabIndex = index;
  }
}
