import { el, svg } from "../base.js";
import { distance } from "./curves.js";
import { drawLabel, labelTexts } from "./faces.js";
import { linkName } from "./words.js";

const ARROW = "M0 0l-9-5v10z";
const HOOK = "M-7-4.5L-1 0l-6 4.5";
/** @type {Record<GraphLink["kind"], [string, number]>} The end of each kind of line, and how much of the line it replaces. */
const TIPS = {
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

/** @type {(a: number[], b: number[], length: number) => number[]} */
const toward = (a, b, length) => a.map((value, axis) => value + (b[axis] - value) * Math.min(1, length / distance(a, b)));

/**
 * @param {number[][]} curve The four points of a cubic Bézier curve.
 * @param {GraphLink["kind"]} kind
 */
export function drawLine([start, after, before, end], kind) {
  const [tip, inset] = TIPS[kind];
  /** @type {(name: string, d: string, from: number[], at: number[]) => SVGElement} */
  const marker = (name, d, from, at) => {
    const angle = (Math.atan2(at[1] - from[1], at[0] - from[0]) * 180) / Math.PI;
    return svg("path", { class: name, d, transform: `translate(${at}) rotate(${angle})` });
  };
  return svg(
    "g",
    { class: `graph-line graph-${kind}` },
    svg("path", { class: "graph-stroke", d: `M${start}C${after} ${before} ${toward(end, before, inset)}` }),
    marker("graph-tip", tip, before, end),
    kind === "blocked" && marker("graph-cross", "M-14-3l6 6m0-6l-6 6", before, end)
  );
}

/** @param {GraphLink[]} links Lines of a single kind need no legend. */
export function drawLegend(links) {
  const kinds = /** @type {GraphLink["kind"][]} */ (Object.keys(TIPS)).filter((kind) => links.some((link) => link.kind === kind));
  return (kinds.length > 1 ? kinds : [])
    .map((kind) => el("span", null, svg("svg", { viewBox: "0 0 34 18" }, drawLine([[1, 9], [9, 9], [17, 9], [33, 9]], kind)), linkName(kind)));
}

/** The lines and labels of a picture. Requests are drawn above the cards, and other links below them. */
export class LineLayer {
  constructor() {
    this.below = svg("svg", { class: "graph-lines is-below" });
    this.above = svg("svg", { class: "graph-lines" });
    this.labels = el("div");
    this.element = el("div", { class: "graph-links", "aria-hidden": true }, this.below, this.above, this.labels);
    /** @type {Map<GraphRoute, SVGElement>} */
    this.drawn = new Map();
  }

  /**
   * @param {GraphLink[]} links
   * @returns {Map<GraphLink, GraphSize>} The size of the label of each link that has one.
   */
  measure(links) {
    const labeled = links.filter((link) => labelTexts(link).some(Boolean));
    const labels = labeled.map(drawLabel);
    this.labels.replaceChildren(...labels);
    return new Map(labeled.map((link, index) => [link, { w: labels[index].offsetWidth + 1, h: labels[index].offsetHeight }]));
  }

  /** @param {GraphRoute[]} routes */
  show(routes) {
    const most = Math.max(1, ...routes.map(({ link }) => link.count || 0));
    this.below.replaceChildren();
    this.above.replaceChildren();
    this.drawn = new Map(routes.map((route) => {
      const { from, to, kind, count } = route.link;
      const line = drawLine(route.curve, kind);
      Object.assign(line.dataset, { from, to });
      line.classList.toggle("is-backdrop", route.isBackdrop);
      if (count) line.style.setProperty("--width", String(1.5 + (Math.min(2, most) * count) / most));
      (count ? this.above : this.below).append(line);
      return [route, line];
    }));
    this.labels.replaceChildren(...routes.flatMap(({ link, label }) => {
      if (!label) return [];
      const element = drawLabel(link);
      element.style.translate = `${Math.round(label.x)}px ${Math.round(label.y)}px`;
      return element;
    }));
  }

  /**
   * @param {(id: string) => boolean} isChosen Whether a card is selected or pointed at.
   * @param {(id: string) => boolean} isFaint
   */
  highlight(isChosen, isFaint) {
    for (const [{ link }, { classList }] of this.drawn) {
      const isSelected = classList.toggle("is-selected", isChosen(link.from) || isChosen(link.to));
      classList.toggle("is-dimmed", !isSelected && !link.count && (isFaint(link.to) || isFaint(link.from)));
    }
  }
}
