import { LiveHeader } from "../viewer/header.js";
import { LiveSource } from "../viewer/live-source.js";
import { historyTrack } from "../viewer/track.js";
import { Viewer } from "../viewer/viewer.js";

/** The page that follows a terminal's session. */
class LivePage {
  /** @param {HTMLElement} container */
  constructor(container) {
    this.container = container;
    this.source = new LiveSource(() => this.follow());
    this.header = new LiveHeader();
    this.viewer = new Viewer(container, this.source, { onChange: () => this.label() });
    this.viewer.element.prepend(this.header.element);
    this.viewer.stage.toolbar.prepend(this.header.command);
    /** The newest frame that has been asked for. */
    this.latest = -1;
    this.label();
  }

  /** A look along a trace or a playback of news does not leave the present. */
  isFollowing() {
    const { at, track, motion } = this.viewer.playhead;
    return at === track.now || motion === "autoplaying" || track.stops[at].hop !== undefined;
  }

  async follow() {
    const { source, viewer } = this;
    const { playhead } = viewer;
    const n = source.latest();
    this.label();
    if (source.summaries().length === 0 || (n === this.latest && !playhead.hasFailed)) return;
    this.latest = n;
    const frame = await playhead.frame(n);
    if (n !== this.latest) return;
    const track = historyTrack(source.summaries(), frame);
    this.container.dataset.latest = String(n);
    if (this.isFollowing()) return viewer.follow(track, viewer.stage.frame && frame);
    const shown = playhead.track.stops[playhead.at];
    playhead.track = track;
    return playhead.seek(track.stops.findIndex((stop) => stop.n === shown.n && stop.index === shown.index));
  }

  label() {
    const { frame } = this.viewer.stage;
    const status = this.source.status();
    const state = this.viewer.playhead.hasFailed ? "failed" : this.isFollowing() ? "live" : "past";
    this.header.update(frame, status === "live" ? state : status);
    document.title = frame && frame.step ? `${frame.step.title} · kubestep` : "kubestep";
  }
}

new LivePage(/** @type {HTMLElement} */ (document.getElementById("live")));
