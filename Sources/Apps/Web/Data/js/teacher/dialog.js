import { el, tr } from "../base.js";
import { tutorPause } from "../tutor/base.js";
import { focusProblem, problemText, teacherButton, teacherField } from "./controls.js";
import { patchChildren } from "./patch.js";

/** @typedef {import("./teacher.js").TeacherView} TeacherView */

/**
 * Asks for a change in a modal dialog, which stays open until the change is stored or canceled.
 * It stores only what the server's preview on display describes.
 * @template {TeacherChangeAction} A
 */
export class ChangeDialog {
  /**
   * @param {TeacherView} view
   * @param {TeacherDialog<A>} options
   */
  constructor(view, options) {
    this.view = view;
    this.options = options;
    this.values = options.values || {};
    this.preview = options.preview || null;
    /** @type {TeacherSaved["problem"]} */
    this.problem = null;
    this.edits = 0;
    this.isChecking = false;
    this.isSending = false;
    this.form = el("form", { oninput: () => this.check(250), onsubmit: (event) => this.submit(event) });
    /** @type {any} The DOM types of Debian's TypeScript lack the methods of a dialog. */
    this.dialog = el("dialog", { class: "teacher-dialog", "aria-labelledby": "dialog-title", onclose: () => this.dialog.remove() }, this.form);
  }

  open() {
    this.draw();
    document.body.appendChild(this.dialog).showModal();
    if (!this.preview) this.check(0);
  }

  request() {
    this.values = /** @type {TeacherValues} */ (Object.fromEntries(new FormData(this.form)));
    return this.form.checkValidity() ? this.options.request(this.values) : null;
  }

  /** @param {number} delay How many milliseconds to wait for more typing. */
  async check(delay) {
    const edit = ++this.edits;
    const request = this.request();
    Object.assign(this, { preview: null, problem: null, isChecking: request !== null && this.options.preview !== false });
    this.draw();
    if (!request || !this.isChecking) return;
    await tutorPause(delay);
    if (edit !== this.edits) return;
    const result = await this.view.client.preview(this.options.action, request);
    if (edit !== this.edits) return;
    Object.assign(this, { preview: result.problem ? null : result, problem: result.problem, isChecking: false });
    this.draw();
  }

  /** @param {Event} event */
  async submit(event) {
    event.preventDefault();
    if (this.isChecking || this.isSending) return;
    const request = this.request();
    if (!request) this.problem = { field: null, message: tr("There is nothing to save yet.", "还没有可保存的更改。") };
    else if (this.preview || this.options.preview === false) await this.store(request);
    else await this.check(0);
    this.draw();
    focusProblem(this.form);
  }

  /** @param {TeacherActions[A][0]} request */
  async store(request) {
    const { action, done, refused } = this.options;
    Object.assign(this, { problem: null, isSending: true });
    this.draw();
    this.problem = await this.view.client.change(action, request);
    if (!this.problem) {
      this.dialog.close();
      if (typeof done === "string") this.view.didChange(done);
      else done();
      return;
    }
    if (!this.dialog.open) document.body.appendChild(this.dialog).showModal();
    this.draw();
    await this.view.refresh();
    refused?.();
    this.isSending = false;
  }

  draw() {
    const { title, text, fields = [], body, verb } = this.options;
    const { problem, preview } = this;
    const inputs = fields.map(([label, attributes, help]) => teacherField(label, el("input", attributes), problem, help));
    const content = el("div", null, inputs, body?.(this.values, problem));
    patchChildren(
      this.form,
      el("h2", { id: "dialog-title" }, title),
      el("p", null, text),
      content,
      el(
        "div",
        { class: "teacher-preview", role: "status" },
        this.isChecking && el("p", { class: "note" }, tr("Checking the result…", "正在预览结果…")),
        preview?.effects?.map((effect) => el("p", { class: "effect" }, effect)),
        changedGrades(preview?.grades || []),
        preview?.warnings?.map((warning) => el("p", { class: "warning" }, el("b", null, tr("Warning: ", "注意：")), warning))
      ),
      problemText(problem && !content.querySelector('[aria-invalid="true"]') ? problem.message : null),
      el(
        "div",
        { class: "row buttons" },
        teacherButton("cancel", tr("Cancel", "取消"), () => this.dialog.close()),
        el("button", { class: "primary", "aria-disabled": this.isChecking || this.isSending }, verb)
      )
    );
  }
}

/** @param {NonNullable<TeacherSaved["grades"]>} grades */
function changedGrades(grades) {
  const hasSeveralAssignments = grades.some(({ assignment }) => assignment !== grades[0].assignment);
  const items = grades.map(({ learner, assignment, before, after }) =>
    el("li", null, el("div", null, el("bdi", null, learner), hasSeveralAssignments && ` · ${assignment}`), el("span", { class: "number" }, `${before} → ${after}`))
  );
  return items.length > 0 && el("ul", { class: "counts", tabindex: 0, "aria-label": tr("Grades that change", "会改变的成绩") }, items);
}
