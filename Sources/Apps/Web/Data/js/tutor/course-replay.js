import { el, pageLanguage, reducedMotion, setText, tr } from "../base.js";
import { GraphScene } from "../graph/scene.js";
import { nameControl, viewerButton } from "../viewer/controls.js";
import { tutorButton } from "./base.js";

/** The replay of a node failure, on the course page and the static site. It asks for its stops when it is first shown, and after a click on a node. */
export class CourseReplay {
  /** @param {(node?: string) => Promise<ReplayStop[]>} fetchStops In the page's language. Without a node, it chooses one. */
  constructor(fetchStops) {
    this.fetchStops = fetchStops;
    /** @type {ReplayStop[]} */
    this.stops = [];
    /** @type {Frame[]} One for each stop. */
    this.frames = [];
    /** The language that the stops were requested in. */
    this.language = "";
    /** @type {string | undefined} The node that the learner has unplugged. Until then, the server's choice plays in a loop. */
    this.node = undefined;
    this.requests = 0;
    this.index = 0;
    this.isPlaying = !reducedMotion();
    this.timer = 0;

    this.title = el("h3");
    this.toggle = tutorButton(null, () => this.play(!this.isPlaying), { class: "course-replay-toggle" });
    this.back = viewerButton("M10 3 5 8l5 5", () => this.stopAt(this.index - 1));
    this.forward = viewerButton("M6 3l5 5-5 5", () => this.stopAt(this.index + 1));
    const scene = el("div");
    this.hint = el("p", { id: "replay-hint" });
    this.picture = el("div", { class: "course-replay-picture", role: "group", "aria-labelledby": this.hint.id }, scene, this.hint);
    this.scene = new GraphScene(scene, { select: (id) => this.unplug(id), selected: () => null, matches: () => null }, "focus");
    this.caption = el("div", { class: "course-replay-caption" });
    this.track = el("ol", { class: "course-replay-track" });
    this.element = el(
      "section",
      { class: "course-card course-replay", id: "replay" },
      el("header", null, this.title, this.back, this.toggle, this.forward),
      this.picture,
      this.caption,
      this.track
    );
    document.addEventListener("visibilitychange", () => this.schedule());
    matchMedia("(prefers-reduced-motion: reduce)").addEventListener("change", () => reducedMotion() && this.play(false));
  }

  /** Call this whenever the page has placed, shown or hidden the element. */
  refresh() {
    const language = pageLanguage();
    this.schedule();
    if (!this.isShown() || language === this.language) return;
    this.language = language;
    this.draw();
    this.load(false);
  }

  /** @param {string | null} id A node's card. */
  unplug(id) {
    const node = nodeOf(this.stops[this.index], (card) => card.id === id);
    if (!node) return;
    this.node = node;
    this.load(true);
  }

  /** @param {boolean} isNewFailure True to play from the moment of the failure. */
  async load(isNewFailure) {
    const request = ++this.requests;
    clearTimeout(this.timer);
    const stops = await this.fetchStops(this.node).catch(() => null);
    if (request !== this.requests) return;
    if (!stops) {
      this.language = "";
      const retry = tutorButton(tr("Try again", "重试"), () => this.load(isNewFailure));
      this.caption.replaceChildren(el("p", null, tr("The replay could not be loaded. ", "回放加载失败。"), retry));
      return;
    }
    this.stops = stops;
    this.frames = this.stops.map(replayFrame);
    if (isNewFailure) [this.index, this.isPlaying] = [1, !reducedMotion()];
    this.track.replaceChildren(
      ...this.stops.map((stop, index) => el("li", null, tutorButton(replayWords(stop, this.stops).name, () => this.stopAt(index))))
    );
    this.draw();
  }

  isShown() {
    return this.element.isConnected && !this.element.hidden;
  }

  /** @param {boolean} isPlaying */
  play(isPlaying) {
    this.isPlaying = isPlaying;
    this.draw();
  }

  /** @param {number} index It wraps around at both ends. */
  stopAt(index) {
    this.index = (index + this.stops.length) % this.stops.length || 0;
    this.play(false);
  }

  schedule() {
    clearTimeout(this.timer);
    if (!this.isPlaying || !this.isShown() || document.hidden || this.stops.length === 0) return;
    const advance = () => {
      this.index = (this.index + 1) % this.stops.length;
      this.play(!this.node || this.index < this.stops.length - 1);
    };
    // The failure comes early, and then each sentence gets time to be read.
    this.timer = setTimeout(advance, this.index === 0 ? 1500 : 4500);
  }

  draw() {
    setText(this.title, tr("What happens when a node fails?", "节点故障时会发生什么？"));
    setText(this.toggle, this.isPlaying ? tr("Pause", "暂停") : tr("Play", "播放"));
    nameControl(this.back, tr("Previous change", "上一个变化"));
    nameControl(this.forward, tr("Next change", "下一个变化"));
    // A screen reader follows the steps that the learner takes, but not the loop.
    this.caption.setAttribute("aria-live", this.isPlaying && !this.node ? "off" : "polite");
    const stop = this.stops[this.index];
    setText(this.hint, tr("Click a node to unplug it.", "点击任一节点，拔掉它的网线。"));
    this.schedule();
    if (!stop) return this.caption.replaceChildren(el("p", { class: "muted" }, tr("Starting a cluster…", "正在启动集群……")));
    this.scene.update(this.frames[this.index], null);
    this.scene.dots.pause(!this.isPlaying);
    [...this.track.querySelectorAll("button")].forEach((button, index) => {
      button.setAttribute("aria-current", index === this.index ? "step" : "false");
      button.classList.toggle("is-past", index < this.index);
    });
    const { what, why } = replayWords(stop, this.stops);
    this.caption.replaceChildren(
      el("span", { class: "course-replay-time" }, stop.time || tr("Before", "故障前")),
      el("p", null, what),
      el("p", { class: "muted" }, why)
    );
  }
}

/** @param {ReplayStop} stop A card is a button if the cluster lists it, so only the nodes are listed. */
function replayFrame({ picture, links }) {
  const cards = picture.filter(({ icon }) => icon === "Node");
  const objects = /** @type {Overview} */ ({ cards: [], links: [] });
  return /** @type {Frame} */ ({ picture, links, cluster: { ...objects, cards }, objects });
}

/**
 * The name of the node whose card, or one of whose pods, passes a test.
 * @param {ReplayStop} stop
 * @param {(card: Card) => boolean} test
 */
function nodeOf({ picture }, test) {
  const node = picture.find((card) => card.id.startsWith("Node ") && [card, ...(card.parts || [])].some(test));
  return node && node.name;
}

/**
 * A stop in a newcomer's words. The names in them come from the simulation.
 * @param {ReplayStop} stop
 * @param {ReplayStop[]} stops
 */
function replayWords(stop, stops) {
  const node = nodeOf(stop, ({ name }) => name === stop.subject);
  const copies = stops[0].picture.flatMap(({ parts }) => parts || []).length;
  const [name, what, why] = {
    healthy: [
      tr("Healthy", "正常"),
      tr(`A website runs as ${copies} copies, called pods.`, `一个网站运行着 ${copies} 个副本，每个副本是一个 Pod。`),
      tr("Kubernetes spreads them over machines, called nodes.", "Kubernetes 把副本分散到多台机器上，这些机器叫作节点。"),
    ],
    fault: [
      tr("Unplugged", "断网"),
      tr(`${node} drops off the network.`, `${node} 断网了。`),
      tr("Kubernetes hasn't noticed yet, so some requests still go there and fail.", "Kubernetes 还没有察觉，部分请求仍发往那里并失败。"),
    ],
    "not-ready": [
      tr("Noticed", "发现"),
      tr(`Kubernetes notices that ${node} has gone silent.`, `Kubernetes 发现 ${node} 失联了。`),
      tr("It stops sending requests there, and waits in case the node comes back.", "它不再把请求发往那里，并等待节点恢复。"),
    ],
    evicted: [
      tr("Evicted", "驱逐"),
      tr(`Kubernetes gives up on the pod on ${node}.`, `Kubernetes 放弃了 ${node} 上的 Pod。`),
      tr("The node has been silent for too long.", "节点失联的时间太长了。"),
    ],
    bound: [
      tr("Replaced", "重建"),
      tr(`A new pod goes to ${node}.`, `新的 Pod 被分配到 ${node}。`),
      tr(`The website should have ${copies} copies, and one is missing.`, `网站应有 ${copies} 个副本，现在少了一个。`),
    ],
    ready: [
      tr("Ready", "就绪"),
      tr(`The website has ${copies} working copies again.`, `网站又有了 ${copies} 个正常的副本。`),
      tr("You didn't have to do anything.", "整个过程不需要人工干预。"),
    ],
  }[stop.kind || "healthy"];
  return { name, what, why };
}
