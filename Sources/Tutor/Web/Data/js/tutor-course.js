"use strict";

/** The course page: assignments, due reviews, lessons and practice. */
class CoursePage {
  /** @param {TutorClient} client */
  constructor(client) {
    this.client = client;
    this.title = el("h1", null, "kubestep");
    this.main = el("main", { class: "course" });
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
    const core = course.lessons.filter((lesson) => lesson.isCore);
    const others = course.lessons.filter((lesson) => !lesson.isCore);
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
    this.main.replaceChildren();
    fillElement(this.main, null, [
      course.isExamInProgress
        ? el(
            "p",
            { class: "course-card course-next" },
            tr("Your exam is running. Everything else opens when you submit it.", "考试正在进行，交卷后才能使用其他内容。")
          )
        : this.progress(course.lessons),
      course.dueReviews > 0 && this.review(course.dueReviews),
      section(tr("Assignments", "作业"), "", [...course.assignments.map((row) => this.assignment(row)), ...broken]),
      section(tr("Core track", "核心课程"), "course-lessons", core.map(courseLesson)),
      section(
        core.length > 0 ? tr("Deeper lessons", "进阶课程") : tr("Lessons", "课程"),
        "course-lessons",
        others.map(courseLesson)
      ),
      section(tr("Practice", "练习"), "course-practice", course.practice.map((row) => this.practice(row))),
    ]);
  }

  /** @param {CourseLesson[]} lessons */
  progress(lessons) {
    const next = lessons.find((lesson) => lesson.isNext);
    const done = lessons.filter((lesson) => lesson.state === "passed").length;
    const count = tr(`${done} of ${lessons.length} lessons done`, `已完成 ${done}/${lessons.length} 课`);
    return el(
      "section",
      { class: "course-card course-next" },
      el(
        "div",
        null,
        next && el("h3", null, tr(`Next: ${next.title}`, `下一课：${next.title}`)),
        el("p", { class: "muted" }, count),
        el("progress", { value: done, max: lessons.length, "aria-label": count })
      ),
      next &&
        el(
          "a",
          { class: "button primary", href: tutorAddress(next.session) },
          next.state === "new" ? tr("Start this lesson", "开始这一课") : tr("Continue this lesson", "继续这一课")
        )
    );
  }

  /** @param {number} count */
  review(count) {
    const text = tr(`${count} ${count === 1 ? "question is" : "questions are"} due for review`, `有 ${count} 道题需要复习`);
    return el(
      "section",
      { class: "course-card course-next" },
      el("div", null, el("h3", null, text)),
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
      courseState(work, ""),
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
  practice({ session, title, canResume, topics, counts }) {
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
    const warning = tr("Start a new one? You cannot return to the unfinished one.", "要重新开始吗？之后无法回到未完成的这一次。");
    const start = () =>
      (!canResume || confirm(warning)) &&
      this.start(session, { topics: topic.value ? [topic.value] : [], count: Number(count.value) || undefined });
    return el(
      "li",
      { class: "course-card", "data-session": session },
      el("h3", null, title),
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

/** @param {CourseLesson} lesson */
function courseLesson(lesson) {
  const needs = lesson.needs.filter(Boolean);
  return el(
    "li",
    null,
    el(
      "a",
      { href: tutorAddress(lesson.session) },
      el("span", { class: "course-number" }, lesson.number),
      el("span", { class: "course-title" }, lesson.title),
      courseState(lesson, needs.length > 0 ? tr(`After ${needs.join(", ")}`, `先学 ${needs.join("、")}`) : "")
    )
  );
}

/**
 * @param {CourseWork} work
 * @param {string} untouched What to show before the work has begun.
 */
function courseState({ state, score }, untouched) {
  const names = {
    new: untouched,
    "in-progress": tr("In progress", "进行中"),
    expired: tr("Time is up", "时间已到"),
    passed: tr("Passed", "已通过"),
    "not-passed": tr("Not passed", "未通过"),
  };
  return el("span", { class: "course-state", "data-state": state }, [names[state], score].filter(Boolean).join(" · "));
}
