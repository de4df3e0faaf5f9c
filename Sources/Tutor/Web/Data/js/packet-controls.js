"use strict";

/** The buttons and the slider that move the picture along a trace. They do not affect the session. */
class PacketControls {
  /**
   * @param {PacketTrace} trace
   * @param {(index: number) => void} onMove
   */
  constructor(trace, onMove) {
    this.trace = trace;
    this.onMove = onMove;
    this.index = 0;
    this.terminalIndex = 0;
    this.timer = 0;
    const button = (/** @type {string} */ name, /** @type {string} */ d, /** @type {() => void} */ onclick) =>
      el(
        "button",
        { type: "button", class: `packet-${name}`, onclick },
        svg("svg", { class: "icon", viewBox: "0 0 16 16", "aria-hidden": true }, svg("path", { d }))
      );
    this.previous = button("previous", "M10 3 5 8l5 5", () => this.go(this.neighbor(-1)));
    this.play = button("play", "", () => this.togglePlay());
    this.next = button("next", "m6 3 5 5-5 5", () => this.go(this.neighbor(1)));
    this.rejoin = button("rejoin", "m2.5 4 4 4-4 4M8.5 12h5", () => this.go(this.terminalIndex));
    /** @type {HTMLInputElement} */
    this.slider = el("input", {
      type: "range",
      min: 1,
      max: trace.hops.length,
      oninput: () => this.go(Number(this.slider.value) - 1),
    });
    this.ticks = trace.hops.map((hop) =>
      el("i", { class: `packet-${hop.role}${isEncapsulated(hop) ? " tunneled" : ""}` })
    );
    this.counter = el("span", { class: "packet-counter" });
    this.skipsARP = el("input", { type: "checkbox", onchange: () => this.draw() });
    this.skipLabel = el("span");
    const hasARP = trace.hops.some((hop) => hop.role === "arp");
    this.element = el(
      "div",
      { class: "packet-controls", role: "group" },
      this.previous,
      this.play,
      this.next,
      el("div", { class: "packet-track" }, this.ticks, this.slider),
      this.counter,
      hasARP && el("label", null, this.skipsARP, this.skipLabel),
      this.rejoin
    );
  }

  /**
   * The next hop in a direction, or the current one at either end.
   * @param {number} direction
   */
  neighbor(direction) {
    const { hops } = this.trace;
    for (let index = this.index + direction; hops[index]; index += direction) {
      if (!this.skipsARP.checked || hops[index].role !== "arp") return index;
    }
    return this.index;
  }

  /** @param {number} position The terminal's hop. */
  follow(position) {
    this.terminalIndex = Math.min(position, this.trace.hops.length - 1);
    this.go(this.terminalIndex);
  }

  /** @param {number} index */
  go(index) {
    this.stop();
    this.move(index);
  }

  /** @param {number} index */
  move(index) {
    this.index = index;
    if (this.neighbor(1) === index) this.stop();
    this.draw();
    this.onMove(index);
  }

  stop() {
    clearInterval(this.timer);
    this.timer = 0;
  }

  togglePlay() {
    if (this.timer) return this.go(this.index);
    this.timer = setInterval(() => {
      // A hidden scene has no layout boxes.
      if (this.element.getClientRects().length === 0) this.go(this.index);
      else this.move(this.neighbor(1));
    }, 1200);
    const next = this.neighbor(1);
    return this.move(next === this.index ? 0 : next);
  }

  draw() {
    const label = (/** @type {HTMLElement} */ element, /** @type {string} */ text, isOff = false) => {
      element.title = text;
      element.setAttribute("aria-label", text);
      element.setAttribute("aria-disabled", String(isOff));
    };
    const [number, count] = [this.index + 1, this.trace.count];
    this.element.setAttribute("aria-label", tr("Hop controls", "逐步查看"));
    label(this.previous, tr("Previous hop", "上一步"), this.neighbor(-1) === this.index);
    label(this.next, tr("Next hop", "下一步"), this.neighbor(1) === this.index);
    label(this.play, this.timer ? tr("Pause the packet", "暂停") : tr("Play the hops", "逐步播放"));
    const isAtTerminal = this.index === this.terminalIndex;
    label(this.rejoin, tr("Go to the terminal's hop", "回到终端所在的一步"), isAtTerminal);
    label(this.slider, tr("Hop", "步"));
    const icon = this.play.querySelector("path");
    if (icon) icon.setAttribute("d", this.timer ? "M5 3v10M11 3v10" : "M4.5 2.8v10.4L13 8z");
    this.slider.value = String(number);
    this.counter.textContent = tr(`Hop ${number} of ${count}`, `第 ${number} / ${count} 跳`);
    this.slider.setAttribute("aria-valuetext", this.counter.textContent);
    this.skipLabel.textContent = tr("Skip ARP", "跳过 ARP");
    this.ticks.forEach((tick, index) => {
      tick.classList.toggle("ahead", index > this.index);
      tick.classList.toggle("current", index === this.index);
    });
  }
}
