import { findCurve } from "./curves.js";
import { byID, clamp, sum } from "./model.js";

/** With more links than this, a curve takes the shortest way, even below other cards. */
const MOST_CAREFUL = 60;

/** @type {(a: GraphRect, b: GraphRect) => number} The area that two rectangles share. */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

/** @type {(point: number[], radius: number) => GraphRect} */
const around = ([x, y], radius) => ({ x: x - radius, y: y - radius, w: 2 * radius, h: 2 * radius });

/**
 * Gives each link a curve, and each label a free place.
 * @param {Graph} graph
 * @param {Map<string, GraphBox>} boxes By the IDs of the cards.
 * @param {GraphSize} bounds
 * @param {Map<GraphLink, GraphSize>} labels
 * @returns {GraphRoute[]}
 */
export function routeLinks(graph, boxes, bounds, labels) {
  const isCareful = graph.links.length <= MOST_CAREFUL;
  const obstacles = isCareful ? [...boxes.values()] : [];
  const cards = byID(graph.cards);
  const boxOf = (/** @type {string} */ id) => /** @type {GraphBox} */ (boxes.get(id));
  const isRequest = (/** @type {GraphLink} */ { count, kind }) => Boolean(count) || kind === "blocked";
  /** @type {GraphRoute[]} */
  const routes = [];
  // Requests get the best curves.
  for (const link of [...graph.links].sort((a, b) => Number(isRequest(b)) - Number(isRequest(a)))) {
    const ends = [link.from, link.to].flatMap((id) => cards.get(id) || []);
    const isBackdrop = !isRequest(link) && ends.some((card) => card.isBackdrop) && !ends.some((card) => card.isMarked);
    const avoided = isCareful ? routes.map(({ points }) => points) : [];
    routes.push({ link, isBackdrop, ...findCurve(boxOf(link.from), boxOf(link.to), obstacles, avoided, bounds) });
  }
  // In the second pass, a label makes room for those that came after it.
  for (const route of [...routes, ...routes]) {
    const size = labels.get(route.link);
    if (size) route.label = placeLabel(route, size, routes, [...boxes.values()], bounds);
  }
  return routes;
}

/**
 * The place on or beside a curve that covers the least, near its middle.
 * @param {GraphRoute} route
 * @param {GraphSize} size
 * @param {GraphRoute[]} routes
 * @param {GraphBox[]} boxes
 * @param {GraphSize} bounds
 */
function placeLabel(route, { w, h }, routes, boxes, bounds) {
  const solids = [
    ...boxes.map(({ x, y, title, head }) => ({ x: x - 2, y: y - 2, w: title + 4, h: head + 4 })),
    ...routes.flatMap((other) => (other !== route && other.label) || []),
  ];
  const lines = routes.flatMap((other) => [
    around(other.curve[3], other.link.kind === "blocked" ? 22 : 11),
    ...(other === route ? [] : other.points.map((point) => around(point, 4))),
  ]);
  const middle = route.points.length / 2;
  const places = route.points.flatMap(([x, y], index) => [0, 1, -1].map((side) => {
    const rect = { x: clamp(x - w / 2 + side * (w / 2 + 4), 0, bounds.w - w), y: clamp(y - h / 2, 0, bounds.h - h), w, h };
    const covered = 3 * sum(solids.map((it) => overlap(it, rect))) + sum(lines.map((it) => overlap(it, rect)));
    return { rect, cost: covered + 3 * Math.abs(index - middle) + 40 * Math.abs(side) };
  }));
  return places.sort((a, b) => a.cost - b.cost)[0].rect;
}
