import { el, pageLanguage, tr } from "../base.js";
import { gradeReason, gradeText } from "./grade.js";
import { reportName, reportScroller, reportStatuses } from "./report.js";

/** @typedef {import("./grid.js").StepGrid} StepGrid */

/** The table of submissions. Its order and its filter also apply to the grids. */
export class StudentTable {
  /**
   * @param {ReportData} data
   * @param {ReportState} state
   * @param {StepGrid[]} grids
   */
  constructor(data, state, grids) {
    this.data = data;
    this.state = state;
    this.statuses = reportStatuses();
    const order = [...this.statuses.keys()];
    /** @type {[string, (row: ReportRow) => string | number | null][]} */
    this.columns = [
      [tr("Student", "学生"), reportName],
      [tr("Status", "状态"), (row) => order.indexOf(row.status)],
      [tr("Score", "得分"), (row) => (row.score === null ? null : row.score / row.maximum)],
      [data.rows.some((row) => row.grade) ? tr("Grade", "成绩") : tr("Credit", "计入"), gradeOrder],
      [tr("Result", "结果"), (row) => (row.passed === null ? null : Number(row.passed))],
      [tr("Time", "用时"), (row) => row.seconds],
      [tr("Remarks", "备注"), (row) => row.remarks[0] || null],
    ];
    this.headers = this.columns.map(([label], index) =>
      el(
        "th",
        { scope: "col" },
        el("button", { type: "button", onclick: () => this.sortBy(index) }, label)
      )
    );
    const body = el("tbody");
    /** @type {{body: HTMLElement, lines: ReportLines}[]} */
    this.tables = [{ body, lines: new Map(data.rows.map((row) => [row, this.line(row)])) }, ...grids];
    this.shown = el("span", { role: "status", class: "note" });
    const input = el("input", { type: "search", value: state.filter, autocomplete: "off" });
    input.addEventListener("input", () => {
      state.filter = input.value;
      this.applyFilter();
    });
    const title = data.byStudent ? tr("Students", "学生") : tr("Submissions", "提交情况");
    this.filter = el(
      "div",
      { class: "filter" },
      el("label", null, tr("Filter by name or ID", "按姓名或学号筛选"), input),
      this.shown,
      el(
        "nav",
        null,
        el("a", { href: "#students" }, title),
        grids.length > 0 && el("a", { href: `#${grids[0].element.id}` }, tr("Steps", "各步骤情况"))
      )
    );
    const replay = el("th", { scope: "col", class: "replay" }, tr("Replay", "回放"));
    this.element = el(
      "section",
      { id: "students", class: "card" },
      el("h2", null, title),
      reportScroller(
        title,
        el("table", null, el("thead", null, el("tr", null, this.headers, replay)), body)
      )
    );
    this.applyOrder();
    this.applyFilter();
  }

  /** @param {ReportRow} row */
  line(row) {
    const name = reportName(row);
    const isMixed = this.data.groups.length > 1;
    const result = row.passed ? tr("✓ Passed", "✓ 通过") : tr("✗ Not passed", "✗ 未通过");
    const isPending = row.passed === null && row.flags.includes("in-progress");
    const noResult = row.flags.includes("not-graded") ? tr("Not graded", "未评分") : "–";
    const seconds = row.seconds || 0;
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
    const label = tr(`Replay: ${name}`, `回放：${name}`);
    return el(
      "tr",
      null,
      el(
        "th",
        { scope: "row", title: row.file || null },
        el("bdi", null, name),
        isMixed &&
          row.group !== null &&
          el("div", { class: "note" }, tr(...this.data.groups[row.group].title))
      ),
      el("td", null, el("span", { class: `status ${row.status}` }, this.statuses.get(row.status))),
      el(
        "td",
        { class: "number" },
        row.score === null
          ? "–"
          : el(row.credited ? "span" : "s", null, `${row.score}/${row.maximum}`),
        row.score !== null &&
          !row.credited &&
          el("span", { class: "visually-hidden" }, tr(" (not credited)", "（不计分）")),
        row.percent !== null && el("div", { class: "note" }, `${row.percent}%`),
        typeof row.scoreAtDeadline === "number" &&
          el(
            "div",
            { class: "note" },
            tr(`${row.scoreAtDeadline} at the deadline`, `截止时 ${row.scoreAtDeadline} 分`)
          )
      ),
      row.grade ? el("td", null, gradeText(row.grade)) : el("td", { class: "number" }, row.credit === null ? "–" : `${row.credit}%`),
      row.passed === null
        ? el("td", null, isPending ? tr("In progress", "进行中") : noResult)
        : el("td", { class: row.passed ? "result passed" : "result" }, result),
      el("td", { class: "number" }, row.seconds === null ? "–" : time),
      el(
        "td",
        { class: "remarks", lang: this.data.language },
        row.grade && gradeReason(row.grade),
        row.remarks.filter((remark) => !row.grade?.reason.includes(remark)).map((remark) => el("div", null, remark)),
        row.suggestion.map((line) => el("div", { class: "note" }, line)),
        row.file !== name && !row.replay && el("div", { class: "note" }, row.file),
        row.others.map(({ file, replay }) =>
          el("div", { class: "note" }, tr("Other attempt: ", "其他作答："), replay ? el("a", { href: replay }, file) : file)
        )
      ),
      el(
        "td",
        { class: "replay" },
        row.replay && el("a", { href: row.replay, "aria-label": label }, tr("Replay", "回放"))
      )
    );
  }

  /** @param {number} column */
  sortBy(column) {
    this.state.isDescending = column === this.state.column && !this.state.isDescending;
    this.state.column = column;
    this.applyOrder();
  }

  applyOrder() {
    const { column, isDescending } = this.state;
    this.headers.forEach((header, index) => {
      if (index !== column) header.removeAttribute("aria-sort");
      else header.setAttribute("aria-sort", isDescending ? "descending" : "ascending");
    });
    const rows = reportSorted(this.data.rows, this.columns[column][1], isDescending);
    for (const { body, lines } of this.tables) {
      body.replaceChildren();
      for (const row of rows) {
        const line = lines.get(row);
        if (line) body.append(line);
      }
    }
  }

  applyFilter() {
    const wanted = this.state.filter.trim();
    const { rows } = this.data;
    const matches = new Set(rows.filter((row) => reportMatches(reportName(row), wanted)));
    for (const { lines } of this.tables) {
      for (const [row, line] of lines) line.hidden = !matches.has(row);
    }
    this.shown.textContent = wanted
      ? tr(`Showing ${matches.size} of ${rows.length}`, `显示 ${matches.size} 行，共 ${rows.length} 行`)
      : "";
  }
}

/**
 * Held grades sort first, because they need the teacher.
 * @param {ReportRow} row
 */
function gradeOrder({ grade, credit }) {
  if (!grade) return credit;
  return grade.state === "held" ? -1 : grade.percent;
}

/**
 * Sorts a copy. Items without a key come last in both directions.
 * @template T
 * @param {T[]} items
 * @param {(item: T) => string | number | null} keyOf
 * @param {boolean} isDescending
 */
export function reportSorted(items, keyOf, isDescending) {
  const collator = new Intl.Collator(pageLanguage(), { numeric: true });
  const keyed = items.map((item) => ({ item, key: keyOf(item) }));
  keyed.sort(({ key: a }, { key: b }) => {
    if (a === null || b === null) return Number(a === null) - Number(b === null);
    const order = typeof a === "number" ? a - Number(b) : collator.compare(a, String(b));
    return isDescending ? -order : order;
  });
  return keyed.map(({ item }) => item);
}

/**
 * @param {string} name
 * @param {string} filter
 */
export function reportMatches(name, filter) {
  /** @type {(text: string) => string} */
  const folded = (text) => text.normalize("NFKC").toLowerCase().trim();
  return folded(name).includes(folded(filter));
}
