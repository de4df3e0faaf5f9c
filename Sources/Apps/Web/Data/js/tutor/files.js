import { el, onLanguage, setText, tr } from "../base.js";
import { base64Of, saveBase64, tutorButton } from "./base.js";
import { errorText } from "./client.js";
import { downloadName, savePageButton } from "./save-page.js";

/** @typedef {import("./client.js").TutorClient} TutorClient */

/** The dialog for uploads and downloads. */
export class TutorFiles {
  /**
   * @param {TutorClient} client
   * @param {string | null} session The session whose transcript and replay page it offers.
   */
  constructor(client, session) {
    this.client = client;
    this.session = session;
    this.list = el("ul");
    this.problem = el("p", { role: "alert" });
    this.picker = el("input", { type: "file", multiple: true, hidden: true });
    this.picker.addEventListener("change", () => this.upload([...(this.picker.files || [])]));
    /** @type {any} The DOM types of Debian's TypeScript lack the methods of a dialog. */
    this.dialog = el("dialog", { class: "tutor-files", "aria-labelledby": "files-title" });
    this.button = tutorButton("", () => this.open(), { class: "quiet" });
    const label = () => setText(this.button, tr("Files", "文件"));
    onLanguage(label);
    label();
  }

  open() {
    const session = this.session;
    this.dialog.replaceChildren(
      el("h2", { id: "files-title" }, tr("Files", "文件")),
      el(
        "p",
        { class: "muted" },
        tr(
          "Commands find uploads in the home folder. What they read is copied into the transcript, " +
            "so do not upload secrets. Files from save and capture appear here too.",
          "命令可以在主目录中找到上传的文件。读取的内容会写入会话记录，请勿上传机密信息。save 和 capture 生成的文件也在这里。"
        )
      ),
      this.list,
      this.problem,
      el(
        "footer",
        null,
        this.picker,
        tutorButton(tr("Upload files", "上传文件"), () => this.picker.click()),
        session &&
          tutorButton(tr("Download the transcript", "下载会话记录"), () =>
            this.download(`${downloadName(this.client, session)}.cast`, "transcript", { session })
          ),
        session && savePageButton(this.client, session, (problem) => setText(this.problem, problem)),
        tutorButton(tr("Close", "关闭"), () => this.dialog.close())
      )
    );
    this.dialog.showModal();
    this.attempt(() => this.update("files"));
  }

  /** @param {() => Promise<void>} work */
  async attempt(work) {
    setText(this.problem, "");
    await work().catch((error) => setText(this.problem, errorText(error)));
  }

  /**
   * Sends a request whose response is the list of files.
   * @param {string} action
   * @param {object} [fields]
   */
  async update(action, fields) {
    /** @type {{name: string, size: number}[]} */
    const files = await this.client.request(action, fields);
    const rows = files.map(({ name, size }) =>
      el(
        "li",
        null,
        el("code", null, name),
        el("span", { class: "muted" }, size < 1024 ? `${size} B` : `${Math.round(size / 1024)} KiB`),
        tutorButton(tr("Download", "下载"), () => this.download(name, "download", { name })),
        tutorButton(tr("Delete", "删除"), () => {
          if (confirm(tr(`Delete ${name}?`, `要删除 ${name} 吗？`))) this.attempt(() => this.update("delete", { name }));
        })
      )
    );
    this.list.replaceChildren(...rows);
  }

  /** @param {File[]} files */
  async upload(files) {
    const problems = [];
    const limit = this.client.settings.uploadLimit;
    for (const file of files) {
      try {
        if (file.size > limit) throw new Error(tr(`The size limit is ${limit >> 20} MiB.`, `上传的文件最大为 ${limit >> 20} MiB。`));
        await this.update("upload", { name: file.name, data: await base64Of(file) });
      } catch (error) {
        problems.push(file.name + tr(": ", "：") + errorText(error));
      }
    }
    setText(this.problem, problems.join(" "));
    this.picker.value = "";
  }

  /**
   * @param {string} name
   * @param {string} action
   * @param {object} fields
   */
  download(name, action, fields) {
    this.attempt(async () => {
      const { data } = await this.client.request(action, fields);
      saveBase64(name, data);
    });
  }
}
