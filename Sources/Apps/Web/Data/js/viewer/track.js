import { isEncapsulated } from "../packet/diagram.js";

/** @param {ViewerStop} stop True for the state after an input. */
export function isEnd({ index, hop }) {
  return index === undefined && hop === undefined;
}

/**
 * @param {number} n
 * @param {PacketHop[]} hops
 * @returns {ViewerStop[]}
 */
export function hopStops(n, hops) {
  return hops.map((it, hop) => ({ n, hop, role: it.role !== "arp" && isEncapsulated(it) ? "tunnel" : it.role }));
}

/**
 * The hops of a frame's trace, as far as a lesson has shown them.
 * @param {Frame} frame
 * @returns {ViewerTrack | null}
 */
function traceTrack({ n, packet, track }) {
  if (!track || !packet || !packet.trace || packet.trace.hops.length === 0) return null;
  const stops = hopStops(n, packet.trace.hops.slice(0, track.lastHop === undefined ? undefined : track.lastHop + 1));
  const prompt = Math.min(packet.position, stops.length - 1);
  const now = track.lastHop === undefined ? prompt : stops.length - 1;
  return { stops, prompt, now, canMove: track.canMove && track.isTracing };
}

/**
 * The timeline of a page with a prompt: its trace, or else the recent changes.
 * @param {Frame} frame The latest one.
 * @returns {ViewerTrack}
 */
export function sessionTrack(frame) {
  const { stops: served, prompt, canMove, canAdvance } = /** @type {SessionTrack} */ (frame.track);
  /** @type {ViewerStop[]} */
  const stops = served.map((stop, number) => ({ ...stop, number }));
  if (prompt < 0) stops.unshift({ n: frame.n });
  else stops[prompt].standIn = frame.n;
  return traceTrack(frame) || { stops, prompt: Math.max(0, prompt), now: stops.length - 1, canMove, canAdvance };
}

/**
 * The live view's timeline: every input with its changes, and the hops of an open trace.
 * @param {FrameSummary[]} summaries
 * @param {Frame | null} latest Null if it is not loaded.
 * @returns {ViewerTrack}
 */
export function historyTrack(summaries, latest) {
  const stops = summaries.flatMap(({ n, ticks = 0 }) => [...changeStops(n, ticks), { n }]);
  const trace = latest && traceTrack(latest);
  const now = stops.length - 1 + (trace ? trace.prompt : 0);
  return { stops: trace ? [...stops.slice(0, -1), ...trace.stops] : stops, prompt: now, now };
}

/**
 * @param {number} n
 * @param {number} count
 * @returns {ViewerStop[]}
 */
export function changeStops(n, count) {
  return Array.from({ length: count }, (_, index) => ({ n, index }));
}
