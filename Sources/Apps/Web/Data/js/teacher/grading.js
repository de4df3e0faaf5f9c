import { el, tr } from "../base.js";
import { tutorPause } from "../tutor/base.js";
import { TutorRefusal } from "../tutor/client.js";
import { noResponseText } from "./client.js";
import { problemText, teacherButton, workingText } from "./controls.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/** @param {TeacherGrading | null} grading */
export function isGrading(grading) {
  return grading !== null && grading.done < grading.total;
}

/**
 * @param {TeacherGrading} grading
 * @param {string} [sequel] What happens when it is complete.
 */
function gradingProgress({ done, total }, sequel) {
  return el(
    "p",
    { class: "row", role: "status", "data-key": "progress" },
    el("progress", { value: done, max: total, "aria-hidden": true }),
    tr(`Transcripts graded: ${done} of ${total}. `, `已评分 ${done}/${total} 份记录。`),
    sequel
  );
}

/**
 * The progress and the failures of background grading.
 * @param {TeacherView} view
 * @param {TeacherGrading} grading
 */
export function gradingStatus(view, grading) {
  const { failed, problem } = grading;
  const retry = async () => {
    const refusal = await view.client.change("regrade", {});
    view.didChange(refusal ? refusal.message : tr("Retrying with a higher limit.", "已放宽限制，正在重试。"));
  };
  return el(
    "div",
    { class: "teacher-grading", "data-key": "grading" },
    isGrading(grading) && gradingProgress(grading),
    problemText(problem),
    failed > 0 &&
      el(
        "p",
        { class: "row warning" },
        tr(`${failed === 1 ? "1 transcript" : `${failed} transcripts`} could not be replayed.`, `有 ${failed} 份记录重放失败。`),
        teacherButton("regrade", tr("Retry", "重试"), retry)
      )
  );
}

/** Holds a request back until grading is complete, so that no proxy has to wait for it. */
export class GradedRequest {
  /** @param {TeacherView} view */
  constructor(view) {
    this.view = view;
    this.isBusy = false;
    this.problem = "";
  }

  /**
   * @template {"export" | "worksheet"} A
   * @param {A} action
   * @param {TeacherActions[A][0]} fields
   * @returns {Promise<TeacherActions[A][1] | null>} Null if it failed, or if an earlier one is still running.
   */
  async send(action, fields) {
    if (this.isBusy) return null;
    Object.assign(this, { isBusy: true, problem: "" });
    this.view.draw();
    try {
      await this.waitForGrading();
      return await this.view.client.send(action, fields);
    } catch (error) {
      this.problem = error instanceof TutorRefusal ? error.message : noResponseText();
      return null;
    } finally {
      this.isBusy = false;
      this.view.draw();
    }
  }

  async waitForGrading() {
    for (;;) {
      await this.view.refresh();
      const grading = this.view.grading();
      if (!isGrading(grading)) return;
      const problem = this.view.problem || grading?.problem;
      if (problem) throw new TutorRefusal(tr(`The file cannot be prepared: ${problem}`, `无法生成文件：${problem}`));
      await tutorPause(1500);
    }
  }

  /** @returns {Child} */
  status() {
    const grading = this.view.grading();
    if (!this.isBusy) return problemText(this.problem);
    return grading && isGrading(grading)
      ? gradingProgress(grading, tr("Your file will be ready when grading is complete.", "评分完成后会自动生成文件。"))
      : workingText(tr("Preparing the file…", "正在生成文件…"));
  }
}
