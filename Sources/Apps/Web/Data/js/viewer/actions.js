import { el, fillElement, tr } from "../base.js";

/** What the selected card offers at the prompt: its name, and the commands that apply to it. */
export class CardActions {
  /** @param {ViewerSession} session */
  constructor(session) {
    this.session = session;
    /** @type {string | null} */
    this.id = null;
    /** @type {ThingCommands | null} */
    this.commands = null;
    this.requests = 0;
    this.element = el("div", { class: "card-actions", role: "group" });
  }

  /** @param {string | null} id */
  async show(id) {
    const request = ++this.requests;
    if (id !== this.id) this.render(null);
    this.id = id;
    const commands = id === null ? null : await this.session.commands(id).catch(() => null);
    if (request === this.requests && JSON.stringify(commands) !== JSON.stringify(this.commands)) this.render(commands);
  }

  render(commands = this.commands) {
    this.commands = commands;
    this.element.replaceChildren();
    if (!commands) return;
    const { session } = this;
    /** @type {(label: string, line?: string) => Child} */
    const button = (label, line) =>
      line && el("button", { type: "button", title: line, onclick: () => session.insertLine(line) }, label);
    const insert = () => session.insertName(commands.name);
    const stream = session.stream(this.id || "");
    const streamLabel = stream && stream.isOn ? tr("Stop the customers", "停止发送请求") : tr("Send customers", "持续发送请求");
    fillElement(this.element, { "aria-label": tr("Insert at the prompt", "填入命令行") }, [
      el("span", { "aria-hidden": true }, "$"),
      el("button", { type: "button", title: commands.name, onclick: insert }, tr("Insert name", "填入名称")),
      button(tr("Describe", "详细信息"), commands.describe),
      button(tr("Logs", "日志"), commands.logs),
      button(tr("Why", "原因"), commands.why),
      stream && el("button", { type: "button", class: "primary", onclick: stream.toggle }, streamLabel),
    ]);
  }
}
