import { el, tr } from "../base.js";
import { reportName, reportScroller } from "./report.js";

/**
 * @param {ReportCell} cell
 * @returns {ReportLevel}
 */
function reportLevel([, outcome, attempts, hints, sawSolution]) {
  if (sawSolution) return "stuck";
  if (outcome === "mispredicted") return outcome;
  if (outcome === "passed") return attempts > 1 || hints > 0 ? "helped" : "solved";
  if (outcome === "earlier" || outcome === "unchecked" || (outcome === "open" && attempts + hints === 0)) return "open";
  return "stuck";
}

/**
 * The symbol and the label of each outcome. `helped` and `solution` refine `passed`.
 * @returns {Record<ReportOutcome | "helped" | "solution", [string, string, ReportLevel]>}
 */
function reportSymbols() {
  return {
    passed: ["✓", tr("Done unaided", "独立完成"), "solved"],
    helped: ["◐", tr("Done with hints or retries", "借助提示或多次尝试完成"), "helped"],
    solution: ["◆", tr("Viewed the solution", "查看了解答"), "stuck"],
    failed: ["✗", tr("Failed", "未通过"), "stuck"],
    skipped: ["»", tr("Skipped", "跳过"), "stuck"],
    stopped: ["■", tr("Stopped here", "停在此处"), "stuck"],
    mispredicted: ["≠", tr("Wrong prediction", "预测错误"), "mispredicted"],
    open: ["·", tr("Not done", "未完成"), "open"],
    unchecked: ["?", tr("Could not be checked", "未能检查"), "open"],
    earlier: ["↩", tr("Done in another session", "在其他会话中完成"), "open"],
  };
}

/** The students of one lesson, quiz or exam by its steps. `StudentTable` fills in its rows. */
export class StepGrid {
  /**
   * @param {ReportGroup} group
   * @param {ReportRow[]} rows
   * @param {string} id The element's ID.
   */
  constructor(group, rows, id) {
    this.group = group;
    this.symbols = reportSymbols();
    /** @type {Set<string>} */
    this.usedSymbols = new Set();
    this.columns = StepGrid.columns(group, rows);
    this.positions = new Map(this.columns.map((column, position) => [column.index, position]));
    /** @type {ReportLines} */
    this.lines = new Map(rows.map((row) => [row, this.line(row)]));
    this.body = el("tbody");
    const title = tr(`Steps: ${group.title[0]}`, `各步骤情况：${group.title[1]}`);
    this.element = el(
      "section",
      { id, class: "card grid" },
      el("h2", null, title),
      this.legend(),
      reportScroller(title, el("table", null, this.head(), this.totals(), this.body)),
      rows.some((row) => !row.counted) &&
        el(
          "p",
          { class: "note" },
          tr(
            "* Modified or made with --solve, and left out of the totals.",
            "* 记录被修改过或使用了 --solve，不计入合计。"
          )
        )
    );
  }

  /**
   * Counts the results of each step. Steps that only show something get a column if a student
   * stopped there.
   * @param {ReportGroup} group
   * @param {ReportRow[]} rows
   */
  static columns(group, rows) {
    /** @type {ReportColumn[]} */
    const columns = group.steps.map((step, index) => {
      const levels = { solved: 0, helped: 0, stuck: 0, mispredicted: 0, open: 0 };
      return { step, index, levels, reached: 0, hints: 0, solutions: 0 };
    });
    const stops = new Set();
    for (const row of rows) {
      for (const cell of row.cells) {
        const [step, outcome, , hints, sawSolution] = cell;
        if (outcome === "stopped") stops.add(step);
        if (!row.counted) continue;
        const [column, level] = [columns[step], reportLevel(cell)];
        column.levels[level] += 1;
        column.reached += Number(level !== "open");
        column.hints += hints;
        column.solutions += Number(sawSolution);
      }
    }
    return columns.filter(
      ({ step, index }) => !["text", "walk"].includes(step.kind) || stops.has(index)
    );
  }

  head() {
    const kinds = new Map([
      ["task", tr("Task", "任务")],
      ["question", tr("Question", "问答")],
      ["predict", tr("Prediction", "预测")],
      ["text", tr("Reading", "阅读")],
      ["walk", tr("Demo", "演示")],
      ["interview", tr("Interview", "面试")],
      ["follow-up", tr("Follow-up", "追问")],
      ["self-assessment", tr("Self-assessment", "自评")],
    ]);
    const headers = this.columns.map(({ step, index }) =>
      el(
        "th",
        {
          scope: "col",
          class: step.kind === "predict" ? "prediction" : "step",
          title: `${tr(...step.title)} (${step.id})`,
        },
        el(
          "div",
          { class: "note" },
          `${index + 1} `,
          el("span", { class: step.kind === "predict" && "visually-hidden" }, kinds.get(step.kind))
        ),
        el("div", { class: "title" }, tr(...step.title))
      )
    );
    return el("thead", null, el("tr", null, el("th", { scope: "col" }, tr("Student", "学生")), headers));
  }

  totals() {
    /** @type {[string, ReportLevel | null, (column: ReportColumn) => number][]} */
    const totals = [
      [tr("Reached", "到达人数"), null, (column) => column.reached],
      [tr("Got stuck", "卡住"), "stuck", (column) => column.levels.stuck],
      [tr("Hints or retries", "提示或多次尝试"), "helped", (column) => column.levels.helped],
      [tr("Wrong prediction", "预测错误"), "mispredicted", (column) => column.levels.mispredicted],
      [tr("Hints shown", "提示次数"), null, (column) => column.hints],
      [tr("Solutions viewed", "查看解答次数"), null, (column) => column.solutions],
    ];
    const lines = totals
      .filter(([, , count]) => this.columns.some(count))
      .map(([label, level, count]) =>
        el(
          "tr",
          null,
          el("th", { scope: "row" }, label),
          this.columns
            .map(count)
            .map((value) => el("td", { class: value ? level : "open" }, value))
        )
      );
    return el("tbody", { class: "totals" }, lines);
  }

  legend() {
    const symbols = Object.entries(this.symbols)
      .filter(([key]) => this.usedSymbols.has(key))
      .map(([, [symbol, label, level]]) => el("li", null, el("b", { class: level }, symbol), label));
    return el(
      "ul",
      { class: "legend" },
      symbols,
      el("li", null, el("b", null, "×2"), tr("Attempts", "尝试次数")),
      el("li", null, el("b", null, "?1"), tr("Hints", "提示次数")),
      this.columns.some(({ step }) => step.kind === "predict") &&
        el("li", { class: "note" }, tr("Narrow columns are predictions.", "窄列为预测题。")),
      el("li", { class: "note replay" }, tr("A cell opens its step in the replay.", "点击单元格可回放该步骤。"))
    );
  }

  /** @param {ReportRow} row */
  line(row) {
    const name = el("bdi", null, reportName(row));
    const line = el("tr", null, el("th", { scope: "row", title: row.file }, name, !row.counted && " *"));
    let next = 0;
    // One cell spans the questions that a student was not asked, so a large bank stays cheap.
    /** @type {(position: number) => void} */
    const skipTo = (position) => {
      if (position > next) line.append(el("td", { colspan: position - next }));
      next = position + 1;
    };
    for (const cell of [...row.cells].sort((a, b) => a[0] - b[0])) {
      const position = this.positions.get(cell[0]);
      if (position === undefined || position < next) continue;
      skipTo(position);
      line.append(this.cell(row, cell));
    }
    skipTo(this.columns.length);
    return line;
  }

  /**
   * @param {ReportRow} row
   * @param {ReportCell} cell
   */
  cell(row, cell) {
    const [index, outcome, attempts, hints, sawSolution, score, maximum] = cell;
    const [step, level] = [this.group.steps[index], reportLevel(cell)];
    /** @type {(keyof ReturnType<typeof reportSymbols>)[]} */
    const keys = sawSolution ? ["solution"] : [];
    if (!sawSolution || outcome !== "passed") keys.unshift(level === "helped" ? level : outcome);
    for (const key of keys) this.usedSymbols.add(key);
    const facts = [
      ...keys.map((key) => this.symbols[key][1]),
      attempts > 0 && tr(`attempts: ${attempts}`, `尝试 ${attempts} 次`),
      hints > 0 && tr(`hints: ${hints}`, `提示 ${hints} 次`),
      maximum > 0 && tr(`points: ${score}/${maximum}`, `得分 ${score}/${maximum}`),
    ];
    const label = facts.filter(Boolean).join(tr(", ", "，"));
    const symbol = keys.map((key) => this.symbols[key][0]).join("");
    const counts = [attempts > 1 && `×${attempts}`, hints > 0 && `?${hints}`].filter(Boolean);
    const href =
      row.replay && level !== "open" ? `${row.replay}#step=${encodeURIComponent(step.id)}` : null;
    return el(
      "td",
      { class: level },
      el(
        href ? "a" : "span",
        { href, role: href ? null : "img", title: label, "aria-label": label },
        symbol,
        counts.length > 0 && el("small", null, ` ${counts.join(" ")}`)
      )
    );
  }
}
