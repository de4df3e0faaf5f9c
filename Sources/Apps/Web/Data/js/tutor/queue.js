import { tr } from "../base.js";
import { tutorButton, tutorPause } from "./base.js";
import { errorText } from "./client.js";
import { isLaterEditor } from "./editor-text.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */
/** @typedef {import("./base.js").TutorStorage} TutorStorage */

/** The milliseconds between the requests that follow a running command. */
export const RUNNING_PAUSE = 100;

export function randomID() {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (n) => n.toString(16)).join("");
}

/**
 * Sends inputs in order, and keeps each until the server has acknowledged it. The server recognizes
 * a retry by its ID, so neither a reload nor a lost response repeats an input.
 */
export class TutorQueue {
  /**
   * @param {SessionPage} page
   * @param {TutorStorage} storage
   */
  constructor(page, storage) {
    this.page = page;
    this.storage = storage;
    /** @type {TutorInput[]} */
    this.inputs = storage.get("queue") || [];
    this.isSending = false;
    /** True while a refused input waits for the learner's decision. */
    this.isBlocked = false;
    /** True if an input has finished since other tabs were told. */
    this.hasProgressed = false;
  }

  /**
   * @param {string} text
   * @param {TutorInput["kind"]} kind
   * @param {DraftAction} [action]
   */
  add(text, kind, action) {
    const { state } = this.page;
    const position = this.inputs.length === 0 && state ? state.position : undefined;
    this.store([...this.inputs, { id: randomID(), kind, text, position, action }]);
    this.send();
  }

  /** @param {TutorInput} answer Ends an editor or a question, which another tab may have opened. */
  putFirst(answer) {
    this.store([answer, ...this.inputs.filter(({ id }) => id !== answer.id)]);
    this.isBlocked = false;
    this.page.client.clear();
    this.send();
  }

  /** @param {TutorInput[]} inputs */
  store(inputs) {
    this.inputs = inputs;
    this.storage.set("queue", inputs);
  }

  /** Puts the unsent inputs back at the prompt, apart from the editor's own. */
  giveBack() {
    const { prompt } = this.page;
    const typed = this.inputs.filter(({ action }) => !action).map(({ text }) => text);
    prompt.setValue([...typed, prompt.field.value].filter(Boolean).join("\n"));
    this.store([]);
    this.isBlocked = false;
  }

  async send() {
    if (this.isSending || this.isBlocked || !this.page.state) return;
    this.isSending = true;
    try {
      while (this.inputs.length > 0 && (await this.sendFirst()));
    } catch (error) {
      this.block(errorText(error));
    }
    this.isSending = false;
    this.page.didSettle();
  }

  /** Returns false if the queue has to wait. */
  async sendFirst() {
    const { page } = this;
    const { editor } = page;
    if (!this.inputs[0].editor && !this.endEditor()) return false;
    const input = this.inputs[0];
    input.position = input.position || /** @type {TutorState} */ (page.state).position;
    this.store(this.inputs);
    const state = await this.deliver(input);
    const rest = this.inputs.filter(({ id }) => id !== input.id);
    if (state.outcome === "editing" && state.editor && input.action && !isLaterEditor(state.editor.id, input.editor)) {
      this.store([editor.drafts.answer(state.editor, input.action), ...rest]);
    } else if (state.outcome !== "running" && !state.question) {
      const next = editor.drafts.didSend(input, state);
      if (next) rest.unshift({ id: randomID(), kind: "text", text: next });
      if (next) page.views.choose("text");
      // The draft holds an input that waits for its editor.
      if (state.outcome === "editing") this.store(rest);
    }
    if (state.outcome === "stale") {
      this.giveBack();
      page.client.show(
        tr(
          "Not run, because the session has moved on since this page showed it. Check it and try again.",
          "没有执行，因为会话在别处已有变化。请查看后重试。"
        )
      );
    } else if (state.outcome === "done") {
      if (state.draft === `${input.text}\n`) page.prompt.forget(input.text);
      if (state.draft && rest.length > 0) rest[0].text = state.draft + rest[0].text;
      else if (state.draft) page.prompt.setValue(state.draft + page.prompt.field.value);
      this.store(rest);
      this.hasProgressed = true;
    }
    // A retry has replaced this session, so its pictures can no longer be fetched.
    if (state.go !== page.key) page.show(state);
    if (state.outcome === "running") await tutorPause(RUNNING_PAUSE);
    // A reply may have replaced the input while its request was under way.
    if (state.go === undefined) return !state.question || this.inputs[0] !== input;
    this.giveBack();
    location.assign(page.study.address(state.go));
    return false;
  }

  /** Ends a waiting editor before the next input. Returns false if only the learner can end it. */
  endEditor() {
    const answer = this.page.editor.drafts.makeWay();
    if (answer === "refused") {
      this.giveBack();
      this.page.client.show(
        tr("Not run, because other commands wait for the editor. Save or cancel first.", "没有执行，因为还有命令在等待编辑器。请先保存或取消。")
      );
    } else if (answer) this.store([answer, ...this.inputs.map((input) => ({ ...input, position: undefined }))]);
    return answer !== "refused";
  }

  /**
   * @param {TutorInput} input
   * @returns {Promise<TutorState>}
   */
  async deliver(input) {
    const { page } = this;
    for (let restarts = 0, failures = 0; restarts < 3; failures++) {
      try {
        const state = await page.client.send("input", { ...page.requestFields(), ...input, action: undefined });
        page.client.didReconnect();
        return state;
      } catch (error) {
        await page.client.recover(error, failures);
        const epoch = page.state && page.state.epoch;
        /** @type {TutorState} */
        const state = await page.client.request("state", page.requestFields());
        if (state.go) continue;
        if (state.epoch !== epoch) restarts++;
        page.show(state);
      }
    }
    throw new Error(tr("The server stopped three times while it ran this command.", "服务器在运行这条命令时已停止三次。"));
  }

  /** @param {string} reason */
  block(reason) {
    this.isBlocked = true;
    const { client } = this.page;
    const retry = () => {
      client.clear();
      this.isBlocked = false;
      this.send();
      this.page.markBusy();
      this.page.focusInput();
    };
    const cancel = () => {
      client.clear();
      this.giveBack();
      this.page.refresh("state");
      this.page.focusInput();
    };
    client.show(reason, tutorButton(tr("Try again", "重试"), retry), tutorButton(tr("Cancel", "取消"), cancel));
  }
}
