import { el, tr } from "../base.js";

/**
 * The table of what the class got wrong at the first try.
 * @param {ReteachingRow[]} rows
 */
export function reteachingCard(rows) {
  const title = tr("What to reteach", "需要重讲的内容");
  const labels = [tr("Topic", "主题"), tr("Right at the first try", "首次答对率"), tr("Most common mistake", "最常见的错误")];
  const note = tr(
    "From first attempts, including predictions. A topic opens the step that teaches it, without any student's work.",
    "依据首次作答统计，包括预测题。点击主题可打开讲解它的步骤，其中不含任何学生的作答。"
  );
  const head = el("thead", null, el("tr", null, labels.map((label) => el("th", { scope: "col" }, label))));
  return el(
    "section",
    { id: "reteach", class: "card", "data-key": "reteach" },
    el("h2", null, title),
    rows.length > 0
      ? [el("p", { class: "note" }, note), el("table", { "aria-label": title }, head, el("tbody", null, rows.map(reteachingRow)))]
      : el("p", { class: "note" }, tr("No graded work has a mistake at the first try.", "已评分的作答中没有首次出错的内容。"))
  );
}

/** @param {ReteachingRow} row */
function reteachingRow({ title, page, step, tries, right, mistake }) {
  const href = page && page + (step ? `#step=${encodeURIComponent(step)}` : "");
  const kind = mistake?.isGoal ? tr("Failed goal", "未达成的目标") : tr("Wrong answer", "错误答案");
  return el(
    "tr",
    null,
    el("th", { scope: "row" }, href ? el("a", { href, target: "_blank" }, tr(...title)) : tr(...title)),
    el("td", { class: "number" }, el("b", null, `${Math.floor((right * 100) / tries)}%`), el("div", { class: "note" }, tr(`${right} of ${tries} ${tries === 1 ? "try" : "tries"}`, `${tries} 次中 ${right} 次`))),
    el(
      "td",
      null,
      mistake
        ? [
            mistake.item && el("div", { class: "note" }, tr(...mistake.item)),
            el("bdi", null, tr(...mistake.text)),
            el("div", { class: "note" }, `${kind} · `, tr(mistake.count === 1 ? "1 student" : `${mistake.count} students`, `${mistake.count} 人`)),
          ]
        : el("span", { class: "note" }, tr("Skipped, or done with help", "跳过或借助了提示"))
    )
  );
}
