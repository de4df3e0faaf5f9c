import { tr } from "../base.js";
import { TutorClient, TutorRefusal } from "../tutor/client.js";

/** The tutor's client, with the teacher's actions. */
export class TeacherClient extends TutorClient {
  /** @param {TutorSettings} settings */
  constructor(settings) {
    super(settings);
    /** @param {string} action */
    this.patience = (action) => (["worksheet", "export"].includes(action) ? 300000 : 120000);
  }

  /**
   * Repeats a request that changes nothing until the server answers it.
   * @template {keyof TeacherActions} A
   * @param {A} action
   * @param {TeacherActions[A][0]} fields
   * @returns {Promise<TeacherActions[A][1]>}
   */
  ask(action, fields) {
    return this.request(action, fields);
  }

  /**
   * Sends a change once, because a repeated extension would count twice.
   * @template {TeacherChangeAction} A
   * @param {A} action
   * @param {TeacherActions[A][0]} fields
   * @returns {Promise<TeacherSaved["problem"]>}
   */
  async change(action, fields) {
    try {
      return (await this.send(action, fields)).problem;
    } catch (error) {
      const unknown = tr(
        "The server did not answer, so the change may not have been saved. Check the change log before you try again.",
        "服务器没有响应，无法确定更改是否已保存。请先查看更改记录，再决定是否重试。"
      );
      return { field: null, message: error instanceof TutorRefusal ? error.message : unknown };
    }
  }

  /**
   * Asks what a change would do.
   * @template {TeacherChangeAction} A
   * @param {A} action
   * @param {TeacherActions[A][0]} fields
   * @returns {Promise<TeacherSaved>}
   */
  async preview(action, fields) {
    try {
      return await this.send(action, Object.assign({ preview: true }, fields));
    } catch (error) {
      return { problem: { field: null, message: error instanceof TutorRefusal ? error.message : noResponseText() } };
    }
  }

  /** @param {string} reason */
  showReconnecting(reason) {
    const advice = tr(
      " If kubestep has stopped, start it again and open its new URL.",
      "如果 kubestep 已退出，请重新启动并打开新地址。"
    );
    const text = tr("Reconnecting. This page may be out of date.", "正在重新连接，页面内容可能已过时。");
    super.showReconnecting(reason || text + (this.settings.isHosted ? "" : advice));
  }
}

export function noResponseText() {
  return tr("The server did not respond. Try again.", "服务器没有响应，请重试。");
}
