import { crosses, findCurve } from "./curves.js";
import { byID, clamp, groupBy, sum } from "./model.js";

/** Further links are only in the cards' accessible names. */
const MOST_LINKS = 600;
/** With more links than this, a curve takes the shortest way, even below other cards. */
const MOST_CAREFUL = 60;
/** The order in which links get their curves. */
const RANKS = { request: 0, marked: 1, labeled: 2, subject: 3, backdrop: 4 };

/** @type {(a: GraphRect, b: GraphRect) => number} The area that two rectangles share. */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y));

/** @type {(points: number[][]) => number[][]} Curves that meet at a card may touch just before it. */
const inner = (points) => points.slice(2, -2);

/** @type {(point: number[], radius: number) => GraphRect} */
const around = ([x, y], radius) => ({ x: x - radius, y: y - radius, w: 2 * radius, h: 2 * radius });

/**
 * Gives each link a curve, and each label a free place.
 *
 * A stage draws its requests, and then each family of its subject's links that crosses neither itself nor anything drawn so far.
 * The other links are latent: they appear when one of their cards is pointed at.
 * @param {Graph} graph
 * @param {Map<string, GraphBox>} boxes By the IDs of the cards.
 * @param {GraphSize} layout
 * @param {(link: GraphLink) => GraphSize} labelSize
 * @param {boolean} isStage False to draw every link.
 * @returns {GraphRoute[]}
 */
export function routeLinks(graph, boxes, layout, labelSize, isStage) {
  const isCareful = graph.links.length <= MOST_CAREFUL;
  const obstacles = isCareful ? [...boxes.values()] : [];
  const boxOf = (/** @type {string} */ id) => /** @type {GraphBox} */ (boxes.get(id));
  /** @type {GraphRoute[]} */
  const routes = [];
  for (const { links, rank } of families(graph)) {
    const drawn = routes.filter(({ isLatent }) => isCareful && !isLatent).map(({ points }) => points);
    /** @type {GraphRoute[]} */
    const family = [];
    for (const link of links) {
      const avoided = isCareful ? [...drawn, ...family.map(({ points }) => points)] : [];
      const { curve, points } = findCurve(boxOf(link.from), boxOf(link.to), obstacles, avoided, layout);
      family.push({ link, curve, points, isLatent: false });
    }
    const own = isCareful ? family.map(({ points }) => points) : [];
    const isTangled = () => own.some((points, index) => [...drawn, ...own.slice(0, index)].some((other) => crosses(inner(points), inner(other))));
    const isLatent = isStage && (rank === RANKS.backdrop || (rank > RANKS.request && isTangled()));
    routes.push(...family.map((route) => ({ ...route, isLatent })));
  }
  const shown = routes.filter(({ isLatent }) => !isLatent);
  // In the second pass, a label makes room for those that came after it.
  for (const route of [...shown, ...shown]) {
    const size = labelSize(route.link);
    if (size.w) route.label = placeLabel(route, size, shown, [...boxes.values()], layout);
  }
  return routes;
}

/**
 * The links of one kind between two kinds of cards, such as those from ReplicaSets to pods, the most important first.
 * @param {Graph} graph
 */
function families(graph) {
  const cards = byID(graph.cards);
  const ranked = graph.links.slice(0, MOST_LINKS).map((link) => {
    const ends = [link.from, link.to].flatMap((id) => cards.get(id) || []);
    const isRequest = Boolean(link.count) || link.kind === "blocked";
    const isBackdrop = !isRequest && ends.some((card) => card.isBackdrop) && !ends.some((card) => card.isMarked);
    const key = isRequest ? "request" : [isBackdrop, link.kind, ...ends.map(({ icon }) => icon)].join();
    let rank = link.label ? RANKS.labeled : RANKS.subject;
    if (ends.some((card) => card.isMarked || card.cause)) rank = RANKS.marked;
    if (isBackdrop) rank = RANKS.backdrop;
    if (isRequest) rank = RANKS.request;
    return { link, key, rank };
  });
  return [...groupBy(ranked, ({ key }) => key).values()]
    .map((all) => ({ links: all.map(({ link }) => link), rank: Math.min(...all.map(({ rank }) => rank)) }))
    .sort((a, b) => a.rank - b.rank);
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
