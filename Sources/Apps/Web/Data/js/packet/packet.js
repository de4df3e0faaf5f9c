import { el, fillElement, pageLanguage, reducedMotion, setText, tr } from "../base.js";
import { SceneSubject } from "../scene/subject.js";
import { PacketDiagram, isEncapsulated } from "./diagram.js";
import { PacketHeaders, packetChanges, packetName } from "./headers.js";
import { PacketLayout } from "./layout.js";

/** Pixels below the diagram, for the switch, the legend, a result and a hint. */
const NOTES_HEIGHT = 140;

/** The Packet scene: the network and, during a trace, the packet at one of its hops. */
export class PacketScene {
  /**
   * @param {HTMLElement} container
   * @param {SceneContext} context
   */
  constructor(container, context) {
    this.context = context;
    this.picture = el("div", { class: "packet-picture" });
    this.isPaused = false;
    this.toggle = el("button", { type: "button", class: "quiet packet-pause", onclick: () => this.pause(!this.isPaused) });
    this.headers = new PacketHeaders();
    this.size = el("h2");
    this.story = el("div", { class: "packet-story", tabindex: 0 });
    this.stack = el("div", { class: "packet-stack" }, this.size, this.headers.element);
    this.body = el("div", { class: "packet-body" }, this.picture, this.stack, this.story);
    this.element = el("div", { class: "packet-scene" }, this.body);
    container.append(this.element);
    /** @type {Frame | null} */
    this.frame = null;
    /** @type {PacketDiagram | null} */
    this.diagram = null;
    /** @type {Map<string, string>} */
    this.owners = new Map();
    /** What is drawn, to tell what a new frame changes. */
    this.drawn = { diagram: "", position: "" };
    // Deferred, because redrawing changes the size that is observed.
    new ResizeObserver(() =>
      requestAnimationFrame(() => this.frame && this.update(this.frame))
    ).observe(this.element);
  }

  /** @param {Frame} frame */
  update(frame) {
    this.frame = frame;
    const data = frame.packet;
    const trace = data ? data.trace : null;
    const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
    const rowWidth = trace ? 900 : Math.floor(this.element.clientWidth / Math.max(1, rem / 16)) - 24;
    // A trace needs the lower part of the pane for its headers.
    const room = trace ? 0 : Math.floor(this.element.clientHeight / Math.max(1, rem / 16)) - NOTES_HEIGHT;
    const traceKey = JSON.stringify(trace || (data && data.ping));
    const drawn = this.drawn;
    this.drawn = {
      diagram: JSON.stringify([data && data.network, pageLanguage(), rowWidth, room]) + traceKey,
      position: `${frame.n} ${data && data.position}`,
    };
    this.body.classList.toggle("tracing", Boolean(trace));
    this.stack.hidden = this.story.hidden = !trace;
    const isNewDiagram = drawn.diagram !== this.drawn.diagram;
    if (isNewDiagram) this.drawNetwork(data, rowWidth, room);
    if (data && trace && (isNewDiagram || drawn.position !== this.drawn.position)) {
      this.showHop(Math.min(data.position, trace.hops.length - 1));
    }
    this.markSelection(frame);
  }

  /**
   * @param {PacketSceneData | null} data
   * @param {number} rowWidth
   * @param {number} room
   */
  drawNetwork(data, rowWidth, room) {
    const note = (/** @type {Child[]} */ ...parts) => el("p", { class: "packet-hint" }, parts);
    const hint = note(
      tr("To follow a packet, type ", "要跟踪数据包，请在命令行输入 "),
      el("code", null, "trace FROM TO"),
      tr(" at the prompt.", "。")
    );
    if (!data) {
      this.diagram = null;
      this.picture.replaceChildren(note(tr("There is no network to draw yet.", "暂时没有可显示的网络。")), hint);
      return;
    }
    const { network, trace, ping } = data;
    const layout = new PacketLayout(network, rowWidth, room, !trace);
    this.diagram = new PacketDiagram(layout, trace || ping || null);
    this.picture.replaceChildren(this.diagram.viewport);
    this.owners = new Map();
    for (const thing of network.things) {
      const owner = thing.name === "eth0" && layout.things.get(thing.parent || "");
      if (owner) this.owners.set((thing.addresses?.[0] || "").split("/")[0], owner.name.replace(/.*\//, ""));
    }
    if (trace) {
      this.picture.append(packetLegend(trace));
      return;
    }
    if (network.hidesState) this.picture.append(note(tr("In this task, the picture hides routes and link states.", "在这个任务中，图示不显示路由和接口状态。")));
    const count = network.omittedMachines;
    if (count > 0) this.picture.append(note(tr(`Machines not shown: ${count}`, `另有 ${count} 台机器未显示`)));
    if (ping && ping.hops.length) this.diagram.show(ping.hops.length - 1);
    if (!ping) return this.picture.append(hint);
    const loops = ping.hops.length > 0 && !reducedMotion();
    if (loops) this.diagram.loop();
    this.pause(this.isPaused);
    const tone = ping.answered ? (ping.hasOpenTask ? " unmet" : "") : " lost";
    const result = el("p", { class: `packet-result${tone}` }, el("code", null, ping.title), " ", ping.result);
    fillElement(this.picture, null, [packetLegend(ping), result, loops ? this.toggle : hint]);
  }

  /** @param {boolean} isPaused */
  pause(isPaused) {
    this.isPaused = isPaused;
    this.element.classList.toggle("is-paused", isPaused);
    setText(this.toggle, isPaused ? tr("Show the packet", "显示数据包动画") : tr("Hide the packet", "隐藏数据包动画"));
  }

  /** @param {number} index */
  showHop(index) {
    const trace = this.diagram && this.diagram.trace;
    if (!this.diagram || !trace) return;
    const hop = trace.hops[index];
    this.diagram.show(index);
    this.headers.show(hop, this.owners);
    this.body.dataset.role = hop.role;
    this.size.textContent = tr(`The packet now: ${hop.bytes} bytes`, `当前数据包：${hop.bytes} 字节`);
    const [name, where] = [packetName(hop), `${hop.host.replace(/.*\//, "")}/${hop.device}`];
    const headline =
      hop.direction === "in"
        ? tr(`${name} arrives at ${where}`, `${name} 进入 ${where}`)
        : tr(`${name} leaves ${where}`, `${name} 离开 ${where}`);
    const drops = trace.drops.filter((drop) => drop.hop === index);
    const losses = drops.map(({ host: place, reason }) =>
      tr(`Dropped on ${place}: ${reason}`, `在 ${place} 被丢弃：${reason}`)
    );
    const isLast = index === trace.hops.length - 1;
    const isCut = trace.count > trace.hops.length;
    const lang = this.frame && this.frame.language;
    this.story.replaceChildren(
      el(
        "div",
        null,
        el("h2", null, trace.title.replace(" -> ", " → ")),
        el("p", { class: "packet-headline" }, headline),
        el(
          "ul",
          { class: "packet-changes" },
          packetChanges(hop).map(({ kind, text }) => el("li", { class: kind }, text))
        ),
        [...new Set(losses)].map((text) => el("p", { class: "packet-result lost" }, text)),
        isLast && isCut &&
          el("p", null, tr("The remaining hops are shown only as text.", "之后的步骤只以文字显示。")),
        isLast && el("p", { class: `packet-result${trace.answered ? "" : " lost"}`, lang }, trace.result),
        el("ol", { class: "packet-decisions", lang }, hop.decisions.map((text) => el("li", null, text)))
      )
    );
  }

  /**
   * Marks what the selector matches, and makes what the cluster scene also has selectable.
   * @param {Frame} frame
   */
  markSelection(frame) {
    if (!this.diagram) return;
    const subjects = frame.change ? new SceneSubject(frame.cluster.cards).find(frame.change) : [];
    for (const [box, element] of this.diagram.areas) {
      const own = this.diagram.layout.things.get(box.id);
      element.classList.toggle("matched", Boolean(own && this.context.matches(own)));
      const kinds = box.kind === "machine" ? ["Node", "Host"] : [box.kind];
      const thing = frame.cluster.cards.find(
        (other) =>
          kinds.includes(other.icon) &&
          box.name === (other.namespace ? `${other.namespace}/${other.name}` : other.name)
      );
      element.classList.toggle("is-subject", Boolean(thing && subjects.includes(thing.id)));
      if (!thing) continue;
      const isSelected = this.context.selected() === thing.id;
      const attributes = { role: "button", tabindex: 0, "aria-pressed": isSelected, "data-id": thing.id };
      fillElement(element, attributes, []);
      element.onclick = () => this.context.select(thing.id);
      element.onkeydown = (event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        event.stopPropagation();
        this.context.select(thing.id);
      };
    }
  }
}

/**
 * Explains the kinds of line that a trace uses.
 * @param {PacketTrace} trace
 */
function packetLegend(trace) {
  const names = [
    ["request", tr("request", "请求")],
    ["reply", tr("reply", "应答")],
    ["error", tr("error", "差错")],
    ["arp", "ARP"],
  ].filter(([role]) => trace.hops.some((hop) => hop.role === role));
  if (trace.hops.some(isEncapsulated)) names.push(["tunneled", tr("in the tunnel", "隧道内")]);
  return el(
    "ul",
    { class: "packet-legend", "aria-hidden": true },
    names.map(([role, name]) => el("li", null, el("i", { class: `packet-${role}` }), name))
  );
}
