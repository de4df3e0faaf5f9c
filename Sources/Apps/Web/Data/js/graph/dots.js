import { el, reducedMotion, setText, tr } from "../base.js";
import { distance } from "./curves.js";
import { clamp, groupBy, pairKey, sum } from "./model.js";

/** Milliseconds: a request's whole path, one hop at most, its burst at the end, and the gap between two of a stream. */
const TIMES = { path: 2000, hop: 700, burst: 350, gap: 340 };
/** The most dots for the requests of one command on one link. */
const MOST_DOTS = 8;
/** The distance of a stop sign's center from the end of its line. */
const STOP_SIGN = 11;
/** A dot passes through every third point of a curve, because each keyframe adds to the cost of every frame. */
const POINT_STEP = 3;

/** The requests that travel along the lines: a stream in a loop, or those of a command once. */
export class DotLayer {
  constructor() {
    this.element = el("div", { class: "graph-dots", "aria-hidden": true });
    this.isPaused = false;
    this.toggle = el("button", { type: "button", class: "quiet graph-pause", hidden: true, onclick: () => this.pause(!this.isPaused) });
  }

  /**
   * @param {GraphRoute[]} routes
   * @param {GraphCard[]} cards
   */
  show(routes, cards) {
    const journeys = cards.flatMap(({ stream }) => stream || []);
    const taken = routes.filter(({ link }) => link.count);
    this.element.replaceChildren();
    this.toggle.hidden = journeys.length === 0 || reducedMotion();
    if (reducedMotion()) return;
    if (journeys.length > 0) this.loop(journeys, taken, cards);
    else this.sendOnce(taken);
    this.pause(this.isPaused);
  }

  /** @param {boolean} isPaused Only a stream pauses, because it never ends. */
  pause(isPaused) {
    this.isPaused = isPaused;
    this.element.hidden = isPaused && !this.toggle.hidden;
    setText(this.toggle, isPaused ? tr("Show the dots", "显示请求动画") : tr("Hide the dots", "隐藏请求动画"));
  }

  /**
   * @param {Journey[]} journeys
   * @param {GraphRoute[]} routes
   * @param {GraphCard[]} cards
   */
  loop(journeys, routes, cards) {
    const groups = new Map(cards.flatMap(({ id, members = [] }) => members.map((member) => [member.id, id])));
    const byEnds = groupBy(routes, ({ link }) => pairKey(link));
    const period = Math.max(TIMES.gap * journeys.length, TIMES.path + TIMES.burst);
    journeys.forEach(({ cards: ids, isServed }, index) => {
      const stations = ids.map((id) => groups.get(id) || id);
      const legs = stations.slice(1).flatMap((to, hop) => {
        const parallel = byEnds.get(pairKey({ from: stations[hop], to, kind: "sends" })) || [];
        const isStopped = !isServed && hop === stations.length - 2;
        return parallel.find(({ link }) => (link.kind === "blocked") === isStopped) || parallel.slice(0, 1);
      });
      if (legs.length === 0) return;
      const travel = Math.min(TIMES.path, TIMES.hop * legs.length);
      const frames = keyframes(legs, travel / period, TIMES.burst / period);
      const animation = this.addDot(isServed).animate(frames, { duration: period, iterations: Infinity });
      // All streams count from the page's start, so a new picture does not restart the dots.
      animation.startTime = index * TIMES.gap - period;
    });
  }

  /** @param {GraphRoute[]} routes Their dots take one hop after the other, and burst where their path ends. */
  sendOnce(routes) {
    const hops = [...groupBy(routes, ({ link }) => link.hop || 0)].sort(([a], [b]) => a - b).map(([, it]) => it);
    const travel = Math.min(TIMES.hop, TIMES.path / hops.length);
    const duration = travel + TIMES.burst;
    const most = Math.max(...routes.map(({ link }) => link.count || 0));
    hops.forEach((taken, hop) => {
      for (const route of taken) {
        const { kind, to, count = 1 } = route.link;
        const isLast = kind === "blocked" || !routes.some(({ link }) => link.from === to);
        const frames = keyframes([route], travel / duration, isLast ? TIMES.burst / duration : 0);
        const dots = clamp(Math.round((MOST_DOTS * count) / most), 1, count);
        for (let index = 0; index < dots; index += 1) {
          this.addDot(kind !== "blocked").animate(frames, { duration, delay: 250 + hop * travel + (900 * index) / dots });
        }
      }
    });
  }

  /** @param {boolean} isServed */
  addDot(isServed) {
    return this.element.appendChild(el("div", { class: `graph-dot ${isServed ? "graph-sends" : "graph-blocked"}` }));
  }
}

/**
 * A dot's way along some curves. It passes a card in no time.
 * @param {GraphRoute[]} legs
 * @param {number} travel The share of the animation that the way takes.
 * @param {number} burst The share for which the dot then grows and fades.
 */
function keyframes(legs, travel, burst) {
  const paths = legs.map(({ link, points, curve }) => points
    .filter((point, index) => link.kind !== "blocked" || index < 2 || distance(point, curve[3]) >= STOP_SIGN)
    .filter((_, index, { length }) => index % POINT_STEP === 0 || index === length - 1));
  const steps = paths.flatMap((path) => path.map((point, index) => ({ point, length: distance(point, path[Math.max(0, index - 1)]) })));
  const total = sum(steps.map(({ length }) => length)) || 1;
  /** @type {(point: number[], scale: number) => string} */
  const place = ([x, y], scale) => `translate(${x}px, ${y}px) scale(${scale})`;
  let covered = 0;
  const frames = steps.map(({ point, length }) => {
    covered += length;
    return { transform: place(point, 1), opacity: 1, offset: Math.min(travel, (travel * covered) / total) };
  });
  const gone = { transform: place(steps[steps.length - 1].point, 2.6), opacity: 0 };
  return [...frames, { ...gone, offset: Math.min(1, travel + burst) }, { ...gone, offset: 1 }];
}
