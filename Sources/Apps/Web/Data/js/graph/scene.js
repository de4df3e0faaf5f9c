import { el, pageLanguage, reducedMotion, setText } from "../base.js";
import { isNewScreen, sceneFrameKey } from "../scene/subject.js";
import { CallLayer } from "./calls.js";
import { Camera } from "./camera.js";
import { CardLayer } from "./cards.js";
import { DotLayer } from "./dots.js";
import { Fitter } from "./fit.js";
import { LineLayer, drawLegend } from "./lines.js";
import { markedGraph } from "./marks.js";
import { MemberPanel } from "./members.js";
import { routeLinks } from "./routes.js";
import { Scope } from "./scope.js";
import { emptyText } from "./words.js";

/** A picture with more cards than this changes without motion. */
const MOST_ANIMATED = 60;

/** The Focus, Cluster or Objects view of a frame. */
export class GraphScene {
  /**
   * @param {HTMLElement} container
   * @param {SceneContext} context
   * @param {GraphView} view
   */
  constructor(container, context, view) {
    this.context = context;
    this.view = view;
    /** @type {Frame | null} */
    this.frame = null;
    /** @type {Frame | null} */
    this.previous = null;
    /** @type {Graph} */
    this.graph = { cards: [], links: [] };
    /** @type {Map<string, GraphBox>} */
    this.boxes = new Map();
    this.camera = new Camera();
    /** @type {EventTarget | null} What the pointer is over. */
    this.pointed = null;
    /** What is on display, to tell what an update changes. */
    this.drawn = { setting: "", moment: "", routes: "", requests: "" };

    this.scope = new Scope(view, context, () => this.refresh(false));
    this.cards = new CardLayer(context, (card) => this.activate(card));
    this.fitter = new Fitter(this.cards, view);
    this.lines = new LineLayer();
    this.dots = new DotLayer();
    this.calls = new CallLayer();
    this.panel = new MemberPanel(this.cards);
    this.surface = el("div", { class: "graph-surface" }, this.cards.element, this.lines.element, this.dots.element, this.calls.element);
    this.sizer = el("div", { class: "graph-sizer" }, this.surface);
    this.empty = el("p", { class: "graph-empty", hidden: true });
    this.scroller = el("div", { class: "graph-scroller" }, this.sizer, this.empty);
    this.legend = el("div", { class: "graph-legend", "aria-hidden": true });
    this.root = el(
      "div",
      { class: `graph-scene graph-view-${view}`, onkeydown: (event) => this.panel.handleKey(event) },
      this.scope.element,
      this.scroller,
      el("div", { class: "graph-footer" }, this.calls.caption, this.legend, this.dots.toggle),
      this.panel.element
    );
    container.append(this.root);
    for (const name of ["pointerover", "pointerout", "focusin", "focusout"]) {
      this.cards.element.addEventListener(name, ({ target }) => {
        if (name.startsWith("pointer")) this.pointed = name === "pointerover" ? target : null;
        this.highlightLinks();
      });
    }
    new ResizeObserver(() => this.refresh(false)).observe(this.root);
  }

  /**
   * @param {Frame} frame
   * @param {Frame | null} previous
   */
  update(frame, previous) {
    const isNew = frame !== this.frame || previous !== this.previous;
    if (this.frame && (isNewScreen(this.frame, frame) || (this.view === "focus" && frame.n !== this.frame.n))) {
      this.scope.showsAll = false;
    }
    if (this.frame && (frame.part !== this.frame.part || (frame.isNewWorld && frame.n !== this.frame.n))) this.camera.reset();
    [this.frame, this.previous] = [frame, previous];
    this.refresh(isNew);
  }

  /** @param {GraphCard} card */
  activate({ id, members, unfolds }) {
    if (members) this.panel.toggle(id);
    else if (unfolds) this.scope.all.click();
    else this.context.select(id);
  }

  /** @param {boolean} isNew Whether the frame has changed. */
  refresh(isNew) {
    const { frame, drawn } = this;
    const { offsetWidth: w, offsetHeight: h } = this.scroller;
    if (!w) drawn.setting = "";
    if (!frame || !w) return;
    const zoom = Math.max(1, parseFloat(getComputedStyle(document.documentElement).fontSize) / 16);
    const setting = [w, h, zoom, pageLanguage(), this.scope.key(frame)].join();
    const isSameSetting = setting === drawn.setting;
    drawn.setting = setting;
    if (!isSameSetting) this.camera.reset();
    if (isNew || !isSameSetting) this.draw(frame, { w, h }, zoom, isSameSetting);
    else this.cards.show(this.graph);
    this.panel.draw();
    this.highlightLinks();
  }

  highlightLinks() {
    const pointed = this.pointed instanceof Element ? this.pointed.closest(".graph-card") : null;
    /** @type {(selector: string, box?: Element | null) => (id: string) => boolean} */
    const is = (selector, box) => (id) => {
      const entry = this.cards.entries.get(id);
      return entry !== undefined && (entry.box === box || entry.face.matches(selector));
    };
    this.lines.highlight(is('[aria-pressed="true"], :focus', pointed), is(".is-dimmed > *, .is-removed > *"));
  }

  /**
   * @param {Frame} frame
   * @param {GraphSize} size The pane's.
   * @param {number} textZoom
   * @param {boolean} mayMove
   */
  draw(frame, size, textZoom, mayMove) {
    const { drawn, camera, boxes: before } = this;
    const whole = this.scope.narrow(markedGraph(frame, this.previous, this.view), frame);
    this.sizer.hidden = whole.cards.length === 0;
    this.empty.hidden = !this.sizer.hidden;
    setText(this.empty, this.sizer.hidden ? emptyText(this.view) : "");
    const pane = camera.zoom(size, textZoom, (it) => this.view === "focus" && this.fitter.holds(whole, it));
    const { graph, fits } = this.fitter.fit(whole, pane, this.scope.unfolds(frame));
    const bounds = { w: pane.w, h: this.cards.element.offsetHeight };
    const isAnimated = mayMove && !reducedMotion() && graph.cards.length <= MOST_ANIMATED;
    this.graph = graph;
    this.boxes = this.cards.measure();

    this.sizer.style.height = `${Math.floor(bounds.h * camera.scale)}px`;
    this.surface.classList.toggle("is-gliding", isAnimated);
    this.surface.style.transform = `scale(${camera.scale})`;
    this.scroller.classList.toggle("overflows", !fits);
    this.scope.draw(graph, frame);
    this.drawLinks(frame, bounds, isAnimated && this.cards.glide(this.boxes, before));

    const isNewMoment = drawn.moment !== sceneFrameKey(frame);
    this.calls.show(frame, this.boxes, bounds);
    if (fits) this.scroller.scrollTop = 0;
    else if (isNewMoment || !mayMove) this.reveal(isAnimated, drawn.moment === "" || !this.previous);
    drawn.moment = sceneFrameKey(frame);
  }

  /**
   * @param {Frame} frame
   * @param {GraphSize} bounds
   * @param {boolean} glides Whether cards are on their way, for which the lines wait.
   */
  drawLinks(frame, bounds, glides) {
    const { drawn, graph } = this;
    const roles = graph.cards.map(({ isBackdrop, isMarked, cause, stream }) => [isBackdrop, isMarked, cause, stream]);
    const routes = JSON.stringify([graph.links, roles, [...this.boxes], pageLanguage()]);
    const requests = JSON.stringify([frame.n, graph.links.filter(({ count }) => count)]);
    if (routes !== drawn.routes) {
      this.lines.show(routeLinks(graph, this.boxes, bounds, this.lines.measure(graph.links)));
      this.legend.replaceChildren(...drawLegend(graph.links));
    }
    for (const layer of glides ? [this.lines.below, this.lines.above, this.lines.labels, this.dots.element] : []) {
      layer.animate({ opacity: [0, 0, 1] }, 340);
    }
    if (routes !== drawn.routes || requests !== drawn.requests) this.dots.show([...this.lines.drawn.keys()], graph.cards);
    Object.assign(drawn, { routes, requests });
  }

  /**
   * Scrolls as little as possible to show the cause or the subject, and as much else that changed as fits.
   * @param {boolean} isSmooth
   * @param {boolean} hasJumped The scroll position then means nothing, so what needs repair is the next best target.
   */
  reveal(isSmooth, hasJumped) {
    const { scroller, graph: { cards }, camera: { scale } } = this;
    const targets = [
      ...cards.filter(({ cause }) => cause),
      ...cards.filter(({ isMarked }) => isMarked),
      ...cards.filter(({ mark }) => mark),
      ...cards.filter(({ health = "ok" }) => hasJumped && health !== "ok").reverse(),
    ];
    const spans = targets.flatMap(({ id }) => this.boxes.get(id) || []).map(({ y, h }) => [(y - 14) * scale, (y + h + 14) * scale]);
    if (spans.length === 0) return;
    const height = scroller.clientHeight;
    let [top, bottom] = spans[0];
    for (const [start, end] of spans) {
      if (Math.max(bottom, end) - Math.min(top, start) <= height) [top, bottom] = [Math.min(top, start), Math.max(bottom, end)];
    }
    scroller.scrollTo({ top: Math.min(top, Math.max(scroller.scrollTop, bottom - height)), behavior: isSmooth ? "smooth" : "auto" });
  }
}
