import { pageLanguage } from "../base.js";
import { ServedSource } from "../viewer/served-source.js";

/** @typedef {import("./client.js").TutorClient} TutorClient */

/**
 * The frames of a session's picture.
 * @implements {Source}
 */
export class TutorSource extends ServedSource {
  /**
   * @param {TutorClient} client
   * @param {string} session
   * @param {() => void} reopen Fetches the session's state, with new frames if the server has dropped the old ones.
   */
  constructor(client, session, reopen) {
    super(async (...path) => {
      try {
        return await client.request("view", { session, path: path.map(String), service: this.service });
      } catch (error) {
        reopen();
        throw error;
      }
    });
    /** @type {string | undefined} The card ID of the Service to which the pictures send a stream of requests. */
    this.service = undefined;
  }

  /** @param {TutorState} state */
  merge({ firstFrame, frames }) {
    const latest = this.latest();
    this.known = [...this.known.filter(({ n }) => n >= firstFrame), ...frames.filter(({ n }) => n > latest)];
  }

  /** @param {number} n */
  async frame(n) {
    // An older frame must not switch the page back to its language.
    return Object.defineProperty(await super.frame(n), "language", { get: pageLanguage });
  }
}
