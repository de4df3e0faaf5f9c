/** The distances from a card at which lines run. */
const LANES = [13, 19];
const APPROACH = 30;
/** In pixels of length. */
const COSTS = { bend: 16, crossing: 30, overlap: 8, holder: 0.25, foreign: 6, tight: 4, card: 60 };
const STEPS = [[1, 0], [0, 1], [-1, 0], [0, -1]];

/** Finds cheap horizontal and vertical paths between rectangles, on a grid of the lanes around them. */
export class Maze {
  /**
   * @param {GraphBox[]} boxes
   * @param {GraphSize} size
   * @param {GraphRect[]} stops The cards at which a line ends in a stop sign, which needs a longer approach.
   */
  constructor(boxes, size, stops) {
    /** @type {(spans: number[][], extra: number[], end: number) => number[]} */
    const lines = (spans, extra, end) => {
      const all = spans.flatMap(([start, length, face]) => {
        const middle = Math.round(start + face / 2);
        const aside = face > 84 ? 30 : 14;
        const lanes = LANES.flatMap((lane) => [start - lane, start + length + lane]);
        return [start, start + face, start + length, middle, middle - aside, middle + aside, ...lanes];
      });
      return [...new Set([...all, ...extra])].filter((value) => value > 0 && value < end).sort((a, b) => a - b);
    };
    this.xs = lines(boxes.map(({ x, w }) => [x, w, w]), stops.flatMap(({ x, w }) => [x - APPROACH, x + w + APPROACH]), size.w);
    this.ys = lines(boxes.map(({ y, h, head }) => [y, h, head]), stops.flatMap(({ y, h }) => [y - APPROACH, y + h + APPROACH]), size.h);
    const count = this.xs.length * this.ys.length;
    /** The extra cost per pixel of the segment to the right of each point, and of the one below it. */
    this.tolls = new Float32Array(2 * count);
    /** The bundle that runs on each segment, and the one that runs on or near it. */
    this.users = new Uint16Array(2 * count);
    this.neighbors = new Uint16Array(2 * count);
    this.costs = new Float64Array(4 * count);
    this.sources = new Int32Array(4 * count);
    this.visits = new Uint16Array(4 * count);
    this.search = 0;
    /** @type {number[][]} Where paths begin and end, with their bundles. */
    this.tips = [];
    for (const box of boxes) {
      this.block({ ...box, w: box.title, h: box.head });
      if (box.head < box.h) this.charge(box, COSTS.holder + COSTS.foreign);
      // Lines keep their distance from borders that they run along.
      const { x, y, w, h } = box;
      const tighten = (/** @type {number} */ segment) => (this.tolls[segment] += COSTS.tight);
      for (const edge of [y, y + h]) this.each({ x: x - 4, y: edge - 11, w: w + 8, h: 22 }, 0, tighten);
      for (const edge of [x, x + w]) this.each({ x: edge - 11, y: y - 4, w: 22, h: h + 8 }, 1, tighten);
    }
  }

  /**
   * Visits the horizontal (0) or vertical (1) segments that pass through the inside of a rectangle.
   * @param {GraphRect} rect
   * @param {number} axis
   * @param {(segment: number) => void} visit
   */
  each({ x, y, w, h }, axis, visit) {
    const { xs, ys } = this;
    const left = Math.max(0, above(xs, x) - (1 - axis));
    for (let row = Math.max(0, above(ys, y) - axis); ys[row] < y + h; row += 1) {
      for (let column = left; xs[column] < x + w; column += 1) visit(2 * (row * xs.length + column) + axis);
    }
  }

  /**
   * @param {GraphRect} rect
   * @param {number} toll
   */
  charge(rect, toll) {
    for (const axis of [0, 1]) this.each(rect, axis, (segment) => (this.tolls[segment] += toll));
  }

  /**
   * Keeps paths from turning just before a card, which leaves room for a stop sign.
   * @param {GraphRect} stop
   * @param {1 | -1} sign Turns this on or off.
   */
  guard(stop, sign) {
    this.each(grown(stop, 0, APPROACH), 0, (segment) => (this.tolls[segment] += sign * COSTS.tight));
    this.each(grown(stop, APPROACH, 0), 1, (segment) => (this.tolls[segment] += sign));
  }

  /** @param {GraphRect} rect A path crosses it only if there is no other way. */
  block(rect) {
    this.charge(rect, COSTS.card);
  }

  /**
   * The states in which a path leaves a box, each a point and a direction, with their costs.
   * @param {GraphBox} box
   * @param {number[]} sides The cost of each direction.
   * @param {number} pull The cost per pixel of missing the middle of a side.
   * @param {number} bundle It keeps away from the ends of other bundles.
   */
  ports({ x, y, w, h, head }, sides, pull, bundle) {
    const tips = this.tips.filter(([a, b, other]) => other !== bundle && a >= x && a <= x + w && b >= y && b <= y + h);
    const { xs, ys } = this;
    /** @type {Map<number, number>} */
    const ports = new Map();
    [x + w, y + h, x, y].forEach((edge, direction) => {
      const [along, start, length] = direction % 2 ? [xs, x, w] : [ys, y, head];
      const fixed = (direction % 2 ? ys : xs).indexOf(edge);
      for (let index = above(along, start + 7); fixed >= 0 && along[index] < start + length - 7; index += 1) {
        const point = direction % 2 ? fixed * xs.length + index : index * xs.length + fixed;
        const miss = Math.abs(along[index] - Math.round(start + length / 2));
        const [left, top] = direction % 2 ? [along[index], edge] : [edge, along[index]];
        const nearness = Math.max(0, ...tips.map(([a, b]) => 28 - Math.hypot(a - left, b - top)));
        ports.set(4 * point + direction, sides[direction] + pull * miss + COSTS.overlap * nearness);
      }
    });
    return ports;
  }

  /**
   * The corners of the cheapest path, by A*. Paths of one bundle attract each other, and others repel.
   * @param {Map<number, number>} starts
   * @param {Map<number, number>} ends
   * @param {GraphRect} target
   * @param {GraphRect[]} holders The cards around either end.
   * @param {number} bundle From 1.
   * @param {number} thrift The cost per pixel of following the bundle.
   */
  path(starts, ends, target, holders, bundle, thrift) {
    const { xs, ys, costs, sources, visits, tolls, users, neighbors } = this;
    const [columns, search, queue] = [xs.length, ++this.search, new Queue()];
    // A large picture settles for a good path, which takes far less searching.
    const haste = tolls.length > 60000 ? 3 : thrift;
    const distance = (/** @type {number} */ point) => {
      const x = xs[point % columns];
      const y = ys[Math.floor(point / columns)];
      return Math.max(0, target.x - x, x - target.x - target.w) + Math.max(0, target.y - y, y - target.y - target.h);
    };
    /** @type {(state: number, cost: number, source: number) => void} */
    const reach = (state, cost, source) => {
      if (visits[state] === search && costs[state] <= cost + 1e-6) return;
      visits[state] = search;
      costs[state] = cost;
      sources[state] = source;
      queue.push(state, cost + haste * distance(state >> 2));
    };
    for (const holder of holders) this.charge(holder, -COSTS.foreign);
    for (const [state, cost] of starts) reach(state, cost, -1);
    let [best, least] = [-1, Infinity];
    while (queue.keys.length && queue.keys[0] < least) {
      const state = queue.pop();
      const point = state >> 2;
      const column = point % columns;
      const row = (point - column) / columns;
      const exit = ends.get(state ^ 2);
      if (exit !== undefined && costs[state] + exit < least) [best, least] = [state, costs[state] + exit];
      for (let direction = 0; direction < 4; direction += 1) {
        const turns = direction !== (state & 3);
        if (direction === ((state & 3) ^ 2) || (turns && sources[state] < 0)) continue;
        const x = column + STEPS[direction][0];
        const y = row + STEPS[direction][1];
        if (x < 0 || y < 0 || x >= columns || y >= ys.length) continue;
        const next = y * columns + x;
        const segment = 2 * Math.min(point, next) + (direction & 1);
        const isShared = users[segment] === bundle;
        const rate = tolls[segment] + (isShared ? thrift : neighbors[segment] ? COSTS.overlap : 1);
        const across = users[2 * next + 1 - (direction & 1)];
        let cost = costs[state] + rate * (Math.abs(xs[x] - xs[column]) + Math.abs(ys[y] - ys[row]));
        // An early bend leaves the far end straight for a label.
        if (turns && !isShared) cost += COSTS.bend + costs[state] / 200;
        if (across && across !== bundle && !isShared) cost += COSTS.crossing;
        reach(4 * next + direction, cost, state);
      }
    }
    for (const holder of holders) this.charge(holder, COSTS.foreign);
    const points = [];
    for (let state = best, later = -1; state >= 0; later = state, state = sources[state]) {
      const isCorner = later < 0 || sources[state] < 0 || (state & 3) !== (later & 3);
      if (isCorner) points.unshift([xs[(state >> 2) % columns], ys[Math.floor((state >> 2) / columns)]]);
    }
    for (const tip of [...points.slice(0, 1), ...points.slice(-1)]) this.tips.push([...tip, bundle]);
    for (const rect of segments(points)) {
      const axis = Number(rect.w === 0);
      this.each(grown(rect, axis / 2, (1 - axis) / 2), axis, (segment) => (users[segment] = bundle));
      this.each(grown(rect, axis * 6, (1 - axis) * 6), axis, (segment) => (neighbors[segment] = bundle));
    }
    return points;
  }
}

/** @type {(rect: GraphRect, dx: number, dy: number) => GraphRect} */
export const grown = ({ x, y, w, h }, dx, dy) => ({ x: x - dx, y: y - dy, w: w + 2 * dx, h: h + 2 * dy });

/** @type {(points: number[][]) => GraphRect[]} */
export const segments = (points) =>
  points.slice(1).map(([x, y], index) => {
    const [a, b] = points[index];
    return { x: Math.min(x, a), y: Math.min(y, b), w: Math.abs(x - a), h: Math.abs(y - b) };
  });

/**
 * The index of the first of some ascending values that is greater than a limit.
 * @param {number[]} values
 * @param {number} limit
 */
function above(values, limit) {
  let [low, high] = [0, values.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (values[middle] > limit) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** A binary heap with the least key first. */
class Queue {
  constructor() {
    /** @type {number[]} */
    this.keys = [];
    /** @type {number[]} */
    this.values = [];
  }

  /**
   * @param {number} value
   * @param {number} key
   */
  push(value, key) {
    const { keys, values } = this;
    let index = keys.length;
    for (; index > 0 && keys[(index - 1) >> 1] > key; index = (index - 1) >> 1) {
      keys[index] = keys[(index - 1) >> 1];
      values[index] = values[(index - 1) >> 1];
    }
    keys[index] = key;
    values[index] = value;
  }

  pop() {
    const { keys, values } = this;
    const first = values[0];
    const last = keys.length - 1;
    let index = 0;
    for (let child = 1; child < last; index = child, child = 2 * child + 1) {
      if (child + 1 < last && keys[child + 1] < keys[child]) child += 1;
      if (keys[child] >= keys[last]) break;
      keys[index] = keys[child];
      values[index] = values[child];
    }
    keys[index] = keys[last];
    values[index] = values[last];
    keys.pop();
    values.pop();
    return first;
  }
}
