import { tr } from "../base.js";
import { TeacherView, teacherAddress } from "./teacher.js";

/** @typedef {import("./client.js").TeacherClient} TeacherClient */

/**
 * @param {string} assignment
 * @param {string} learner
 * @param {number} [attempt] By default, the latest.
 */
export function replayAddress(assignment, learner, attempt) {
  return teacherAddress({ assignment, replay: learner, ...(attempt ? { attempt: String(attempt) } : {}) });
}

/** Waits for a replay to be built. A plain link opens this view, so no popup blocker interferes. */
export class ReplayView extends TeacherView {
  /**
   * @param {TeacherClient} client
   * @param {TeacherActions["replay"][0]} request
   */
  constructor(client, request) {
    super(client);
    this.request = request;
  }

  isLive() {
    return false;
  }

  async load() {
    location.replace((await this.client.ask("replay", this.request)).url + location.hash);
    return {};
  }

  title() {
    return tr(`Replay: ${this.request.learner}`, `回放：${this.request.learner}`);
  }

  parent() {
    return [teacherAddress({ assignment: this.request.id }), this.request.id];
  }

  waitingText() {
    return tr("Building the replay…", "正在生成回放…");
  }
}
