"use strict";

/** The milliseconds between the requests that follow a running command. */
const RUNNING_PAUSE = 100;

/**
 * Sends inputs in order, and keeps each until the server has acknowledged it. The server recognizes
 * a retry by its ID, so neither a reload nor a lost response repeats an input.
 */
class TutorQueue {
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
   */
  add(text, kind) {
    const id = Array.from(crypto.getRandomValues(new Uint32Array(3)), (n) => n.toString(16)).join("");
    const { state } = this.page;
    const position = this.inputs.length === 0 && state ? state.position : undefined;
    this.store([...this.inputs, { id, kind, text, position }]);
    this.send();
  }

  /**
   * Answers an editor, which another tab may have opened.
   * @param {TutorEdit} edit
   * @param {string} edited
   */
  answer(edit, edited) {
    const others = this.inputs.filter(({ id }) => id !== edit.input.id);
    this.store([{ ...edit.input, editor: edit.id, edited }, ...others]);
    this.isBlocked = false;
    this.send();
  }

  /** @param {TutorInput[]} inputs */
  store(inputs) {
    this.inputs = inputs;
    this.storage.set("queue", inputs);
  }

  /** Puts the unsent inputs back at the prompt. */
  giveBack() {
    const { prompt } = this.page;
    prompt.setValue([...this.inputs.map(({ text }) => text), prompt.field.value].filter(Boolean).join("\n"));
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
    const input = this.inputs[0];
    input.position = input.position || /** @type {TutorState} */ (page.state).position;
    this.store(this.inputs);
    const epoch = page.state && page.state.epoch;
    const state = await this.deliver(input);
    const { editor } = page;
    if (state.outcome === "done" && editor.edit) editor.close(true);
    else if (state.editor && input.editor && input.editor !== state.editor.id && epoch === state.epoch) {
      if (editor.edit && editor.edit.id === input.editor) editor.close(true);
    }
    if (state.outcome === "stale") {
      editor.close(false);
      this.giveBack();
      page.client.show(
        tr(
          "Not run, because the session has moved on since this page showed it. Check it and try again.",
          "没有执行，因为会话在别处已有变化。请查看后重试。"
        )
      );
    } else if (state.outcome === "done") {
      const rest = this.inputs.filter(({ id }) => id !== input.id);
      if (state.draft === `${input.text}\n`) page.prompt.forget(input.text);
      if (state.draft && rest.length > 0) rest[0].text = state.draft + rest[0].text;
      else if (state.draft) page.prompt.setValue(state.draft + page.prompt.field.value);
      this.store(rest);
      this.hasProgressed = true;
    }
    page.show(state);
    if (state.outcome === "running") await tutorPause(RUNNING_PAUSE);
    if (state.go === undefined) return state.outcome !== "editing" || this.inputs[0] !== input;
    this.giveBack();
    location.assign(tutorAddress(state.go));
    return false;
  }

  /**
   * @param {TutorInput} input
   * @returns {Promise<TutorState>}
   */
  async deliver(input) {
    const { page } = this;
    for (let restarts = 0, failures = 0; restarts < 3; failures++) {
      try {
        const state = await page.client.send("input", { ...page.requestFields(), ...input });
        page.client.didReconnect();
        return state;
      } catch (error) {
        await page.client.recover(error, failures);
        const epoch = page.state && page.state.epoch;
        /** @type {TutorState} */
        const state = await page.client.request("state", page.requestFields());
        if (state.epoch !== epoch) restarts++;
        page.show(state);
      }
    }
    throw new Error(tr("The server stopped three times while it ran this command.", "服务器在运行这条命令时已停止三次。"));
  }

  /** @param {string} reason */
  block(reason) {
    this.isBlocked = true;
    const { client, editor } = this.page;
    const retry = () => {
      client.clear();
      this.isBlocked = false;
      this.send();
      this.page.markBusy();
      this.page.focusInput();
    };
    const cancel = () => {
      client.clear();
      editor.close(false);
      this.giveBack();
      this.page.refresh("state");
      this.page.focusInput();
    };
    client.show(reason, tutorButton(tr("Try again", "重试"), retry), tutorButton(tr("Cancel", "取消"), cancel));
  }
}
