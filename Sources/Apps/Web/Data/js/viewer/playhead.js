import { RecentValues } from "./recent.js";
import { ChangeSequence, frameWith, isLargeWorld } from "./sequence.js";
import { isEnd } from "./track.js";

/** @typedef {import("./stage.js").ViewerStage} ViewerStage */

/** The milliseconds for which each beat of a command stays at least. */
export const BEAT_TIME = 1400;
/** A beginner reads about four words in a second. */
const READING = { word: 250, longest: 4000 };

/** @param {VisibleChange | undefined} change A Chinese word has about two characters. */
function readingTime(change) {
  const words = ((change ? change.text : "").match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu) || []).length;
  return Math.max(BEAT_TIME, Math.min(READING.longest, words * READING.word));
}

/** @param {number} milliseconds */
function delay(milliseconds) {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/** The position on a timeline. It moves only the picture, never the session. */
export class Playhead {
  /**
   * @param {Source} source
   * @param {ViewerStage} stage
   * @param {() => void} onChange Runs when the position or the playback changes, and after each picture.
   * @param {ViewerOptions["pace"]} pace
   */
  constructor(source, stage, onChange, pace) {
    this.source = source;
    this.stage = stage;
    this.onChange = onChange;
    this.pace = pace || (({ hop }) => (hop === undefined ? readingTime(stage.frame ? stage.frame.change : undefined) : BEAT_TIME / 2));
    /** @type {ViewerTrack} */
    this.track = { stops: [], prompt: 0, now: 0 };
    /** The stop that was asked for last. */
    this.at = 0;
    /** @type {"still" | "playing" | "autoplaying"} */
    this.motion = "still";
    /** Counts moves. One that has been overtaken neither loads nor draws any more. */
    this.moves = 0;
    /** @type {Promise<unknown>} */
    this.loading = Promise.resolve();
    this.isLoading = false;
    this.hasFailed = false;
    /** @type {RecentValues<ChangeSequence>} */
    this.sequences = new RecentValues(16);
  }

  /**
   * Ends the current move, and returns a test of whether the new one still holds.
   * @param {Playhead["motion"]} motion
   */
  begin(motion) {
    const move = ++this.moves;
    this.motion = motion;
    return () => move === this.moves;
  }

  /**
   * Pauses at a stop.
   * @param {number} at
   * @param {boolean} [followsSubject] True to switch to a scene that has the change's subject.
   */
  seek(at, followsSubject = false) {
    return this.show(Math.max(0, Math.min(at, this.track.stops.length - 1)), this.begin("still"), followsSubject);
  }

  /**
   * Plays from a stop on. Of a command's changes, it shows only the beats.
   * @param {number} from
   * @param {(at: number) => number} next Returns the same stop at the end.
   */
  async play(from, next) {
    const holds = this.begin("playing");
    await this.show(from, holds);
    while (holds() && next(this.at) !== this.at) {
      await delay(this.pace(this.track.stops[this.at]));
      let at = next(this.at);
      while (holds() && next(at) !== at && !(await this.isBeat(this.track.stops[at]))) at = next(at);
      if (holds()) await this.show(at, holds);
    }
    if (!holds()) return;
    this.motion = "still";
    this.onChange();
  }

  /** @param {ViewerStop} stop */
  async isBeat({ n, index }) {
    const frame = index === undefined ? null : await this.frame(n);
    return !frame || (frame.beats || []).includes(Number(index));
  }

  /**
   * Plays the beats that led to the prompt's frame.
   * @param {Frame} frame
   */
  async autoplay(frame) {
    const holds = this.begin("autoplaying");
    const { beats = [] } = frame;
    this.stage.chooseScene(frame, true);
    const sequence = this.sequence(frame);
    // A single beat would only hold up the outcome.
    for (const index of beats.length > 1 ? beats : []) {
      await sequence.load([-1, index], holds);
      if (!holds() || !sequence.loaded.has(index)) break;
      this.at = Math.max(0, this.track.stops.findIndex((stop) => stop.n === frame.n && stop.index === index));
      this.draw(sequence.at(index), sequence.before(index), false);
      await Promise.all([delay(readingTime(sequence.at(index).change)), sequence.load(beats, holds)]);
    }
    if (holds()) await this.seek(this.track.prompt, true);
  }

  /** Loads the changes around the position, for a slider that is about to move. */
  async prepare() {
    const stop = this.track.stops.slice(0, this.at + 2).filter((it) => !isEnd(it)).pop();
    if (!stop || stop.index === undefined || this.motion !== "still") return;
    const { track } = this;
    const frame = await this.frame(stop.n);
    if (!frame || (await this.isLarge(frame))) return;
    const sequence = this.sequence(frame);
    await sequence.load(sequence.indices, () => track === this.track);
  }

  /**
   * @param {number} at
   * @param {() => boolean} holds
   */
  async show(at, holds, followsSubject = false) {
    const stop = this.track.stops[at];
    if (!stop) return;
    this.at = at;
    this.isLoading = true;
    this.onChange();
    const { n, index, hop } = stop.standIn === undefined ? stop : /** @type {ViewerStop} */ ({ n: stop.standIn });
    // A drag passes many stops, and asks the server only for the one that it has reached.
    await this.loading;
    if (!holds()) return;
    const loading = Promise.all([this.frame(n), this.frame(n - 1)]);
    this.loading = loading;
    const [frame, previous] = await loading;
    if (!holds()) return;
    const earlier = frame && (frame.opening || frame.isNewWorld) ? null : previous;
    if (frame && frame.packet && hop !== undefined && hop !== frame.packet.position) {
      this.draw(frameWith(frame, { packet: { ...frame.packet, position: hop }, scene: "packet" }), earlier, false);
    } else if (frame && index !== undefined) {
      const sequence = this.sequence(frame);
      await sequence.load([index - 1, index].filter((it) => it >= -1), holds);
      if (holds()) this.draw(sequence.at(index), index < 0 ? null : sequence.before(index) || earlier, followsSubject);
    } else this.draw(frame, earlier, followsSubject);
  }

  /**
   * @param {Frame | null} frame
   * @param {Frame | null | undefined} previous
   * @param {boolean} followsSubject
   */
  draw(frame, previous, followsSubject) {
    this.isLoading = false;
    this.hasFailed = frame === null;
    if (frame) this.stage.show(frame, previous || null, followsSubject);
    // Details take a request each, so they wait for the end of a quick playback.
    if (frame && this.motion !== "autoplaying") this.stage.inspect();
    this.onChange();
  }

  /**
   * @param {number} n
   * @returns {Promise<Frame | null>} Null if the source cannot provide it.
   */
  async frame(n) {
    return this.source.summaries().some((summary) => summary.n === n) ? this.source.frame(n).catch(() => null) : null;
  }

  /** @param {Frame} frame True if the world is large before or after its input. */
  async isLarge(frame) {
    return isLargeWorld(frame) || isLargeWorld((await this.frame(frame.n - 1)) || frame);
  }

  /** @param {Frame} frame */
  sequence(frame) {
    const withPacket = frame.scene === "packet" || this.stage.tabs.current === "packet";
    return this.sequences.get(`${frame.n} ${withPacket}`, () => new ChangeSequence(this.source, frame, withPacket));
  }
}
