import { el, pageSwitches, setText, tr } from "../base.js";

/** The live view's lesson step, status and last command. */
export class LiveHeader {
  constructor() {
    this.stepNumber = el("span", { class: "viewer-step-number" });
    this.stepTitle = el("span");
    this.step = el("h2", { class: "viewer-step" }, this.stepNumber, " ", this.stepTitle);
    this.status = el("span", { class: "viewer-status", role: "status" });
    this.prompt = el("span", { class: "viewer-prompt" });
    this.input = el("span");
    this.command = el("code", { class: "viewer-command" }, this.prompt, this.input);
    this.element = el("header", { class: "viewer-header" }, this.step, this.status, pageSwitches());
  }

  /**
   * @param {Frame | null} frame
   * @param {SourceStatus | "past" | "failed"} state
   */
  update(frame, state) {
    const texts = {
      live: tr("Live", "实时"),
      past: tr("Viewing the past", "正在回看"),
      ended: tr("Session ended", "会话已结束"),
      disconnected: tr("Disconnected", "连接已断开"),
      failed: tr("Frame not available", "无法加载此帧"),
    };
    this.status.dataset.state = state;
    setText(this.status, texts[state]);
    const step = frame && frame.step;
    setText(this.stepNumber, step ? tr(`Step ${step.number} of ${step.count}`, `第 ${step.number}/${step.count} 步`) : "");
    setText(this.stepTitle, step ? step.title : "kubestep");
    this.stepTitle.title = step ? step.title : "";
    if (!frame) return;
    const input = frame.input || frame.command || "";
    setText(this.prompt, `${frame.prompt.trimEnd()} `);
    setText(this.input, input || (frame.n > 0 && !frame.opening ? tr("(Enter)", "（回车）") : ""));
    this.input.className = input ? "" : "viewer-prompt";
    this.command.title = input;
  }
}
