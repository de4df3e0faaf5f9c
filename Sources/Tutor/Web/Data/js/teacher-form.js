"use strict";

/** Creates or changes an assignment. What was typed survives a refusal and a reload. */
class AssignmentForm extends TeacherView {
  /**
   * @param {TeacherClient} client
   * @param {string | null} id Null for a new assignment.
   */
  constructor(client, id) {
    super(client);
    this.id = id;
    this.drafts = new TutorStorage("sessionStorage", `teacher:${location.pathname}`);
    /** @type {Partial<TeacherFields>} Only the fields that were changed here. */
    this.draft = this.drafts.get(id || "") || {};
    /** @type {TeacherSaved["problem"]} */
    this.refusal = null;
    this.isSending = false;
  }

  isLive() {
    return false;
  }

  title() {
    return this.id === null ? tr("New assignment", "新建作业") : tr(`Edit ${this.id}`, `编辑 ${this.id}`);
  }

  stored() {
    return this.course?.assignments.find(({ fields }) => fields.id === this.id);
  }

  /** @returns {TeacherFields} */
  fields() {
    const texts = { id: "", title: "", lesson: "", count: "", minutes: "", pass: "", attempts: "" };
    const times = { opens: "", due: "", closes: "", solutions: "" };
    return { mode: "lesson", topics: [], ...texts, ...times, ...this.stored()?.fields, ...this.draft };
  }

  /** @param {Partial<TeacherFields>} change */
  edit(change) {
    this.drafts.set(this.id || "", Object.assign(this.draft, change));
    this.draw();
  }

  /** @param {TeacherClass} course */
  content(course) {
    if (this.id !== null && !this.stored()) return problemText(unknownAssignment(this.id));
    const { mode } = this.fields();
    const modes = Object.entries(modeNames()).map(([id, name]) => ({ id, name }));
    /** @type {(value: string | number) => string} */
    const standard = (value) => tr(`Default: ${value}`, `默认：${value}`);
    const isExam = mode === "exam";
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
          : this.input("count", isExam ? tr("Tasks", "任务数") : tr("Questions", "题数"), standard(isExam ? 16 : 10)),
        isExam && this.input("minutes", tr("Minutes", "时长（分钟）"), standard(tr("7 for each task", "每个任务 7 分钟"))),
        mode !== "lesson" && this.topics(course.choices[mode])
      ),
      teacherCard(
        "rules",
        tr("Rules", "规则"),
        this.input("pass", tr("Pass mark (%)", "及格线（%）"), standard(isExam ? 66 : 60)),
        this.input("attempts", tr("Attempts", "作答次数"), standard(mode === "lesson" ? tr("no limit", "不限") : 1))
      ),
      teacherCard(
        "times",
        tr("Times", "时间"),
        el("p", { class: "note" }, zoneText(course), tr(" Each is optional.", "各项均可留空。")),
        this.time("opens", times.opens, tr("Nobody can start earlier.", "此前无法开始作答。"), course),
        this.time("due", times.due, tr("Later work is marked as late.", "此后的作答记为迟交。"), course),
        this.time("closes", times.closes, tr("No work is accepted later.", "此后不再接受作答。"), course),
        this.time("solutions", times.solutions, standard(tr("at closing, or at once if it never closes", "关闭时公布；不关闭则不隐藏")), course)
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
        el("button", { class: "primary", "aria-disabled": this.isSending }, tr("Save", "保存")),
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
      oninput: ({ target }) => this.edit({ [name]: target.type === "text" ? target.value : target.value.replace("T", " ") }),
      ...attributes,
    });
    return teacherField(label, input, this.refusal, help);
  }

  /**
   * A date picker, or a text field for a stored time that a picker cannot show, such as a whole day.
   * @param {TeacherTime} name
   * @param {string} label
   * @param {string} help
   * @param {TeacherClass} course
   */
  time(name, label, help, course) {
    const fits = /^(\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)?)?$/.exec(withoutZone(this.stored()?.fields[name] || "", course));
    const value = withoutZone(this.fields()[name], course).replace(" ", "T");
    return this.input(name, label, help, fits ? { type: "datetime-local", value, step: fits[2] ? 1 : 60, max: "9999-12-31T23:59" } : {});
  }

  /**
   * @param {"mode" | "lesson"} name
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

  /** @param {Event} event */
  async save(event) {
    event.preventDefault();
    const [fields, stored] = [this.fields(), this.stored()];
    if (fields.mode === "lesson") Object.assign(fields, { topics: [], count: "" });
    else fields.lesson = "";
    if (fields.mode !== "exam") fields.minutes = "";
    /** @type {(fields: TeacherFields) => string} */
    const work = ({ mode, lesson, topics, count }) => JSON.stringify([mode, lesson, topics, count]);
    /** @type {(fields: TeacherFields) => number} Work continues if an exam's time limit is raised. */
    const limit = ({ count, minutes }) => Number(minutes) || 7 * (Number(count) || 16);
    const warning = tr(
      "This changes the work itself. Students who have started must start again, and their earlier work no longer counts. Save anyway?",
      "这会改变作业内容。已开始作答的学生需要重新作答，之前的作答不再计分。仍要保存吗？"
    );
    const restarts = stored && stored.phase !== "upcoming" && (work(stored.fields) !== work(fields) || limit(fields) < limit(stored.fields));
    if (this.isSending || (restarts && !confirm(warning))) return;
    Object.assign(this, { isSending: true, refusal: null });
    this.draw();
    this.refusal = await this.client.change("save", { fields, version: stored ? stored.version : null });
    if (!this.refusal) return this.leave(fields.id.trim());
    this.isSending = false;
    this.draw();
    focusProblem(this.main);
    // If the file has changed meanwhile, the next save applies the draft to its new version.
    return this.refresh();
  }

  /** @param {string | null} id The assignment to show. */
  leave(id) {
    this.drafts.set(this.id || "", null);
    location.replace(id === null ? "./" : teacherAddress({ assignment: id }));
  }
}

/** @param {string} id */
function unknownAssignment(id) {
  return tr(`There is no assignment ${id}.`, `没有 ID 为 ${id} 的作业。`);
}
