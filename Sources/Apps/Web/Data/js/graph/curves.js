import { clamp, sum } from "./model.js";

/** The points at which a curve is tested, and along which dots travel. */
const SAMPLES = 24;
/** Pixels: the least length of a curve's straight end, and the least distance of that end from a corner. */
const REACH = 26;
const CORNER = 20;
/** What a curve costs besides its length in pixels. The first four are for each sample. */
const COSTS = { text: 120, holderTitle: 14, foreignHolder: 8, outside: 200, sideways: 14, crossing: 70, arrival: 400 };

/** @type {(a: number[], b: number[]) => number} */
export const distance = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** @type {(rect: GraphRect, point: number[]) => boolean} */
const covers = ({ x, y, w, h }, [left, top]) => left > x + 1 && left < x + w - 1 && top > y + 1 && top < y + h - 1;

/** @type {(outer: GraphRect, inner: GraphRect) => boolean} */
const holds = (outer, inner) => outer !== inner && outer.w > inner.w && covers(outer, [inner.x + 2, inner.y + 2]);

/**
 * The cheapest cubic Bézier curve from a side of one card to a side of another.
 * @param {GraphBox} source
 * @param {GraphBox} target
 * @param {GraphBox[]} obstacles
 * @param {number[][][]} drawn The points of the curves to avoid.
 * @param {GraphSize} bounds
 * @returns {{curve: number[][], points: number[][]}}
 */
export function findCurve(source, target, obstacles, drawn, bounds) {
  const isAround = (/** @type {GraphBox} */ box) => holds(box, source) || holds(box, target);
  const titleOf = (/** @type {GraphBox} */ { x, y, title, head }) => ({ x, y, w: title, h: head });
  const texts = obstacles.filter((box) => !isAround(box)).map(titleOf);
  const holderTitles = obstacles.filter(isAround).map(titleOf);
  const foreign = obstacles.filter((box) => box.head < box.h && !isAround(box));
  const pane = { x: 2, y: 2, w: bounds.w - 4, h: bounds.h - 4 };
  const candidates = ports(source, target).flatMap((start) => ports(target, source).map((end) => {
    const curve = [start.point, control(start, end), control(end, start), end.point];
    const points = sample(curve);
    const hits = (/** @type {GraphRect[]} */ rects) => points.filter((point) => rects.some((rect) => covers(rect, point))).length;
    const length = sum(points.slice(1).map((point, index) => distance(point, points[index])));
    const cost =
      length +
      COSTS.text * hits(texts) +
      COSTS.holderTitle * hits(holderTitles) +
      COSTS.foreignHolder * hits(foreign) +
      COSTS.outside * (points.length - hits([pane])) +
      // A line that starts at another one's arrowhead would seem to end there too.
      COSTS.arrival * Number(drawn.some((other) => distance(other[SAMPLES], start.point) < CORNER)) +
      COSTS.sideways * (Math.abs(start.normal[0]) + Math.abs(end.normal[0]));
    return { curve, points, cost };
  }));
  // Crossings are slow to find, so only the best few curves are tested for them.
  const best = candidates.sort((a, b) => a.cost - b.cost).slice(0, 6);
  for (const it of best) it.cost += COSTS.crossing * drawn.filter((other) => crosses(it.points, other)).length;
  return best.sort((a, b) => a.cost - b.cost)[0];
}

/**
 * Where a curve to another card can leave a card. One to the card's own part leaves its text.
 * @param {GraphBox} box
 * @param {GraphBox} other
 * @returns {GraphPort[]}
 */
function ports(box, other) {
  const { x, y, w, head } = box;
  const bottom = y + (holds(box, other) ? head - 4 : box.h);
  const center = x + w / 2;
  // Halfway to the other card, which spreads the curves that share a side.
  const facing = clamp((center + other.x + other.w / 2) / 2, x + CORNER, x + w - CORNER);
  const middle = y + head / 2;
  const isBelow = other.y >= y;
  const flat = [facing, x + CORNER, x + w - CORNER].map((left) => ({ point: [left, isBelow ? bottom : y], normal: [0, isBelow ? 1 : -1], reach: REACH }));
  const sides = [REACH, 2.4 * REACH].flatMap((reach) => [
    { point: [x, middle], normal: [-1, 0], reach },
    { point: [x + w, middle], normal: [1, 0], reach },
  ]);
  return [...flat, ...sides];
}

/** @type {(port: GraphPort, other: GraphPort) => number[]} */
function control({ point, normal, reach }, other) {
  const ahead = sum(normal.map((unit, axis) => unit * (other.point[axis] - point[axis])));
  const isFacing = ahead > 0 && sum(normal.map((unit, axis) => unit * other.normal[axis])) < 0;
  const length = isFacing ? ahead / 2 : Math.max(reach, 0.6 * ahead);
  return point.map((value, axis) => value + normal[axis] * length);
}

/** @param {number[][]} curve */
function sample([a, b, c, d]) {
  return Array.from({ length: SAMPLES + 1 }, (_, index) => {
    const t = index / SAMPLES;
    const s = 1 - t;
    return [0, 1].map((axis) => s ** 3 * a[axis] + 3 * s * s * t * b[axis] + 3 * s * t * t * c[axis] + t ** 3 * d[axis]);
  });
}

/**
 * True if two curves cross. Sharing an end is no crossing.
 * @param {number[][]} one
 * @param {number[][]} other
 */
function crosses(one, other) {
  /** @type {(a: number[], b: number[], c: number[]) => number} */
  const side = (a, b, c) => (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]);
  return one.slice(1).some((b, index) => other.slice(1).some((d, place) => {
    const a = one[index];
    const c = other[place];
    return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
  }));
}
