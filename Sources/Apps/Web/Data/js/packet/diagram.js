import { el, fillElement, reducedMotion, svg, tr } from "../base.js";
import { packetSocket } from "./layout.js";

/** @typedef {import("./layout.js").PacketLayout} PacketLayout */

/** The drawing of a network, with a packet and the path that it has taken. */
export class PacketDiagram {
  /**
   * @param {PacketLayout} layout
   * @param {PacketTrace | null} trace
   */
  constructor(layout, trace) {
    this.layout = layout;
    this.trace = trace;
    this.hops = trace ? trace.hops : [];
    /** The route that leads to each hop. */
    this.legs = this.hops.map((_, index) => this.leg(index));
    this.index = -1;
    this.areas = new Map(layout.areas.map((box) => [box, drawPacketArea(box)]));
    this.devices = new Map([...layout.devices].map(([id, box]) => [id, drawPacketDevice(box)]));
    this.trail = svg("g", { class: "packet-trail" });
    this.tunnels = svg("g", { class: "packet-tunnel" });
    this.markers = svg("g", { class: "packet-markers" });
    const line = (/** @type {string} */ name, /** @type {PacketPoint[]} */ points) =>
      svg("polyline", { class: name, points: points.join(" ") });
    this.element = svg(
      "svg",
      {
        class: "packet-diagram",
        viewBox: `0 0 ${layout.width} ${layout.height}`,
        role: "group",
        "aria-label": tr("Network diagram", "网络拓扑图"),
      },
      [...this.areas.values()],
      layout.links.map((link) => line("packet-link", link.points)),
      layout.wires.map((points) => line("packet-wire", points)),
      [...this.devices.values()],
      this.tunnels,
      this.trail,
      layout.notes.map(({ text, x, y }) => svg("text", { class: "packet-rule", x, y }, text)),
      this.markers
    );
    this.element.style.setProperty("--units", String(layout.width));
    this.element.style.setProperty("--rows", String(layout.height));
    // The diagram never shrinks, so a small pane scrolls.
    const name = tr("Scrollable diagram", "可滚动的图示");
    this.viewport = el("div", { class: "packet-viewport", tabindex: 0, role: "group", "aria-label": name }, this.element);
    new ResizeObserver(() => this.pan(false)).observe(this.viewport);
  }

  /** @param {boolean} isSmooth Brings the packet's device to the middle, unless it is in view. */
  pan(isSmooth) {
    const device = this.element.querySelector(".packet-device.current");
    if (!device) return;
    const [{ left, top, width, height }, view] = [device.getBoundingClientRect(), this.viewport.getBoundingClientRect()];
    /** @type {(start: number, length: number, room: number) => number} */
    const shift = (start, length, room) => (start < 10 || start + length > room - 10 ? start - Math.max(10, (room - length) / 2) : 0);
    this.viewport.scrollBy({
      left: shift(left - view.left, width, view.width),
      top: shift(top - view.top, height, view.height),
      behavior: isSmooth ? "smooth" : "auto",
    });
  }

  /**
   * The route to a hop from where its packet was before. A flooded ARP request is in several
   * places at once, so it comes from the nearest of them.
   * @param {number} index
   */
  leg(index) {
    const hop = this.hops[index];
    const to = this.layout.deviceOf(hop);
    const earlier = this.hops.slice(0, index).filter((other) => other.flow === hop.flow);
    let best = null;
    for (const other of earlier.slice(hop.role === "arp" ? -8 : -1)) {
      const from = this.layout.deviceOf(other);
      const route = from && to && this.layout.route(from.id, to.id);
      if (route && (!best || route.cost <= best.route.cost)) {
        best = { route, tunnel: this.tunnelPart(route.ids, isEncapsulated(other), isEncapsulated(hop)) };
      }
    }
    return best;
  }

  /**
   * The part of a route on which the packet is encapsulated. flanneld does that between two hops.
   * @param {string[]} ids
   * @param {boolean} atStart
   * @param {boolean} atEnd
   */
  tunnelPart(ids, atStart, atEnd) {
    if (!atStart && !atEnd) return null;
    const daemon = ids.find((id) => id.endsWith(" flanneld"));
    return this.layout.route((!atStart && daemon) || ids[0], (!atEnd && daemon) || ids[ids.length - 1]);
  }

  /** @param {number} index The hop to show. */
  show(index) {
    if (index === this.index) return;
    const isNext = index > this.index && this.index >= 0;
    const previous = this.index;
    this.index = index;
    const hop = this.hops[index];
    // An ARP exchange is drawn only while it lasts.
    let exchange = index + 1;
    while (exchange > 0 && this.hops[exchange - 1].role === "arp") exchange -= 1;

    const visited = new Set();
    const { tunnels, trail } = this;
    tunnels.replaceChildren();
    trail.replaceChildren();
    this.hops.slice(0, index + 1).forEach((other, number) => {
      const [leg, box] = [this.legs[number], this.layout.deviceOf(other)];
      if (other.role === "arp" && number < exchange) return;
      if (other.role !== "arp") {
        const passed = (leg ? leg.route.ids : []).map((id) => this.layout.devices.get(id));
        for (const device of [box, ...passed.filter((via) => via && via.kind !== "bridge")]) {
          if (device) visited.add(device.id);
        }
      }
      if (!leg) return;
      const points = leg.route.points.join(" ");
      if (leg.tunnel) tunnels.append(svg("polyline", { points: leg.tunnel.points.join(" ") }));
      trail.append(svg("polyline", { class: `packet-path packet-${other.role}`, points }));
    });

    const here = this.layout.deviceOf(hop);
    for (const [id, element] of this.devices) {
      element.classList.toggle("visited", visited.has(id));
      element.classList.toggle("current", Boolean(here && here.id === id));
    }
    this.element.dataset.role = hop.role;
    this.pan(previous >= 0 && !reducedMotion());

    this.markers.replaceChildren();
    const waiting = hop.role === "arp" && exchange > 0 && this.hops[exchange - 1];
    const waitingAt = waiting && this.layout.deviceOf(waiting);
    if (waiting && waitingAt && waitingAt !== here) {
      const marker = drawPacketMarker(waiting, waitingAt);
      marker.classList.add("waiting");
      this.markers.append(marker);
    }
    if (here) {
      const marker = drawPacketMarker(hop, here);
      this.markers.append(marker);
      if (isNext && !reducedMotion()) this.fly(marker, previous, index);
    }
    const isLast = index === this.hops.length - 1;
    for (const drop of this.trace ? this.trace.drops : []) {
      const before = this.hops[drop.hop];
      const box = this.layout.deviceOf(before?.host === drop.host ? before : drop);
      if (box && (drop.hop === index || isLast)) this.markers.append(drawPacketDrop(box));
    }
  }

  /** Sends the packet and its reply along their whole path, again and again. */
  loop() {
    const [first] = this.hops;
    const start = this.layout.deviceOf(first);
    const points = this.legs.flatMap((leg) => (leg ? leg.route.points : []));
    if (!start || points.length === 0) return;
    const marker = drawPacketMarker(first, start);
    marker.classList.add("packet-looping");
    this.markers.append(marker);
    const { frames, length } = keyframesAlong(points);
    marker.animate(frames, { duration: Math.min(6000, 900 + 3 * length), iterations: Infinity });
  }

  /**
   * Moves a marker along the legs that its packet has covered between two hops.
   * @param {SVGElement} marker
   * @param {number} from
   * @param {number} to
   */
  fly(marker, from, to) {
    const { flow, role } = this.hops[to];
    const points = this.legs.flatMap((leg, index) =>
      leg && index > (role === "arp" ? to - 1 : from) && index <= to && this.hops[index].flow === flow
        ? leg.route.points
        : []
    );
    const { frames, length } = keyframesAlong(points);
    if (length > 0) marker.animate(frames, { duration: Math.min(900, 220 + 1.2 * length), easing: "ease-in-out" });
  }
}

/** @param {PacketPoint[]} points The keyframes of a way through them at a constant speed, and its length. */
function keyframesAlong(points) {
  let length = 0;
  const distances = points.map(([x, y], index) => {
    const last = points[Math.max(0, index - 1)];
    return (length += Math.hypot(x - last[0], y - last[1]));
  });
  const frames = points.map(([x, y], index) => ({ transform: `translate(${x}px, ${y}px)`, offset: distances[index] / (length || 1) }));
  return { frames, length };
}

/** @param {PacketHop} hop */
export function isEncapsulated(hop) {
  return hop.headers.some((header) => header.outer);
}

/**
 * Shortens a name in the middle, because generated names differ at the end.
 * @param {string} text
 * @param {number} length
 */
export function shortenPacketLabel(text, length) {
  const room = Math.floor(length);
  return text.length <= room ? text : `${text.slice(0, Math.max(1, room - 6))}…${text.slice(-5)}`;
}

/** @param {PacketBox} box A machine or a network namespace. */
function drawPacketArea(box) {
  const { x, y, width, height } = box;
  const isMachine = box.kind === "machine";
  const name = box.name.slice(box.name.indexOf("/") + 1);
  const room = isMachine ? (width - (box.detail ? 120 : 24)) / 8.6 : 17;
  const label = `${isMachine ? tr("Machine", "机器") : box.kind} ${box.name} ${box.detail}`.trim();
  return svg(
    "g",
    { class: isMachine ? "packet-machine" : "packet-guest", role: "img", "aria-label": label },
    svg("title", null, label),
    svg("rect", { x, y, width, height, rx: isMachine ? 12 : 9 }),
    svg(
      "text",
      { class: "packet-name", x: x + (isMachine ? 12 : 8), y: y + (isMachine ? 18 : 15) },
      shortenPacketLabel(name, room)
    ),
    svg("text", { class: "packet-note", x: x + width - 12, y: y + 18 }, box.detail)
  );
}

/** @param {PacketBox} box */
function drawPacketDevice(box) {
  const { x, y, width, height } = box;
  const [cx, cy] = packetSocket(box);
  const isTall = height > 30;
  const { isDown, isLoose } = box;
  const room = width - 33;
  const kinds = new Map([["bridge", tr("bridge", "网桥")], ["vxlan", "VXLAN"], ["tun", "TUN"]]);
  const kind = kinds.get(box.kind) || "";
  const name = shortenPacketLabel(box.name, room / 7.2);
  const detailRoom = (isTall ? room : room - 7.2 * name.length - 8) / 7.2;
  const state = [box.detail, isLoose && tr("loose", "悬空"), isDown && "DOWN"].filter(Boolean).join(" ");
  const first = isDown ? "DOWN" : state.split(" ")[0];
  const fitting = [state, first, first.split("/")[0]].find((text) => text.length <= detailRoom);
  const detail = fitting || (isDown ? "↓" : "");
  const isSynthetic = box.kind === "stack" || box.kind === "process";
  const label = [kind, isSynthetic ? box.name : box.id, state].filter(Boolean).join(" ");
  const group = svg(
    "g",
    {
      class: `packet-device packet-kind-${box.kind || "veth"}${isDown ? " down" : ""}${isLoose ? " loose" : ""}`,
      "data-device": box.id,
      role: "img",
      "aria-label": label,
    },
    svg("title", null, label)
  );
  if (box.kind === "stack" || box.kind === "port") {
    // A link passes through these horizontally, so the label is above it.
    const r = box.kind === "stack" ? 14 : 10;
    return fillElement(group, null, [
      svg("rect", { x: cx - r, y: cy - r, width: 2 * r, height: 2 * r, rx: box.kind === "stack" ? r : 4 }),
      svg("circle", { cx, cy, r: 3.5 }),
      box.kind === "stack"
        ? svg("text", { class: "packet-name", x: x + 37, y: cy - 5 }, box.name)
        : svg("text", { class: "packet-detail", x: x + 37, y: cy - 7 }, box.id),
      box.kind === "port" && svg("text", { class: "packet-detail", x: x + 37, y: cy + 15 }, box.detail),
    ]);
  }
  return fillElement(group, null, [
    svg("rect", { x, y, width, height, rx: 6 }),
    svg("circle", { cx, cy, r: 3.5 }),
    svg(
      "text",
      { x: x + 31, y: cy + (isTall && detail ? -2.5 : 4.2) },
      svg("tspan", { class: "packet-name" }, name),
      svg("tspan", isTall ? { class: "packet-detail", x: x + 31, dy: 14 } : { class: "packet-detail", dx: 8 }, detail)
    ),
    !isTall && detailRoom - detail.length > 9 &&
      svg("text", { class: "packet-note", x: x + width - 9, y: cy + 4 }, kind),
  ]);
}

/**
 * An envelope for an IP packet, inside a second one in a tunnel; a labeled tag for ARP.
 * @param {PacketHop} hop
 * @param {PacketBox} box
 */
function drawPacketMarker(hop, box) {
  const [center, y] = packetSocket(box);
  // The wide markers would cover the first letter of the name.
  const x = center - (hop.role === "arp" || isEncapsulated(hop) ? 4 : 0);
  return svg(
    "g",
    { class: `packet-marker packet-${hop.role}`, transform: `translate(${x} ${y})`, "aria-hidden": true },
    isEncapsulated(hop) && svg("rect", { class: "packet-wrapper", x: -17, y: -15, width: 34, height: 30, rx: 8 }),
    hop.role === "arp"
      ? [svg("rect", { x: -17, y: -9, width: 34, height: 18, rx: 9 }), svg("text", { y: 4 }, "ARP")]
      : [svg("rect", { x: -12, y: -9.5, width: 24, height: 19, rx: 4 }), svg("path", { d: "M-8-5 0 2 8-5" })]
  );
}

/** @param {PacketBox} box */
function drawPacketDrop(box) {
  const x = box.kind === "stack" ? box.x + 2 : box.x + box.width - 4;
  return svg(
    "g",
    { class: "packet-drop", transform: `translate(${x} ${box.y + 2})`, "aria-hidden": true },
    svg("circle", { r: 12 }),
    svg("path", { d: "M-5-5 5 5M5-5-5 5" })
  );
}
