import { setText, tr } from "../base.js";
import { saveBase64, tutorButton } from "./base.js";
import { TutorRefusal } from "./client.js";

/** @typedef {import("./client.js").TutorClient} TutorClient */

/**
 * The name of a session's downloads, without an extension.
 * @param {TutorClient} client
 * @param {string} session
 */
export function downloadName(client, session) {
  return [session.split("/").pop(), client.settings.learner].filter(Boolean).join("-");
}

/**
 * The button that downloads a session's replay page.
 * @param {TutorClient} client
 * @param {string} session
 * @param {(problem: string) => void} report Gets "" when an attempt begins.
 */
export function savePageButton(client, session, report) {
  const label = tr("Save as a web page", "保存为网页");
  const save = async () => {
    // A button that is really disabled would lose the focus.
    if (button.hasAttribute("aria-disabled")) return;
    button.setAttribute("aria-disabled", "true");
    setText(button, tr("Building the page…", "正在生成网页……"));
    report("");
    try {
      // It is sent only once, because each request starts a worker.
      const { data } = await client.send("page", { session });
      saveBase64(`${downloadName(client, session)}.html`, data);
    } catch (error) {
      report(error instanceof TutorRefusal ? error.message : tr("The server is busy or unreachable. Try again.", "服务器繁忙或无法连接，请重试。"));
    }
    button.removeAttribute("aria-disabled");
    setText(button, label);
  };
  const button = tutorButton(label, save, { title: tr("One file that replays this session offline", "可离线回放本次会话的单个文件") });
  return button;
}
