"use strict";

/** The server's reason for refusing a request. */
class TutorRefusal extends Error {}

/** Sends requests to kubestep, and reports problems in a banner. */
class TutorClient {
  /** @param {TutorSettings} settings */
  constructor(settings) {
    this.settings = settings;
    this.banner = el("div", { class: "tutor-banner", role: "alert" });
    this.isReconnecting = false;
  }

  /**
   * Sends a request once. Any error but a `TutorRefusal` leaves open whether it took effect.
   * @param {string} action
   * @param {object} [fields]
   * @param {boolean} [keepalive] True to finish the request after the page has closed.
   * @returns {Promise<any>}
   */
  async send(action, fields, keepalive = false) {
    const body = new Blob([JSON.stringify({ language: pageLanguage(), ...fields })]);
    if (body.size > 2 << 20) {
      throw new TutorRefusal(tr("This is larger than the limit of 2 MiB.", "内容超过 2 MiB 的上限。"));
    }
    const response = await fetch(`api/${action}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", "X-Requested-With": "kubestep" },
      body,
      keepalive,
      redirect: "manual",
      // Under the page's policy, some browsers send "null" as the origin.
      referrerPolicy: "same-origin",
    });
    const isJSON = (response.headers.get("Content-Type") || "").startsWith("application/json");
    const result = isJSON ? await response.json() : null;
    if (isJSON && response.ok) return result;
    if (result && result.error && response.status !== 503) throw new TutorRefusal(result.error);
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
        if (this.isReconnecting) this.clear();
        return result;
      } catch (error) {
        if (error instanceof TutorRefusal) throw error;
        if (failures > 0) this.showReconnecting(error instanceof TypeError ? "" : errorText(error));
        await new Promise((resolve) => setTimeout(resolve, Math.min(200 * 2 ** failures, 4000)));
      }
    }
  }

  /** @param {string} reason */
  showReconnecting(reason) {
    const text = this.settings.isHosted
      ? tr("Reconnecting. Your work is saved.", "正在重新连接。你的进度已保存。")
      : tr(
          "Reconnecting. Your work is saved. If kubestep has stopped, run kubestep web again and open its new URL.",
          "正在重新连接。你的进度已保存。如果 kubestep 已退出，请重新运行 kubestep web 并打开新地址。"
        );
    if (this.banner.textContent !== (reason || text)) this.show(reason || text);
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
    this.clear();
    fillElement(this.banner, null, [el("span", null, text), buttons]);
  }

  clear() {
    this.isReconnecting = false;
    this.banner.replaceChildren();
  }
}

/** @param {unknown} error */
function errorText(error) {
  return error instanceof Error ? error.message : String(error);
}
