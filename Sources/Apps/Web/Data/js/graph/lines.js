import { el, svg } from "../base.js";
import { drawLabel } from "./faces.js";
import { clamp, groupBy, sum } from "./model.js";
import { linkName } from "./words.js";

const ARROW = "M0 0l-9-5v10z";
const HOOK = "M-7-4.5L-1 0l-6 4.5";
/** @type {Record<GraphLink["kind"], [string, number]>} The end of each kind of line, and how much of the line it replaces. */
const TIPS = {
  owns: ["", 0],
  selects: ["M-1 0a3.5 3.5 0 1 0-7 0a3.5 3.5 0 1 0 7 0", 8],
  mounts: ["M0-4h-7v8h7z", 6],
  uses: [HOOK, 2],
  routes: [HOOK, 2],
  scales: [HOOK, 2],
  joins: ["M0-4h-7v8h7z", 6],
  sends: [ARROW, 8],
  calls: [ARROW, 8],
  blocked: ["M-3 0a8 8 0 1 0-16 0a8 8 0 1 0 16 0", 12],
};
/** Milliseconds for a request's whole path, and at most for one hop. */
const TRAVEL = { path: 2000, hop: 600 };
const MOST_DOTS = 8;

/** @type {(a: number[], b: number[]) => number} */
const distance = (a, b) => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** @type {(a: number[], b: number[], length: number) => number[]} */
const toward = (a, b, length) => a.map((value, axis) => value + (b[axis] - value) * Math.min(1, length / distance(a, b)));

/**
 * A line with rounded corners.
 * @param {number[][]} points
 * @param {GraphLink["kind"]} kind
 */
export function drawLine(points, kind) {
  const [[tip, inset], [before, end]] = [TIPS[kind], points.slice(-2)];
  let data = `M${points[0]}`;
  for (let index = 1; index < points.length - 1; index += 1) {
    const [from, corner, to] = points.slice(index - 1, index + 2);
    const radius = Math.min(5, distance(from, corner) / 2, distance(corner, to) / 2);
    data += `L${toward(corner, from, radius)}Q${corner} ${toward(corner, to, radius)}`;
  }
  /** @type {(name: string, d: string, from: number[], at: number[]) => SVGElement} */
  const marker = (name, d, from, at) => {
    const angle = (Math.atan2(at[1] - from[1], at[0] - from[0]) * 180) / Math.PI;
    return svg("path", { class: name, d, transform: `translate(${at}) rotate(${angle})` });
  };
  return svg(
    "g",
    { class: `graph-line graph-${kind}` },
    svg("path", { class: "graph-stroke", d: `${data}L${toward(end, before, inset)}` }),
    tip ? marker("graph-tip", tip, before, end) : marker("graph-tip", "M0 0l-4.5-3-4.5 3 4.5 3z", points[1], points[0]),
    kind === "blocked" && marker("graph-cross", "M-14-3l6 6m0-6l-6 6", before, end)
  );
}

/** @param {GraphLink[]} links */
export function drawLegend(links) {
  const kinds = /** @type {GraphLink["kind"][]} */ (Object.keys(TIPS));
  return kinds
    .filter((kind) => links.some((link) => link.kind === kind))
    .map((kind) => el("span", null, svg("svg", { viewBox: "0 0 34 18" }, drawLine([[1, 9], [33, 9]], kind)), linkName(kind)));
}

/** The lines and labels of a picture, and the requests that travel along them. */
export class LineLayer {
  constructor() {
    this.lines = svg("g");
    this.dots = svg("g");
    this.labels = el("div");
    const drawing = svg("svg", { class: "graph-lines" }, this.lines, this.dots);
    this.element = el("div", { class: "graph-links", "aria-hidden": true }, drawing, this.labels);
    /** @type {Map<GraphRoute, SVGElement>} */
    this.drawn = new Map();
  }

  /** @param {GraphRoute[]} routes */
  show(routes) {
    const most = Math.max(1, ...routes.map(({ link }) => link.count || 0));
    const senders = new Set(routes.flatMap(({ link }) => (link.count ? link.from : [])));
    this.drawn = new Map(routes.map((route) => {
      const { from, to, kind, count } = route.link;
      const line = drawLine(route.points, kind);
      Object.assign(line.dataset, { from, to });
      if (count) line.style.setProperty("--width", String(1.5 + (Math.min(4, most) * count) / most));
      else if (kind === "sends" && senders.has(from)) line.classList.add("is-idle");
      return [route, line];
    }));
    this.lines.replaceChildren(...this.drawn.values());
    this.dots.replaceChildren();
    this.labels.replaceChildren(...routes.flatMap(({ link, label }) => {
      if (!label) return [];
      const element = drawLabel(link);
      element.style.translate = `${Math.round(label.x)}px ${Math.round(label.y)}px`;
      return element;
    }));
  }

  /**
   * @param {(id: string) => boolean} isSelected
   * @param {(id: string) => boolean} isFaint
   */
  highlight(isSelected, isFaint) {
    for (const [{ link }, { classList }] of this.drawn) {
      classList.toggle("is-selected", isSelected(link.from) || isSelected(link.to));
      classList.toggle("is-dimmed", !link.count && (isFaint(link.to) || isFaint(link.from)));
    }
  }

  /** Sends dots along the links that requests took, one hop after the other. Each bursts where its path ends. */
  travel() {
    const routes = [...this.drawn.keys()].filter(({ link }) => link.count);
    const hops = [...groupBy(routes, ({ link }) => link.hop || 0)].sort(([a], [b]) => a - b).map(([, it]) => it);
    const duration = Math.min(TRAVEL.hop, TRAVEL.path / hops.length);
    const most = Math.max(...routes.map(({ link }) => link.count || 0));
    this.dots.replaceChildren();
    hops.forEach((taken, hop) => {
      for (const { link, points } of taken) {
        const [before, end] = points.slice(-2);
        const path = [...points.slice(0, -1), toward(end, before, link.kind === "blocked" ? 11 : 0)];
        const lengths = path.map((point, index) => distance(point, path[Math.max(0, index - 1)]));
        const frames = path.map(([x, y], index) => ({
          transform: `translate(${x}px, ${y}px)`, opacity: 1, offset: sum(lengths.slice(0, index + 1)) / sum(lengths) || 0,
        }));
        const { transform } = frames[frames.length - 1];
        const isLast = link.kind === "blocked" || !routes.some((other) => other.link.from === link.to);
        const count = clamp(Math.round((MOST_DOTS * Number(link.count)) / most), 1, Number(link.count));
        for (let index = 0; index < count; index += 1) {
          const dot = this.dots.appendChild(svg("circle", { class: `graph-dot graph-${link.kind}`, r: 5.5 }));
          const delay = 250 + hop * duration + (900 * index) / count;
          const burst = { transform: [`${transform} scale(1)`, `${transform} scale(3)`], opacity: [0.7, 0] };
          dot.animate(frames, { duration, delay });
          if (isLast) dot.animate(burst, { duration: 350, delay: delay + duration });
        }
      }
    });
  }
}
