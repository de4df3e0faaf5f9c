import { el, setText, tr } from "../base.js";
import { tutorPause } from "./base.js";
import { tutorAddress } from "./header.js";

/** Follows the files of `kubestep preview`, and lists the findings of `check`. */
export class PreviewPanel {
  /** @param {import("./session.js").SessionPage} page */
  constructor(page) {
    this.page = page;
    this.title = el("strong", { role: "status" });
    this.list = el("pre");
    this.element = el("section", { class: "tutor-preview", tabindex: 0, "aria-label": "kubestep check" }, this.title, this.list);
    page.panes.before(this.element);
    this.follow();
  }

  async follow() {
    const { page } = this;
    for (let version = 0; ; await tutorPause(200)) {
      /** @type {PreviewStatus | null} */
      const status = await page.client.send("preview", page.requestFields()).catch(() => null);
      if (!status) continue;
      this.show(status);
      const isFirst = version === 0;
      if (status.version === version) continue;
      version = status.version;
      if (status.session === page.key) {
        page.client.clear();
        await page.refresh("open");
      } else if (status.session && !isFirst) {
        return location.replace(tutorAddress(status.session));
      }
    }
  }

  /** @param {PreviewStatus} status */
  show({ problem, findings, isChecking, hasPassed }) {
    let title = hasPassed ? tr("The check passed", "检查通过") : tr("The check failed", "检查未通过");
    if (isChecking) title = tr("Checking…", "正在检查…");
    if (problem) title = tr("Not reloaded: the saved files have an error", "未重新加载：保存的文件有错误");
    this.element.dataset.state = problem ? "failed" : isChecking ? "checking" : hasPassed ? "passed" : "failed";
    setText(this.title, title);
    setText(this.list, problem && (isChecking || findings.length === 0) ? problem : findings.join("\n"));
  }
}
