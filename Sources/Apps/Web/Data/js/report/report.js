import { el, onLanguage, pageData, pageSwitches, tr } from "../base.js";
import { gradeStates } from "./grade.js";
import { StepGrid } from "./grid.js";
import { reteachingCard } from "./reteach.js";
import { StudentTable } from "./table.js";

/** Starts the index page of `grade --format html`. */
export function startClassReport() {
  /** @type {ReportData} */
  const data = pageData();
  /** @type {ReportState} */
  const state = { column: 0, isDescending: false, filter: "" };
  const heading = el("div");
  const main = el("main");
  const render = () => {
    const title = tr("Class report", "班级报告");
    document.title = [title, data.title || data.assignment].filter(Boolean).join(" · ");
    const facts = [
      data.title,
      data.assignment,
      data.groups.length === 1 && tr(...data.groups[0].title),
      data.due && tr(`due ${data.due}`, `截止时间 ${data.due}`),
    ];
    heading.replaceChildren(el("h1", null, title), el("p", null, facts.filter(Boolean).join(" · ")));
    main.replaceChildren(...reportSections(data, state));
  };
  document.body.append(el("header", null, heading, pageSwitches()), main);
  onLanguage(render);
  render();
}

/**
 * @param {ReportData} data
 * @param {ReportState} state
 */
function reportSections(data, state) {
  /** @type {ReportRow[][]} */
  const members = data.groups.map(() => []);
  for (const row of data.rows) if (row.group !== null) members[row.group].push(row);
  const grids = data.groups
    .map((group, index) => ({ group, rows: members[index] }))
    .sort((a, b) => b.rows.length - a.rows.length)
    .map(({ group, rows }, index) => new StepGrid(group, rows, `steps-${index + 1}`));
  const table = new StudentTable(data, state, grids);
  const scores = reportScores(data);
  return [
    reportSummary(data, scores),
    el(
      "div",
      { class: "overview" },
      scores.length > 0 && scoreDistribution(data, scores),
      grids.length > 0 && hardestSteps(grids)
    ),
    ...(data.reteach?.length ? [reteachingCard(data.reteach)] : []),
    table.filter,
    table.element,
    ...grids.map((grid) => grid.element),
    el(
      "footer",
      null,
      tr(
        `Graded by kubestep ${data.version}. A transcript proves what its inputs earn, but not who typed them or when, unless a class server recorded it.`,
        `由 kubestep ${data.version} 评分。记录只能证明这些输入应得多少分，不能证明由谁输入、何时输入（班级服务器上的记录除外）。`
      )
    ),
  ];
}

/**
 * The percentages that belong in the statistics, in ascending order: the students' final grades, or else the verified
 * scores of the files.
 * @param {ReportData} data
 */
function reportScores({ rows, byStudent }) {
  /** @type {(row: ReportRow) => number | null} */
  const percent = (row) => {
    if (byStudent) return row.hasStudent && row.grade ? row.grade.percent : null;
    return row.credited && row.score !== null && !row.flags.includes("in-progress") ? row.percent : null;
  };
  return rows.flatMap((row) => percent(row) ?? []).sort((a, b) => a - b);
}

/** @param {ReportRow} row */
export function reportName(row) {
  return [row.id, row.name].filter(Boolean).join(" ") || row.file;
}

/**
 * The statuses with their labels, in the order in which they sort.
 * @returns {Map<ReportStatus, string>}
 */
export function reportStatuses() {
  return new Map([
    ["verified", tr("Verified", "已验证")],
    ["unverified", tr("Unverified", "无法验证")],
    ["wrong-assignment", tr("Wrong assignment", "与作业不符")],
    ["modified", tr("Modified", "已被修改")],
    ["unreadable", tr("Unreadable", "无法读取")],
    ["missing", tr("Missing", "未提交")],
  ]);
}

/**
 * @param {ReportData} data
 * @param {number[]} scores
 */
function reportSummary({ rows, byStudent }, scores) {
  const members = byStudent ? rows.filter((row) => row.hasStudent) : rows;
  /** @type {(test: (row: ReportRow) => boolean) => number} */
  const count = (test) => members.filter(test).length;
  /** @type {(label: string, value: string | number, name?: string) => HTMLElement} */
  const figure = (label, value, name) => el("div", { class: name }, el("dt", null, label), el("dd", null, value));
  const middle = (scores.length - 1) / 2;
  const median = Number(((scores[Math.floor(middle)] + scores[Math.ceil(middle)]) / 2).toFixed(1));
  const held = rows.filter((row) => row.grade?.state === "held").length;
  /** @type {[string, number][]} */
  const counts = [];
  if (byStudent) {
    for (const [state, label] of Object.entries(gradeStates())) {
      if (state !== "held") counts.push([label, count((row) => row.grade?.state === state)]);
    }
    counts.push([tr("Files without a student", "无法对应到学生的文件"), rows.length - members.length]);
  } else {
    for (const [status, label] of reportStatuses()) counts.push([label, count((row) => row.status === status)]);
    counts.push([tr("In progress", "进行中"), count((row) => row.flags.includes("in-progress"))]);
  }
  counts.push([tr("Not graded", "未评分"), count((row) => row.flags.includes("not-graded"))]);
  counts.push([tr("Late", "迟交"), count((row) => row.flags.includes("late"))]);
  counts.push([tr("Duplicate", "重复"), count((row) => row.flags.includes("duplicate"))]);
  return el(
    "section",
    { id: "summary", "aria-label": tr("Summary", "概览") },
    el(
      "dl",
      null,
      byStudent && figure(tr("Waiting for your decision", "等待你决定"), held, held > 0 ? "waiting" : undefined),
      figure(tr("Passed", "通过"), `${count((row) => row.passed === true)}/${members.length}`),
      scores.length > 0 && figure(byStudent ? tr("Median grade", "成绩中位数") : tr("Median score", "得分中位数"), `${median}%`),
      counts.filter(([, value]) => value > 0).map(([label, value]) => figure(label, value))
    )
  );
}

/**
 * A histogram in steps of 10 percent, with full marks in a bar of their own.
 * @param {ReportData} data
 * @param {number[]} scores
 */
function scoreDistribution({ rows, byStudent }, scores) {
  const bins = Array.from({ length: 11 }, () => 0);
  for (const percent of scores) bins[Math.min(10, Math.floor(percent / 10))] += 1;
  const marks = [...new Set(rows.filter((row) => row.score !== null).map((row) => row.passMark))];
  const mark = marks.length === 1 ? marks[0] : null;
  const highest = Math.max(...bins);
  const bars = bins.map((count, index) => {
    const low = index * 10;
    const range = index === 10 ? "100%" : `${low}–${low + 9}%`;
    const isBelow = mark !== null && Math.min(100, low + 9) < mark;
    const bar = el("span", { class: isBelow ? "bar below" : "bar" });
    bar.style.setProperty("--share", String(count / highest));
    return el(
      "li",
      { title: `${range}: ${count}` },
      el("span", { class: "visually-hidden" }, `${range}: `),
      el("span", { class: count ? "count" : "visually-hidden" }, count),
      bar,
      el("span", { class: "tick", "aria-hidden": true }, low)
    );
  });
  return el(
    "section",
    { id: "distribution", class: "card" },
    el("h2", null, byStudent ? tr("Grade distribution", "成绩分布") : tr("Score distribution", "得分分布")),
    el(
      "p",
      { class: "note" },
      byStudent
        ? tr(`Final grades in percent (${scores.length} in all).`, `已确定的成绩，按百分制计，共 ${scores.length} 人。`)
        : tr(`Verified scores in percent (${scores.length} in all).`, `已验证的得分，按百分制计，共 ${scores.length} 份。`),
      mark !== null &&
        tr(` Hatched bars are below the pass mark of ${mark}%.`, `斜线柱低于及格线 ${mark}%。`)
    ),
    el("ol", { class: "histogram" }, bars)
  );
}

/**
 * The steps that the most students did not solve unaided at the first attempt.
 * @param {StepGrid[]} grids
 */
export function hardestSteps(grids) {
  /** @type {(column: ReportColumn) => number} */
  const troubled = (column) => column.levels.stuck + column.levels.helped;
  const hardest = grids
    .flatMap((grid) => grid.columns.map((column) => ({ grid, column })))
    .filter(({ column }) => troubled(column) > 0)
    .sort(
      ({ column: a }, { column: b }) => troubled(b) - troubled(a) || b.levels.stuck - a.levels.stuck
    )
    .slice(0, 4);
  const items = hardest.map(({ grid, column }) => {
    const { stuck, helped } = column.levels;
    const segments = [stuck, helped].map((count, index) => {
      const segment = el("span", { class: index ? "helped" : "stuck" });
      segment.style.width = `${(count * 100) / column.reached}%`;
      return segment;
    });
    return el(
      "li",
      null,
      el("a", { href: `#${grid.element.id}` }, tr(...column.step.title)),
      grids.length > 1 && el("span", { class: "note" }, ` · ${tr(...grid.group.title)}`),
      el("div", { class: "meter", "aria-hidden": true }, segments),
      el(
        "div",
        { class: "note" },
        tr(`Of ${column.reached}: `, `${column.reached} 人中，`),
        [
          stuck && tr(`${stuck} got stuck`, `${stuck} 人卡住`),
          helped && tr(`${helped} needed hints or retries`, `${helped} 人用了提示或多次尝试`),
        ]
          .filter(Boolean)
          .join(tr(", ", "，"))
      )
    );
  });
  return el(
    "section",
    { id: "hardest", class: "card" },
    el("h2", null, tr("Hardest steps", "最难的步骤")),
    items.length > 0
      ? el("ol", null, items)
      : el("p", { class: "note" }, tr("Nobody got stuck or needed help.", "没有人卡住或需要帮助。")),
    items.length > 0 &&
      el(
        "p",
        { class: "note" },
        tr(
          "Stuck means failed, skipped, stopped or viewed the solution.",
          "“卡住”指未通过、跳过、中途停止或查看了解答。"
        )
      )
  );
}

/**
 * Wraps a table so that it scrolls sideways, also by keyboard.
 * @param {string} label
 * @param {HTMLTableElement} table
 */
export function reportScroller(label, table) {
  table.setAttribute("aria-label", label);
  return el("div", { class: "scroller", tabindex: 0, role: "group", "aria-label": label }, table);
}
