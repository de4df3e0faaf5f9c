"use strict";

/** The course page: an introduction or the lesson to continue, assignments, practice and the course map. */
class CoursePage {
  /** @param {TutorClient} client */
  constructor(client) {
    this.client = client;
    this.title = el("h1", null, "kubestep");
    this.main = el("main", { class: "course" });
    this.replay = new CourseReplay(client);
    /** True if a returning learner has opened the replay. */
    this.wantsReplay = false;
    /** The data on display, so that a refresh without news keeps the focus and the choices. */
    this.shown = "";
    const files = new TutorFiles(client, null);
    const signOut = client.settings.isHosted && el("a", { href: "../../hub/logout" });
    const label = () => signOut && setText(signOut, tr("Sign out", "退出登录"));
    const header = tutorHeader(client.settings, this.title, files.button, signOut);
    document.body.append(header, client.banner, this.main, files.dialog);
    onLanguage(() => {
      label();
      this.load();
    });
    label();
    window.addEventListener("pageshow", () => this.load());
    document.addEventListener("visibilitychange", () => document.hidden || this.load());
  }

  async load() {
    try {
      this.render(await this.client.request("course"));
    } catch (error) {
      this.client.show(errorText(error));
    }
  }

  /**
   * Begins a new attempt and goes to it.
   * @param {string} session
   * @param {object} [choice]
   */
  async start(session, choice) {
    try {
      await this.client.request("start", { session, ...choice });
      location.assign(tutorAddress(session));
    } catch (error) {
      this.client.show(errorText(error));
      window.scrollTo(0, 0);
    }
  }

  /** @param {CourseData} course */
  render(course) {
    const text = pageLanguage() + JSON.stringify(course);
    if (text === this.shown) return;
    this.shown = text;
    setText(this.title, course.title);
    document.title = `${course.title} · kubestep`;
    /** @param {string} title @param {string} name @param {Child[]} rows */
    const section = (title, name, rows) =>
      rows.length > 0 && el("section", null, el("h2", null, title), el("ul", { class: name }, rows));
    const broken = course.brokenAssignments.map((name) =>
      el(
        "li",
        { class: "course-card course-assignment muted" },
        tr(`${name} has an error. Tell your teacher.`, `${name} 有错误，请告知老师。`)
      )
    );
    const isNew =
      course.assignments.length + broken.length + course.dueReviews === 0 &&
      course.lessons.every((lesson) => lesson.state === "new") &&
      course.practice.every((row) => !row.canResume && row.lastPercent === null);
    const assignments = section(tr("Assignments", "作业"), "", [
      ...course.assignments.map((row) => this.assignment(row)),
      ...broken,
    ]);
    const hasWorkDue = course.assignments.some((work) => ["new", "in-progress"].includes(work.state));
    const notice = tr("Your exam is running. Everything else opens when you submit it.", "考试正在进行，交卷后才能使用其他内容。");
    this.main.replaceChildren();
    this.replay.element.hidden = !isNew && !this.wantsReplay;
    fillElement(this.main, null, [
      course.isExamInProgress && el("p", { class: "course-card course-next" }, notice),
      hasWorkDue && assignments,
      !course.isExamInProgress && (isNew ? this.introduction(course.lessons) : this.progress(course.lessons)),
      course.dueReviews > 0 && this.review(course.dueReviews),
      !hasWorkDue && assignments,
      section(tr("Practice", "练习"), "course-practice", course.practice.map((row) => this.practice(row))),
      courseMap(course.lessons),
    ]);
    this.replay.refresh();
  }

  /**
   * What a first visit begins with.
   * @param {CourseLesson[]} lessons
   */
  introduction(lessons) {
    const first = lessons.find((lesson) => lesson.isNext);
    const text = tr(
      "Type real kubectl and docker commands, and watch each change as it happens. The cluster is simulated, so you can't break anything.",
      "输入真实的 kubectl 和 docker 命令，看清每一个变化。集群是模拟的，可以放心尝试。"
    );
    const action = first ? tr("Start the first lesson", "开始第一课") : tr("Open the sandbox", "打开沙箱");
    return el(
      "section",
      { class: "course-hero" },
      el(
        "div",
        null,
        el("h2", null, tr("Pause, step and rewind a Kubernetes cluster. Then ask it why.", "暂停、单步、回退 Kubernetes 集群，再问一句为什么。")),
        el("p", { class: "course-lead" }, text),
        el("a", { class: "button primary", href: tutorAddress(first ? first.session : "sandbox") }, action),
        first && el("p", { class: "muted" }, [first.title, first.minutes && courseDuration(first.minutes)].filter(Boolean).join(" · "))
      ),
      this.replay.element
    );
  }

  /**
   * What later visits begin with: the unfinished lesson, or else the next one.
   * @param {CourseLesson[]} lessons
   */
  progress(lessons) {
    const lesson = lessons.find(({ isCurrent }) => isCurrent) || lessons.find(({ isNext }) => isNext);
    const done = lessons.filter(({ state }) => state === "passed").length;
    const count = tr(`${done} of ${lessons.length} lessons done`, `已完成 ${done}/${lessons.length} 课`);
    const toggle = () => {
      this.wantsReplay = !this.wantsReplay;
      this.replay.element.hidden = !this.wantsReplay;
      watch.setAttribute("aria-expanded", String(this.wantsReplay));
      this.replay.refresh();
    };
    const watch = tutorButton(tr("Watch a node fail", "观看节点故障回放"), toggle, {
      "aria-expanded": this.wantsReplay,
      "aria-controls": this.replay.element.id,
    });
    const finished = done > 0 ? tr("You have passed every lesson", "你已通过全部课程") : tr("This course has no lessons", "本课程暂无内容");
    const [heading, action] = lesson ? courseInvitation(lesson) : [finished, ""];
    return el(
      "section",
      { class: "course-return" },
      el(
        "div",
        { class: "course-card course-next" },
        el(
          "div",
          null,
          el("h2", null, heading),
          lesson && lesson.summary && el("p", null, lesson.summary),
          lessons.length > 0 &&
            el("p", { class: "course-progress muted" }, el("progress", { value: done, max: lessons.length, "aria-label": count }), count)
        ),
        lesson && el("a", { class: "button primary", href: tutorAddress(lesson.session) }, action),
        watch
      ),
      this.replay.element
    );
  }

  /** @param {number} count */
  review(count) {
    const text = tr(`${count} ${count === 1 ? "question is" : "questions are"} due for review`, `有 ${count} 道题需要复习`);
    return el(
      "section",
      { class: "course-card course-review" },
      el("div", null, el("h2", null, text)),
      tutorButton(tr("Review", "复习"), () => this.start("quiz", { review: true }))
    );
  }

  /** @param {CourseAssignment} work */
  assignment(work) {
    const options = { year: "numeric", month: "short", day: "numeric", hour: "2-digit", minute: "2-digit" };
    const due = new Date(1000 * (work.due || 0)).toLocaleString(pageLanguage(), /** @type {object} */ (options));
    const isLate = work.isOverdue && ["new", "in-progress"].includes(work.state);
    const [attempt, limit] = [Math.max(1, work.attempt), work.attempts];
    const facts = [
      work.summary,
      tr(`Pass mark: ${work.pass}%`, `及格线：${work.pass}%`),
      work.due && tr(`Due ${due}${isLate ? " (late)" : ""}`, `截止时间：${due}${isLate ? "（已过期）" : ""}`),
      limit
        ? tr(`Attempt ${attempt} of ${limit}`, `第 ${attempt} 次作答，共 ${limit} 次机会`)
        : attempt > 1 && tr(`Attempt ${attempt}`, `第 ${attempt} 次作答`),
    ];
    const warning = tr(
      "Start the exam? You have one attempt, and the clock keeps running if you leave.",
      "要开始考试吗？只有一次机会，离开后仍会继续计时。"
    );
    const start = () => (!work.isTimed || confirm(warning)) && this.start(work.session);
    const restart = () => confirm(restartWarning()) && this.start(work.session);
    const isOpen = work.state === "in-progress";
    return el(
      "li",
      { class: "course-card course-assignment", "data-session": work.session },
      el("div", null, el("h3", null, work.title), el("p", { class: "muted" }, facts.filter(Boolean).join(" · "))),
      courseState(work),
      work.canRestart && tutorButton(tr("Start over", "从头开始"), restart),
      work.state === "new"
        ? tutorButton(tr("Start", "开始"), start, { class: "primary" })
        : el(
            "a",
            { class: isOpen ? "button primary" : "button", href: tutorAddress(work.session) },
            isOpen ? tr("Continue", "继续") : tr("View", "查看")
          )
    );
  }

  /** @param {CoursePractice} practice */
  practice({ session, title, canResume, topics, counts, lastPercent }) {
    const topic = el(
      "select",
      { "aria-label": session === "sandbox" ? tr("Cluster", "集群") : tr("Topic", "主题") },
      topics.map(({ id, name }) => el("option", { value: id }, name))
    );
    const count = el(
      "select",
      { "aria-label": tr("Length", "题数"), hidden: counts.length === 0 },
      counts.map((n) => el("option", { value: n }, tr(`${n} ${session === "exam" ? "tasks" : "questions"}`, `${n} 题`)))
    );
    /** @type {Record<string, string>} */
    const purposes = {
      quiz: tr("Check what you remember.", "检验自己记住了多少。"),
      interview: tr("Answer in your own words.", "用自己的话回答面试题。"),
      exam: tr("Solve tasks against the clock.", "限时完成实操任务。"),
      sandbox: tr("Try anything on a cluster.", "在集群里随意尝试。"),
    };
    const warning = tr("Start a new one? You cannot return to the unfinished one.", "要重新开始吗？之后无法回到未完成的这一次。");
    const start = () =>
      (!canResume || confirm(warning)) &&
      this.start(session, { topics: topic.value ? [topic.value] : [], count: Number(count.value) || undefined });
    return el(
      "li",
      { class: "course-card", "data-session": session },
      el(
        "header",
        null,
        el("h3", null, title),
        lastPercent !== null && el("span", { class: "course-state" }, tr(`Last score: ${lastPercent}%`, `上次得分：${lastPercent}%`))
      ),
      el("p", { class: "muted" }, purposes[session]),
      el(
        "div",
        null,
        topic,
        count,
        tutorButton(tr("Start", "开始"), start),
        canResume && el("a", { class: "button primary", href: tutorAddress(session) }, tr("Continue", "继续"))
      )
    );
  }
}

function restartWarning() {
  return tr("Start this lesson over? Your earlier attempt is kept.", "要从头再学这一课吗？之前的作答会保留。");
}

/**
 * The heading and the button that lead to a lesson.
 * @param {CourseLesson} lesson
 */
function courseInvitation({ title, state, isCurrent }) {
  if (isCurrent || state === "in-progress") return [tr(`Continue: ${title}`, `继续：${title}`), tr("Continue this lesson", "继续这一课")];
  if (state === "not-passed") return [tr(`Try again: ${title}`, `再试一次：${title}`), tr("Open this lesson", "打开这一课")];
  return [tr(`Next: ${title}`, `下一课：${title}`), tr("Start this lesson", "开始这一课")];
}
