import { el, svg, tr } from "../base.js";
import { appHue, kindIcon, splitHash } from "../icons.js";
import { formOf, isImage } from "./model.js";

/** Paths in a 16 by 16 box. */
const SIGNS = {
  ok: "m3 8.5 3.3 3.3L13 4.5",
  pending: "M8 4.2V8l2.7 1.7",
  down: "m5.2 5.2 5.6 5.6m0-5.6-5.6 5.6",
  match: "m3 8.5 3.3 3.3L13 4.5",
  mismatch: "m4 4 8 8m0-8-8 8",
};
/** The kinds that take the color of their app. */
export const APP_KINDS = /^(Pod|Container|Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job|Service|Ingress|HTTPRoute|Image|Program)$/;
/** A longer text is cut. The inspector has all of it. */
const LONGEST_TEXT = 240;

/** @type {(text?: string) => string} */
const cut = (text = "") => (text.length > LONGEST_TEXT ? `${text.slice(0, LONGEST_TEXT)}…` : text);

/** @type {(text: string) => Child} A long path or selector wraps between its parts. */
const breakable = (text) => (text.length < 16 ? text : text.split(/(?=[/@=_]|\.[a-z])|(?<=,)/).map((part, index) => [index > 0 && el("wbr"), part]));

/** @param {GraphCard} card True if its icon, name and sign of health say all about its state. */
function isQuiet({ icon, kind, health = "ok", state = "", hasRoutineState, isBackdrop, isMarked, isNamed, cause, oldState, mark }) {
  if (isMarked || isNamed || cause || health !== "ok") return false;
  if (mark === "removed" || (isBackdrop && ["Host", "Pod", "Component"].includes(icon))) return true;
  const isRunning = (icon === "Pod" || kind === "container") && /running$/i.test(state);
  return (isRunning || hasRoutineState === true || icon === "Node") && !oldState;
}

/** @type {WeakMap<GraphCard, string>} */
const signatures = new WeakMap();

/** @param {GraphCard} card Cards with the same signature have the same face. */
export function faceSignature(card) {
  const { icon, kind, name, state, oldState, health, facts, cause, number } = card;
  const signature =
    signatures.get(card) || JSON.stringify([formOf(card), isQuiet(card), card.isMarked, icon, kind, name, state, oldState, health, facts, cause, number]);
  signatures.set(card, signature);
  return signature;
}

/**
 * A card's own text, without its box and its parts.
 * @param {GraphCard} card
 */
export function drawFace(card) {
  const form = formOf(card);
  const isBare = ["layer", "row", "note", "component"].includes(form);
  const isGenerated = ["Pod", "ReplicaSet"].includes(card.icon) && !card.members;
  const [stem, hash] = isGenerated ? splitHash(cut(card.name)) : [cut(card.name), ""];
  const last = hash.lastIndexOf("-");
  const tile = el("span", { class: "graph-tile" }, card.number || kindIcon(card.icon));
  if (APP_KINDS.test(card.icon)) {
    tile.classList.add("has-app");
    tile.style.setProperty("--hue", String(appHue(appName((card.members || [card])[0]))));
  }
  // Five characters of a generated name tell it from the others. The tooltip has all of it.
  const suffix = hash.slice(last).replace(/^(.{6}).+/, "$1…");
  const name = el("span", { class: "graph-name" }, breakable(stem), hash && el("span", { class: "graph-hash" }, suffix));
  const state = card.state && el(
    "span",
    { class: "graph-state" },
    oldValue(card.oldState),
    el("span", { class: `graph-now${card.oldState ? " is-fresh" : ""}` }, cut(card.state))
  );
  const kind = !isBare && form !== "pod" && card.kind && el("span", { class: "graph-kind" }, card.kind);
  return el(
    "span",
    { class: `graph-text graph-as-${form}` },
    el("span", { class: "graph-title" }, !isBare && tile, name, card.health && sign(card.health)),
    !isQuiet(card) && el("span", { class: "graph-status" }, kind, kind && state && el("wbr"), state),
    factLines(card).map((facts) => el("span", { class: "graph-facts" }, facts.map(drawFact))),
    card.cause && el("span", { class: "graph-cause" }, el("strong", null, tr("Cause", "原因")), " ", card.cause)
  );
}

/** @param {GraphCard} card Compose puts its project's name before a service's. */
function appName({ name = "", thing }) {
  const labels = (thing && thing.labels) || {};
  return labels["com.docker.compose.service"] || name.split(":")[0];
}

/** @param {GraphCard} card Short facts share a line. A long one would be hard to tell from its neighbors. */
function factLines(card) {
  const { icon } = card;
  const facts = card.facts.filter(({ isRoutine, isFresh }) => !isRoutine || isFresh || !isQuiet(card));
  const isLong = (/** @type {GraphFact} */ { label = "", text = "", isTag, isHeading }) =>
    isHeading || icon === "Command" || icon === "Rules" || label.startsWith("/") || (!isTag && label.length + text.length > 19);
  /** @type {GraphFact[][]} */
  const lines = [];
  facts.forEach((fact, index) => {
    if (index === 0 || isLong(fact) || isLong(facts[index - 1])) lines.push([]);
    lines[lines.length - 1].push(fact);
  });
  return lines;
}

/** @param {string | undefined} text */
function oldValue(text) {
  return text ? [el("span", { class: "graph-old" }, el("span", null, cut(text)), "\u00a0→"), " "] : null;
}

/** A longer heading, such as a pod's name, would wrap several times in large type. */
const LARGE_HEADING = 20;

/** @param {GraphFact} fact */
function drawFact(fact) {
  const { label, text, tone, isTag, isHeading, meter, isFresh, old } = fact;
  const classes = ["graph-fact", isHeading && (text || "").length <= LARGE_HEADING && "is-heading", meter && "has-meter", tone && `is-${tone}`];
  const value = { class: `${isTag ? "graph-chip" : cut(text).length > 24 ? "graph-now is-long" : "graph-now"}${isFresh ? " is-fresh" : ""}` };
  return el(
    "span",
    { class: classes.filter(Boolean).join(" ") },
    label && [el("span", { class: "graph-kind" }, breakable(label)), " "],
    oldValue(old),
    el("span", { ...value, "data-image": isImage(fact) && text }, tone && sign(tone), breakable(cut(text))),
    meter && drawMeter(meter)
  );
}

/** @param {keyof SIGNS} name */
function sign(name) {
  const isRound = name === "pending" || name === "down";
  return svg(
    "svg",
    { class: `graph-sign graph-sign-${name}`, viewBox: "0 0 16 16", "aria-hidden": true },
    isRound && svg("circle", { cx: 8, cy: 8, r: 8 }),
    svg("path", { d: SIGNS[name] })
  );
}

/**
 * A bar whose track is the capacity. What does not fit sticks out past the track's end.
 * @param {number[]} shares
 */
function drawMeter([used, asked = 0]) {
  const end = Math.max(asked ? 125 : 100, used + asked);
  const segment = (/** @type {string} */ name, /** @type {number} */ from, /** @type {number} */ to) => {
    if (to <= from) return null;
    const element = el("span", { class: `graph-meter-${name}` });
    element.style.left = `${(100 * from) / end}%`;
    element.style.width = `${(100 * (to - from)) / end}%`;
    return element;
  };
  return el(
    "span",
    { class: "graph-meter" },
    segment("track", 0, 100),
    segment("used", 0, Math.min(used, 100)),
    segment("asked", used, Math.min(used + asked, 100)),
    segment("over", 100, used + asked)
  );
}

/** @param {GraphLink} link */
export function labelTexts({ label, count, showsCount }) {
  return [count && showsCount ? `${count}×` : "", cut(label)];
}

/** @param {GraphLink} link */
export function drawLabel(link) {
  const [count, text] = labelTexts(link);
  return el("div", { class: `graph-label graph-${link.kind}` }, count && [el("b", null, count), " "], breakable(text));
}
