import { el, tr } from "../base.js";
import { TutorStorage } from "../tutor/base.js";
import {
  TIME_INPUT,
  encodingChoice, filePicker,
  focusProblem,
  problemText,
  teacherButton,
  teacherCard,
  teacherField,
  zoneText,
} from "./controls.js";
import { ChangeDialog } from "./dialog.js";
import { modeNames, timeNames } from "./list.js";
import { TeacherView, teacherAddress } from "./teacher.js";

/** @typedef {import("./client.js").TeacherClient} TeacherClient */

/** Creates, copies or changes an assignment. What was typed survives a refusal and a reload. */
export class AssignmentForm extends TeacherView {
  /**
   * @param {TeacherClient} client
   * @param {string | null} id Null for a new assignment.
   * @param {string | null} source The assignment that a new one copies.
   */
  constructor(client, id, source) {
    super(client);
    this.id = id;
    this.source = id === null ? source : null;
    this.draftKey = JSON.stringify([id, this.source]);
    this.drafts = new TutorStorage("sessionStorage", `teacher:${location.pathname}`);
    /** @type {Partial<TeacherFields>} Only the fields that were changed here. */
    this.draft = this.drafts.get(this.draftKey) || {};
    /** @type {TeacherSaved["problem"]} */
    this.refusal = null;
    this.isSending = false;
    /** True once a daily penalty is chosen, whatever number is being typed. */
    this.hasDailyPenalty = false;
    this.picker = filePicker((file, message) => {
      this.refusal = file ? null : { field: "lesson", message };
      this.draw();
      if (file) this.upload(file);
    }, ".zip,application/zip");
    this.encoding = "";
  }

  /** @param {{name: string, base64: string}} file */
  upload(file) {
    const known = new Set(this.course?.choices.lesson.map(({ id }) => id));
    new ChangeDialog(this, {
      title: tr(`Upload ${file.name}?`, `要上传 ${file.name} 吗？`),
      text: tr("Students see a lesson only once you assign it.", "布置为作业之后，学生才能看到这些课程。"),
      verb: tr("Upload", "上传"),
      action: "lessons",
      request: () => ({ ...file, encoding: this.encoding }),
      done: async () => {
        await this.refresh();
        const added = this.course?.choices.lesson.find(({ id }) => !known.has(id));
        if (added) this.edit({ lesson: added.id });
      },
    }).open();
  }

  isLive() {
    return false;
  }

  title() {
    if (this.source !== null) return tr(`Copy ${this.source}`, `复制 ${this.source}`);
    return this.id === null ? tr("New assignment", "新建作业") : tr(`Edit ${this.id}`, `编辑 ${this.id}`);
  }

  stored() {
    return this.assignmentWith(this.id ?? this.source);
  }

  /** @returns {TeacherFields} */
  fields() {
    const texts = { title: "", lesson: "", count: "", minutes: "", pass: "", attempts: "", latePenalty: "" };
    const times = { opens: "", due: "", closes: "", solutions: "" };
    return { mode: "lesson", topics: [], docs: "open", ...texts, ...times, ...this.stored()?.fields, id: this.id ?? "", ...this.draft };
  }

  /** @param {Partial<TeacherFields>} change */
  edit(change) {
    this.drafts.set(this.draftKey, Object.assign(this.draft, change));
    this.draw();
  }

  /** @param {TeacherClass} course */
  content(course) {
    const original = this.id ?? this.source;
    if (original !== null && !this.stored()) return problemText(unknownAssignment(original));
    const { mode } = this.fields();
    const modes = Object.entries(modeNames()).map(([id, name]) => ({ id, name }));
    /** @type {(value: string | number) => string} */
    const standard = (value) => tr(`Default: ${value}`, `默认：${value}`);
    const isExam = mode === "exam";
    const { tasks, questions, minutesPerTask, pass, examPass } = this.client.settings.defaults;
    const times = timeNames();
    const sections = [
      teacherCard(
        "name",
        tr("Name", "名称"),
        this.input("title", tr("Title", "标题"), tr("Students see this on their page.", "显示在学生的页面上。")),
        this.input("id", "ID", tr("A short name, such as week-3. It cannot be changed later.", "简短的名称，如 week-3，创建后不能更改。"), {
          required: true,
          readonly: this.id !== null,
        })
      ),
      teacherCard(
        "work",
        tr("Work", "内容"),
        this.select("mode", tr("Type", "类型"), modes),
        mode === "lesson"
          ? this.select("lesson", tr("Lesson", "课程"), course.choices.lesson)
          : this.input("count", isExam ? tr("Tasks", "任务数") : tr("Questions", "题数"), standard(isExam ? tasks : questions)),
        mode === "lesson" &&
          el(
            "div",
            { class: "row upload" },
            teacherButton("upload", tr("Upload a lesson (zip)", "上传课程（zip）"), () => this.picker.click()),
            encodingChoice(this.encoding, (encoding) => (this.encoding = encoding))
          ),
        isExam &&
          this.input("minutes", tr("Minutes", "时长（分钟）"), standard(tr(`${minutesPerTask} for each task`, `每个任务 ${minutesPerTask} 分钟`))),
        mode !== "lesson" && this.topics(course.choices[mode])
      ),
      teacherCard(
        "rules",
        tr("Rules", "规则"),
        this.input("pass", tr("Pass mark (%)", "及格线（%）"), standard(isExam ? examPass : pass)),
        this.input("attempts", tr("Attempts", "作答次数"), standard(mode === "lesson" ? tr("no limit", "不限") : 1)),
        this.select("docs", tr("Examples from docs", "docs 示例"), [
          { id: "open", name: tr("Allowed (open book)", "允许查阅（开卷）") },
          { id: "closed", name: tr("Not allowed", "不允许查阅") },
        ]),
        this.latePolicy()
      ),
      teacherCard(
        "times",
        tr("Times", "时间"),
        el("p", { class: "note" }, zoneText(course), tr(" Each is optional.", "各项均可留空。")),
        this.time("opens", times.opens, tr("Nobody can start earlier.", "此前无法开始作答。")),
        this.time("due", times.due, tr("Later work is marked as late.", "此后的作答记为迟交。")),
        this.time("closes", times.closes, tr("No work is accepted later.", "此后不再接受作答。")),
        this.time("solutions", times.solutions, standard(tr("at closing, or at once if it never closes", "关闭时公布；不关闭则不隐藏")))
      ),
    ];
    const isAtField = sections.some((section) => section.querySelector('[aria-invalid="true"]'));
    return el(
      "form",
      { class: "teacher-form", onsubmit: (event) => this.save(event) },
      sections,
      problemText(this.refusal && !isAtField ? this.refusal.message : null),
      el(
        "div",
        { class: "row" },
        el("button", { class: "primary", "aria-disabled": this.isSending }, tr("Review and save", "预览并保存")),
        teacherButton("cancel", tr("Cancel", "取消"), () => this.leave(this.id))
      )
    );
  }

  /**
   * @param {Exclude<keyof TeacherFields, "topics">} name
   * @param {string} label
   * @param {string} help
   * @param {Attributes} [attributes]
   */
  input(name, label, help, attributes) {
    const input = el("input", {
      name,
      type: "text",
      value: this.fields()[name],
      autocomplete: "off",
      inputmode: ["count", "minutes", "pass", "attempts"].includes(name) && "numeric",
      oninput: ({ target }) => this.edit({ [name]: target.value }),
      ...attributes,
    });
    return teacherField(label, input, this.refusal, help);
  }

  /**
   * A time that is not edited stays as the file has it.
   * @param {TeacherTime} name
   * @param {string} label
   * @param {string} help
   */
  time(name, label, help) {
    return this.input(name, label, help, { ...TIME_INPUT, value: this.draft[name] ?? this.stored()?.localTimes[name] });
  }

  latePolicy() {
    const { latePenalty } = this.fields();
    const policy = this.hasDailyPenalty || !["", "0", "100"].includes(latePenalty) ? "daily" : latePenalty;
    const options = [
      ["", tr("Hold it for my decision", "暂不计分，由我决定")],
      ["0", tr("Accept it without a penalty", "照常计分")],
      ["daily", tr("Deduct a percentage per day", "按天扣分")],
      ["100", tr("Count the score at the deadline", "按截止时的得分计")],
    ].map(([value, label]) => el("option", { value, selected: value === policy }, label));
    /** @type {(isDaily: boolean, latePenalty: string) => void} */
    const set = (isDaily, latePenalty) => {
      this.hasDailyPenalty = isDaily;
      this.edit({ latePenalty });
    };
    const select = el("select", { name: "latePolicy", onchange: ({ target }) => (target.value === "daily" ? set(true, "10") : set(false, target.value)) }, options);
    return [
      teacherField(tr("Late work", "迟交处理"), select, this.refusal),
      policy === "daily" &&
        this.input("latePenalty", tr("Percent per day", "每天扣除（%）"), tr("Part of a day counts as a day.", "不足一天按一天计。"), {
          required: true,
          inputmode: "numeric",
          oninput: ({ target }) => set(true, target.value),
        }),
    ];
  }

  /**
   * @param {"mode" | "lesson" | "docs"} name
   * @param {string} label
   * @param {TeacherChoice[]} choices
   */
  select(name, label, choices) {
    const value = this.fields()[name];
    const other = choices.some(({ id }) => id === value) ? [] : [{ id: value, name: value || tr("Choose…", "请选择…") }];
    const options = [...other, ...choices].map(({ id, name }) =>
      el("option", { value: id, selected: id === value, "data-key": id }, name)
    );
    const select = el("select", { name, required: true, onchange: ({ target }) => this.edit({ [name]: target.value }) }, options);
    return teacherField(label, select, this.refusal);
  }

  /**
   * The checkboxes edit the text field, which also takes the IDs of single tasks and questions.
   * @param {TeacherChoice[]} choices
   */
  topics(choices) {
    const { topics } = this.fields();
    const input = el("input", {
      name: "topics",
      type: "text",
      value: topics.join(", "),
      autocomplete: "off",
      oninput: ({ target }) => this.edit({ topics: target.value.split(/[\s,，、]+/).filter(Boolean) }),
    });
    /** @param {{target: HTMLInputElement}} event */
    const toggle = ({ target: { value, checked, form } }) => {
      const chosen = this.fields().topics.filter((id) => id !== value).concat(checked ? [value] : []);
      if (form) form.topics.value = chosen.join(", ");
      this.edit({ topics: chosen });
    };
    const boxes = choices.map(({ id, name }) =>
      el("label", { "data-key": id }, el("input", { type: "checkbox", value: id, checked: topics.includes(id), onchange: toggle }), name)
    );
    const help = tr(
      "Choose below, or type the IDs of topics, tasks or questions. Leave it empty for the default selection.",
      "在下方勾选，或输入主题、任务或题目的 ID。留空则使用默认范围。"
    );
    return [
      teacherField(tr("Topics", "主题"), input, this.refusal, help),
      el("div", { class: "topics", role: "group", "aria-label": tr("Choices", "可选项"), "data-key": "topics" }, boxes),
    ];
  }

  /** @returns {TeacherActions["save"][0]} */
  request() {
    const fields = this.fields();
    if (fields.mode === "lesson") Object.assign(fields, { topics: [], count: "" });
    else fields.lesson = "";
    if (fields.mode !== "exam") fields.minutes = "";
    return { fields, version: this.assignmentWith(this.id)?.version ?? null, from: this.source ?? undefined };
  }

  /** @param {Event} event */
  async save(event) {
    event.preventDefault();
    if (this.isSending) return;
    Object.assign(this, { isSending: true, refusal: null });
    this.draw();
    const request = this.request();
    const preview = await this.client.preview("save", request);
    Object.assign(this, { isSending: false, refusal: preview.problem });
    this.draw();
    if (preview.problem) {
      focusProblem(this.main);
      // If the file has changed meanwhile, the next save applies the draft to its new version.
      await this.refresh();
      return;
    }
    const title = request.fields.title || request.fields.id;
    new ChangeDialog(this, {
      title: tr(`Save ${title}?`, `要保存“${title}”吗？`),
      text: tr("It takes effect at once.", "保存后立即生效。"),
      verb: tr("Save", "保存"),
      action: "save",
      preview,
      request: () => request,
      done: () => this.leave(request.fields.id.trim()),
    }).open();
  }

  /** @param {string | null} id The assignment to show. */
  leave(id) {
    this.drafts.set(this.draftKey, null);
    location.replace(id === null ? "./" : teacherAddress({ assignment: id }));
  }
}

/** @param {string} id */
export function unknownAssignment(id) {
  return tr(`There is no assignment ${id}.`, `没有 ID 为 ${id} 的作业。`);
}
