import { el, fillElement, setText, tr } from "../base.js";
import { nameControl, viewerButton } from "./controls.js";

/** One titled text of the inspector. */
class InspectorSection {
  /**
   * @param {string} name
   * @param {(line: string) => Child} format Marks up a line without changing its text.
   */
  constructor(name, format) {
    this.format = format;
    this.heading = el("h3", { id: `inspector-${name}` });
    this.text = el("pre", { tabindex: 0, role: "group", "aria-labelledby": this.heading.id });
    this.element = el("div", { class: `inspector-${name}` }, this.heading, this.text);
  }

  /**
   * @param {string} title
   * @param {string} text
   * @param {string} fallback What to say if there is no text.
   * @param {number} [asOf] The earlier input after which the text was computed.
   */
  update(title, text, fallback, asOf) {
    const content = text.trimEnd() || fallback;
    const date = asOf
      ? tr(` (as of input ${asOf})`, `（截至第 ${asOf} 条输入）`)
      : tr(" (as of the start)", "（截至会话开始时）");
    setText(this.heading, asOf === undefined ? title : title + date);
    this.text.classList.toggle("empty", content === fallback);
    if (this.text.textContent === content) return;
    this.text.replaceChildren();
    const lines = content.split(/^/m).map((line) => el("span", { class: "line" }, this.format(line)));
    fillElement(this.text, null, lines);
  }
}

/** Shows the selected object: what just changed, why, and its YAML. */
export class ViewerInspector {
  /**
   * @param {Source} source
   * @param {() => void} close
   * @param {Child} actions
   */
  constructor(source, close, actions) {
    this.source = source;
    /** Counts requests, so that only the newest one's response is shown. */
    this.requests = 0;
    /** @type {string | null} */
    this.id = null;
    /** @type {Details | "loading" | "absent" | "failed"} */
    this.details = "loading";
    this.exists = false;
    /** @type {Promise<unknown> | null} The last request for this object. */
    this.pending = null;
    this.kind = el("span", { class: "inspector-kind" });
    this.name = el("span");
    this.state = el("span", { class: "inspector-state" });
    this.close = viewerButton("m4 4 8 8m0-8-8 8", close);
    this.message = el("p", { class: "inspector-message" });
    this.changes = new InspectorSection("changes", (line) => {
      const change = /^(\S+: )?(.* -> )([^]*)$/.exec(line);
      if (!change) return line;
      const [, path, before, after] = change;
      return [el("span", { class: "key" }, path), before, el("span", { class: "value" }, after)];
    });
    this.why = new InspectorSection("why", (line) => line);
    this.yaml = new InspectorSection("yaml", (line) => {
      const key = /^[ -]*[\w"][\w./"-]*:(?=\s|$)/.exec(line);
      return key ? [el("span", { class: "key" }, key[0]), line.slice(key[0].length)] : line;
    });
    this.body = el(
      "div",
      { class: "inspector-body" },
      this.changes.element,
      this.why.element,
      this.yaml.element
    );
    this.element = el(
      "aside",
      { class: "viewer-inspector", hidden: true },
      el("header", null, el("h2", null, this.kind, " ", this.name), this.state, this.close),
      actions,
      this.message,
      this.body
    );
  }

  /**
   * @param {number} n
   * @param {string | null} id
   * @param {Thing | undefined} thing The object as frame `n` has it, if it exists there.
   * @param {number} [index] One of the frame's changes.
   */
  async show(n, id, thing, index) {
    const request = ++this.requests;
    this.element.hidden = id === null;
    // The same object keeps its text and scroll position until the new text arrives.
    if (id !== this.id) {
      this.pending = null;
      this.details = "loading";
      for (const section of [this.changes, this.why, this.yaml]) section.update("", "", "");
    }
    this.id = id;
    if (id === null) return;
    if (thing) {
      setText(this.kind, thing.kind || thing.icon);
      setText(this.name, thing.namespace ? `${thing.namespace}/${thing.name}` : thing.name);
    } else if (this.details === "loading") {
      setText(this.kind, "");
      setText(this.name, id);
    }
    setText(this.state, (thing && thing.state) || "");
    this.state.dataset.health = (thing && thing.health) || "";
    this.element.setAttribute("aria-busy", "true");
    this.render();
    // A drag must not send a request for every stop that it passes.
    await this.pending;
    if (request !== this.requests) return;
    const pending = this.source.details(n, id, index).then(
      (found) => found || /** @type {const} */ ("absent"),
      () => /** @type {const} */ ("failed")
    );
    this.pending = pending;
    const details = await pending;
    if (request !== this.requests) return;
    this.details = details;
    this.element.setAttribute("aria-busy", "false");
    this.exists = thing !== undefined;
    this.render();
  }

  render() {
    const details = this.details;
    this.element.setAttribute("aria-label", tr("Inspector", "详情"));
    nameControl(this.close, tr("Close the inspector", "关闭详情"));
    this.body.hidden = typeof details === "string";
    this.message.hidden = !this.body.hidden;
    if (typeof details === "string") {
      const messages = {
        loading: tr("Loading…", "正在加载…"),
        failed:
          this.source.status && this.source.status() === "ended"
            ? tr("Details are available only while kubestep runs.", "kubestep 退出后无法查看详情。")
            : tr("The details could not be loaded.", "无法加载详情。"),
        absent: this.exists
          ? tr("There are no details for this object.", "此对象没有详情。")
          : tr("This object does not exist at this point.", "此对象在这一时刻不存在。"),
      };
      setText(this.message, messages[details]);
      return;
    }
    this.changes.update(
      tr("What just changed", "刚才的变化"),
      details.changes,
      tr("Nothing changed.", "没有变化。")
    );
    const asOf = details.asOf || {};
    const noCause = tr("No cause is recorded.", "没有记录原因。");
    this.why.update(tr("Why", "原因"), details.why, noCause, asOf.why);
    this.yaml.update("YAML", details.yaml, tr("This object has no YAML.", "此对象没有 YAML。"), asOf.yaml);
  }
}
