import { el, fillElement, pageLanguage, tr } from "../base.js";
import { TutorStorage, tutorPause } from "./base.js";

/** The server's reason for refusing a request. */
export class TutorRefusal extends Error {}

/** Sends requests to kubestep, and reports problems in a banner. */
export class TutorClient {
  /** @param {TutorSettings} settings */
  constructor(settings) {
    this.settings = settings;
    this.banner = el("div", { class: "tutor-banner", role: "alert" });
    /** @type {Child[]} What the banner shows while the server answers. */
    this.notice = [];
    this.isReconnecting = false;
    /** @type {(action: string) => number} How many milliseconds the server may take to answer. */
    this.patience = (action) => (action === "page" ? 600000 : 20000);
  }

  /**
   * Sends a request once. Any error but a `TutorRefusal` leaves open whether it took effect.
   * @param {string} action
   * @param {object} [fields]
   * @param {boolean} [keepalive] True to finish the request after the page has closed.
   * @returns {Promise<any>}
   */
  async send(action, fields, keepalive = false) {
    const body = JSON.stringify({ language: pageLanguage(), ...fields });
    const size = new TextEncoder().encode(body).length;
    if (size > 2 << 20) {
      throw new TutorRefusal(tr("This is larger than the limit of 2 MiB.", "内容超过 2 MiB 的上限。"));
    }
    // A connection can go silent without failing. A slow one gets time for 10 KB a second.
    const timeout = new AbortController();
    const timer = setTimeout(() => timeout.abort(), this.patience(action) + size / 10);
    try {
      return await this.read(await this.post(action, body, { keepalive, signal: timeout.signal }));
    } finally {
      clearTimeout(timer);
    }
  }

  /**
   * @param {string} action
   * @param {string} body
   * @param {RequestInit} options
   */
  post(action, body, options) {
    return fetch(`api/${action}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", "X-Requested-With": "kubestep" },
      body,
      ...options,
      redirect: "manual",
      // Under the page's policy, some browsers send "null" as the origin.
      referrerPolicy: "same-origin",
    });
  }

  /** @param {Response} response */
  async read(response) {
    const isJSON = (response.headers.get("Content-Type") || "").startsWith("application/json");
    const result = isJSON ? await response.json() : null;
    if (isJSON && response.ok) return result;
    if (result && result.error && response.status !== 503) throw new TutorRefusal(result.error);
    // A proxy can have a lower limit than kubestep.
    if (response.status === 413) throw new TutorRefusal(tr("This is too large for the server.", "内容过大，服务器拒绝接收。"));
    if (response.type === "opaqueredirect" || [403, 424].includes(response.status)) this.signInAgain();
    throw new Error((result && result.error) || "");
  }

  /**
   * Repeats a request until the server answers it.
   * @param {string} action
   * @param {object} [fields]
   */
  async request(action, fields) {
    for (let failures = 0; ; failures++) {
      try {
        const result = await this.send(action, fields);
        this.didReconnect();
        return result;
      } catch (error) {
        await this.recover(error, failures);
      }
    }
  }

  /**
   * Waits before a request is repeated, or throws its error if that is a refusal.
   * @param {unknown} error
   * @param {number} failures How often the request had failed before.
   */
  async recover(error, failures) {
    if (error instanceof TutorRefusal) {
      this.didReconnect();
      throw error;
    }
    // Only the server's own errors are written for a learner.
    if (failures > 0) this.showReconnecting(error instanceof Error && error.name === "Error" ? error.message : "");
    await tutorPause(Math.min(200 * 2 ** failures, 4000));
  }

  didReconnect() {
    if (!this.isReconnecting) return;
    this.isReconnecting = false;
    this.draw(this.notice);
  }

  /** @param {string} reason */
  showReconnecting(reason) {
    const text = this.settings.isHosted
      ? tr("Reconnecting. Your work is saved.", "正在重新连接。你的进度已保存。")
      : tr(
          "Reconnecting. Your work is saved. If kubestep has stopped, run kubestep web again and open its new URL.",
          "正在重新连接。你的进度已保存。如果 kubestep 已退出，请重新运行 kubestep web 并打开新地址。"
        );
    if (this.banner.textContent !== (reason || text)) this.draw([el("span", null, reason || text)]);
    this.isReconnecting = true;
  }

  /** Only a page load can follow the hub's redirects to sign in or to restart a culled server. */
  signInAgain() {
    const storage = new TutorStorage("sessionStorage", "");
    if (!this.settings.isHosted || Date.now() - storage.get("reloaded") < 15000) return;
    storage.set("reloaded", Date.now());
    location.reload();
  }

  /**
   * @param {string} text
   * @param {...Child} buttons
   */
  show(text, ...buttons) {
    this.notice = [el("span", null, text), buttons];
    this.isReconnecting = false;
    this.draw(this.notice);
  }

  clear() {
    this.notice = [];
    if (!this.isReconnecting) this.draw([]);
  }

  /** @param {Child[]} children */
  draw(children) {
    this.banner.replaceChildren();
    fillElement(this.banner, null, children);
  }
}

/** @param {unknown} error */
export function errorText(error) {
  return error instanceof Error ? error.message : String(error);
}
