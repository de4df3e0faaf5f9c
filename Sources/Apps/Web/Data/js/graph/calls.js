import { el, svg, tr } from "../base.js";
import { findCurve } from "./curves.js";
import { drawLine } from "./lines.js";
import { byID } from "./model.js";

/** Draws the API request of a change or of a read as an arrow with a caption, if the picture has the control plane. */
export class CallLayer {
  constructor() {
    this.element = svg("svg", { class: "graph-lines", "aria-hidden": true });
    this.caption = el("div", { class: "graph-call" });
  }

  /**
   * @param {Frame} frame
   * @param {Map<string, GraphBox>} boxes
   * @param {GraphSize} layout
   */
  show(frame, boxes, layout) {
    const things = byID(frame.cluster.cards);
    const thing = (/** @type {string} */ id) => things.get(id) || { name: id, parent: "" };
    const anchor = (/** @type {string} */ id) => (boxes.has(id) ? id : thing(id).parent || "");
    // Calls to Docker's API say less than the command that made them.
    const isDrawn = (/** @type {string} */ id) => boxes.has(anchor(id)) && thing(id).name !== "dockerd";
    const request = (frame.requests || []).filter(({ from, to }) => isDrawn(from) && isDrawn(to)).pop();
    this.element.replaceChildren();
    this.caption.replaceChildren();
    // After a command's changes, the last request is only some status update.
    if (!request || (frame.outcome && !frame.change) || !boxes.has("ControlPlane")) return;
    const [from, to] = [anchor(request.from), anchor(request.to)];
    // A component that is at work sends nothing, so it has a ring but no arrow.
    const ends = [from, to].flatMap((id) => boxes.get(id) || []);
    this.element.append(...ends.map(({ x, y, w, h }) => svg("rect", { class: "graph-endpoint", x, y, width: w, height: h, rx: 7 })));
    if (from !== to) this.element.append(drawLine(findCurve(ends[0], ends[1], [...boxes.values()], [], layout).curve, "calls"));
    const [source, target] = [thing(request.from).name, thing(request.to).name];
    this.caption.title = request.text || request.label;
    this.caption.append(
      el("span", { class: "visually-hidden" }, tr(`Request from ${source} to ${target}: `, `${source} 发往 ${target} 的请求：`)),
      request.label.replace(/([0-9a-f]{12})[0-9a-f]{52}/, "$1")
    );
  }
}
