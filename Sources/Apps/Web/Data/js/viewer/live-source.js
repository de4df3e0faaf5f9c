import { ServedSource } from "./served-source.js";

/** @param {...(string | number)} parts */
async function fetchJSON(...parts) {
  const path = parts.map(encodeURIComponent).join("/");
  const response = await fetch(path);
  if (!response.ok) throw new Error(`${path}: HTTP ${response.status}`);
  return response.json();
}

/**
 * The frames of a running kubestep. Server-sent events announce them, and each is fetched on demand.
 * @implements {Source}
 */
export class LiveSource extends ServedSource {
  /** @param {() => void} onChange Runs whenever the summaries or the status change. */
  constructor(onChange) {
    super(fetchJSON);
    this.onChange = onChange;
    /** @type {SourceStatus} */
    this.state = "live";
    /** @type {EventSource | null} */
    this.stream = null;
    // Browsers allow six connections to a server, so a hidden tab gives up its stream.
    document.addEventListener("visibilitychange", () => (document.hidden ? this.disconnect() : this.connect()));
    this.connect();
  }

  status() {
    return this.state;
  }

  connect() {
    if (this.stream || this.state === "ended") return;
    const stream = new EventSource("events");
    this.stream = stream;
    let hasMessage = false;
    stream.onmessage = (message) => {
      hasMessage = true;
      this.merge(JSON.parse(message.data));
      if (document.hidden) this.disconnect();
    };
    stream.addEventListener("end", () => {
      this.disconnect();
      this.announce("ended");
    });
    // A stream that breaks is reopened once. A restarted server has another token, so a second
    // failure is final.
    stream.onerror = () => {
      this.disconnect();
      this.announce(hasMessage ? "disconnected" : "ended");
      if (hasMessage) setTimeout(() => this.connect(), 500);
    };
  }

  disconnect() {
    if (this.stream) this.stream.close();
    this.stream = null;
  }

  /** @param {{first: number, summaries: FrameSummary[]}} update */
  merge({ first, summaries }) {
    /** @type {FrameSummary[]} */
    const kept = this.known.filter(({ n }) => n >= first && n < summaries[0].n);
    this.known = kept.concat(summaries);
    this.announce("live");
  }

  /** @param {SourceStatus} state */
  announce(state) {
    this.state = state;
    this.onChange();
  }
}
