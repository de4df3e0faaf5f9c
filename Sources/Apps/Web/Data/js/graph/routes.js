import { Maze, grown, segments } from "./maze.js";
import { clamp, groupBy, sum } from "./model.js";

/** Further links are only in the cards' accessible names. */
const MOST_LINKS = 600;

/** @type {(a: GraphRect, b: GraphRect) => number} The area that two rectangles share. */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

/** @type {(outer: GraphRect, inner: GraphRect) => boolean} */
const holds = (outer, inner) => outer !== inner && overlap(outer, inner) === inner.w * inner.h;

/**
 * Leads links around the cards, and finds a free place for each label.
 * @param {GraphLink[]} links
 * @param {Map<string, GraphBox>} boxes By the IDs of the cards.
 * @param {GraphSize} layout
 * @param {(link: GraphLink) => GraphSize} labelSize
 * @returns {GraphRoute[]}
 */
export function routeLinks(links, boxes, layout, labelSize) {
  if (links.length === 0) return [];
  const all = [...boxes.values()];
  const maze = new Maze(all, layout, links.flatMap(({ kind, to }) => (kind === "blocked" && boxes.get(to)) || []));
  const tail = (/** @type {GraphLink} */ { kind, from }) => `from ${kind} ${from}`;
  const head = (/** @type {GraphLink} */ { kind, to }) => `to ${kind} ${to}`;
  const bundles = new Map([...groupBy(links, tail), ...groupBy(links, head)]);
  const numbers = new Map([...bundles.keys()].map((key, index) => [key, index + 1]));
  const size = (/** @type {string} */ bundle) => (bundles.get(bundle) || []).length;
  const boxOf = (/** @type {string} */ id) => /** @type {GraphBox} */ (boxes.get(id));

  /** @type {(link: GraphLink) => GraphRoute} */
  const find = (link) => {
    const isGathered = size(tail(link)) === 1 && size(head(link)) > 1;
    const bundle = isGathered ? head(link) : tail(link);
    const [hub, end] = (isGathered ? [link.to, link.from] : [link.from, link.to]).map(boxOf);
    /** @type {(box: GraphBox, other: GraphBox) => GraphBox} A link to a card's own part starts below its text. */
    const face = (box, other) => (holds(box, other) ? { ...box, h: box.head } : box);
    const sides = (/** @type {number} */ cost) => (hub.y === end.y ? [0, cost, 0, cost] : [cost, 0, cost, 0]);
    // All cards of a column are entered from the side, even the first.
    const peers = (bundles.get(bundle) || []).map((it) => boxOf(isGathered ? it.from : it.to));
    const hasLabel = (bundles.get(bundle) || []).some((it) => labelSize(it).w > 0);
    const isInColumn = !hasLabel && peers.some((it) => it.x === end.x && it !== end && overlap(grown(it, 0, 20), end) > 0);
    const isFree = link.kind === "calls";
    const detour = (/** @type {GraphBox} */ box) => (isFree || all.some((it) => holds(it, box)) ? 0 : 170);
    // Owners take the outer side, which leaves the middle to a Service.
    const flanks = link.kind === "owns" && end.x > layout.w / 2 ? [0, 400, 60, 400] : [24, 400, 0, 400];
    const number = Number(numbers.get(bundle));
    const starts = maze.ports(face(hub, end), sides(detour(hub)), size(bundle) > 1 ? 2.5 : isFree ? 0.1 : 1.1, number);
    const ends = maze.ports(face(end, hub), isInColumn ? flanks : sides(detour(end)), isFree ? 0.1 : 1.3, number);
    const holders = all.filter((box) => holds(box, hub) || holds(box, end));
    if (link.kind === "blocked") maze.guard(boxOf(link.to), 1);
    const points = maze.path(starts, ends, face(end, hub), holders, number, hasLabel || size(bundle) === 1 ? 1 : 0.8);
    if (link.kind === "blocked") maze.guard(boxOf(link.to), -1);
    return { link, isGathered, points: isGathered ? points.reverse() : points };
  };
  const span = (/** @type {GraphLink} */ { from, to, kind }) => {
    const [a, b] = [boxOf(from), boxOf(to)];
    return Math.abs(a.x + a.w / 2 - b.x - b.w / 2) + Math.abs(a.y - b.y) - (kind === "owns" ? 1e6 : 0);
  };
  const routes = links.slice(0, MOST_LINKS).sort((a, b) => span(a) - span(b)).map(find).filter(({ points }) => points.length > 1);
  for (const route of routes) {
    const [{ w, h }, target] = [labelSize(route.link), boxOf(route.link.to)];
    // Between two cards that touch, a label would cover them.
    if (!w || sum(segments(route.points).map((part) => part.w + 9 * part.h)) < w) continue;
    // The branch to a part is too short for a label, and on the trunk it could belong to any branch.
    const isBranch = size(tail(route.link)) > 1 && size(head(route.link)) === 1 && all.some((box) => holds(box, target));
    const [x, y] = route.points[route.points.length - 1];
    const tab = { x: x > target.x ? target.x + target.w - w : target.x, y: target.y - h, w, h };
    const taken = [...all.map((box) => ({ ...box, h: box.head })), ...routes.flatMap(({ label }) => label || [])];
    const hasTab = isBranch && y > target.y && w <= target.w && !taken.some((rect) => overlap(rect, tab));
    route.label = hasTab ? tab : placeLabel(route, { w, h }, routes, all, layout);
  }
  const labels = routes.flatMap(({ label }) => label || []);
  for (const label of labels) maze.block(grown(label, 3, 3));
  const isCovered = (/** @type {GraphRoute} */ { points }) =>
    labels.some((label) => segments(points).some((part) => overlap(grown(part, 1, 1), label) > 0));
  return routes.map((route) => (!route.label && isCovered(route) ? find(route.link) : route));
}

/**
 * The place on or beside a line that covers the least, near the end that the line does not share.
 * @param {GraphRoute} route
 * @param {GraphSize} size
 * @param {GraphRoute[]} routes
 * @param {GraphBox[]} boxes
 * @param {GraphSize} bounds
 */
function placeLabel(route, { w, h }, routes, boxes, bounds) {
  const solids = [
    ...boxes.map((box) => grown({ ...box, h: box.head }, 2, 2)),
    ...routes.map(({ points: [[x, y]] }) => grown({ x, y, w: 0, h: 0 }, 1, 6)),
    ...routes.flatMap(({ label }) => (label ? grown(label, 2, 2) : [])),
  ];
  const lines = routes.flatMap((other) => {
    const [[x, y], tip] = [other.points[other.points.length - 1], other.link.kind === "blocked" ? 26 : 13];
    const parts = other === route ? [] : segments(other.points).map((part) => grown(part, 3, 3));
    return [...parts, grown({ x, y, w: 0, h: 0 }, tip, tip)];
  });
  const points = route.isGathered ? route.points : [...route.points].reverse();
  let [best, least, walked] = [{ x: 0, y: 0, w, h }, Infinity, 0];
  points.slice(1).forEach(([endX, endY], index) => {
    const [x, y] = points[index];
    const length = Math.abs(endX - x) + Math.abs(endY - y);
    for (let step = 0; step <= length && (walked + step) / 4 < least; step += 3) {
      for (const side of [0, 1, -1]) {
        const left = x + Math.sign(endX - x) * step - w / 2 + (x === endX ? side * (w / 2 - 4) : 0);
        const top = y + Math.sign(endY - y) * step - h / 2 - (x === endX ? 0 : side * (h / 2 + 1));
        const rect = { x: clamp(left, 0, bounds.w - w), y: clamp(top, 0, bounds.h - h), w, h };
        const covered = 3 * sum(solids.map((it) => overlap(it, rect))) + sum(lines.map((it) => overlap(it, rect)));
        const cost = covered + (walked + step) / 4 + 40 * Math.abs(side);
        if (cost < least) [best, least] = [rect, cost];
      }
    }
    walked += length;
  });
  return best;
}
