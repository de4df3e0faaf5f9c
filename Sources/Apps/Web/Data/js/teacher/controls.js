import { el, fillElement, tr } from "../base.js";
import { base64Of, tutorButton } from "../tutor/base.js";
import { errorText } from "../tutor/client.js";

/** The attributes of a date picker, whose value is in the class's time zone. */
export const TIME_INPUT = { type: "datetime-local", max: "9999-12-31T23:59" };

/**
 * A button that `patchChildren` can tell from its siblings.
 * @param {string} key
 * @param {Child} label
 * @param {() => void} action
 * @param {Attributes} [attributes]
 */
export function teacherButton(key, label, action, attributes) {
  return tutorButton(label, action, { "data-key": key, ...attributes });
}

/**
 * Names a control that every row has.
 * @param {string} label
 * @param {string} subject
 */
export function labelFor(label, subject) {
  return { "aria-label": label + tr(": ", "：") + subject };
}

/**
 * @param {string} key
 * @param {string} label
 * @param {string} subject
 * @param {() => void} action
 */
export function rowButton(key, label, subject, action) {
  return teacherButton(key, label, action, labelFor(label, subject));
}

/** @param {string | null} text */
export function problemText(text) {
  return el("p", { class: "problem", role: "alert", "data-key": "problem" }, text || null);
}

/** @param {string} text */
export function workingText(text) {
  return el("p", { class: "row", role: "status", "data-key": "working" }, el("progress", { "aria-hidden": true }), text);
}

/**
 * @param {string} id
 * @param {string} title
 * @param {...Child} children
 */
export function teacherCard(id, title, ...children) {
  return el("section", { id, class: "card", "data-key": id }, el("h2", null, title), children);
}

/**
 * A table whose rows become lists of labeled values on a narrow screen.
 * @param {string} title
 * @param {string[]} labels
 * @param {{key: string, cells: Child[], kind?: string}[]} rows The first cell names the row.
 * @param {HTMLElement[]} [headers]
 */
export function teacherTable(title, labels, rows, headers = labels.map((label) => el("th", { scope: "col" }, label))) {
  const lines = rows.map(({ key, cells: [name, ...cells], kind }) =>
    el(
      "tr",
      { "data-key": key, class: kind },
      el("th", { scope: "row" }, name),
      cells.map((cell, index) => el("td", { "data-label": labels[index + 1] }, cell))
    )
  );
  const head = el("thead", null, el("tr", null, headers));
  return el("table", { class: "teacher-table", "aria-label": title }, head, el("tbody", null, lines));
}

/**
 * A labeled control, with its help and the server's objection to it.
 * @param {string} label
 * @param {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} control
 * @param {TeacherSaved["problem"]} problem
 * @param {string} [help]
 */
export function teacherField(label, control, problem, help) {
  const id = `field-${control.name}`;
  const message = problem && problem.field === control.name ? problem.message : null;
  fillElement(control, { id, "aria-describedby": `${id}-help`, "aria-invalid": message !== null }, []);
  return el(
    "div",
    { class: `field ${id}`, "data-key": id },
    el("label", { for: id }, label),
    control,
    el("div", { id: `${id}-help` }, problemText(message), help && el("div", { class: "note" }, help))
  );
}

/**
 * Adds a hidden file input to the page.
 * @param {(file: {name: string, base64: string} | null, problem: string) => void} receive
 */
export function filePicker(receive, accept = ".csv,.tsv,.txt,text/csv") {
  const picker = el("input", { type: "file", accept, hidden: true });
  picker.addEventListener("change", async () => {
    const file = picker.files?.[0];
    if (!file) return;
    picker.value = "";
    try {
      if (file.size === 0) throw new Error(tr("The file is empty.", "文件是空的。"));
      // In Base64, this is just below the limit of a request.
      if (file.size > 1.4 * 2 ** 20) throw new Error(tr("The size limit is 1.4 MiB.", "文件最大为 1.4 MiB。"));
      receive({ name: file.name, base64: await base64Of(file) }, "");
    } catch (error) {
      receive(null, file.name + tr(": ", "：") + errorText(error));
    }
  });
  return document.body.appendChild(picker);
}

/**
 * The choice of an upload's encoding.
 * @param {string} value empty for UTF-8
 * @param {(encoding: string) => void} choose
 */
export function encodingChoice(value, choose) {
  const encodings = [
    ["", "UTF-8"],
    ["gb18030", tr("GB18030 (Simplified Chinese)", "GB18030（简体中文）")],
    ["big5", tr("Big5 (Traditional Chinese)", "Big5（繁体中文）")],
    ["windows-1252", tr("Windows-1252 (Western European)", "Windows-1252（西欧）")],
    ["windows-1250", tr("Windows-1250 (Central European)", "Windows-1250（中欧）")],
    ["windows-1251", tr("Windows-1251 (Cyrillic)", "Windows-1251（西里尔文）")],
    ["cp932", tr("Shift JIS (Japanese)", "Shift JIS（日文）")],
    ["cp949", tr("EUC-KR (Korean)", "EUC-KR（韩文）")],
  ];
  const options = encodings.map(([name, label]) => el("option", { value: name, selected: name === value }, label));
  const onchange = (/** @type {Event} */ event) => choose(/** @type {HTMLSelectElement} */ (event.target).value);
  return el("label", { class: "encoding", "data-key": "encoding" }, tr("File encoding ", "文件编码 "), el("select", { onchange }, options));
}

/** @param {Element} container */
export function focusProblem(container) {
  /** @type {HTMLElement | null} */
  const field = container.querySelector('[aria-invalid="true"]');
  if (field) field.focus();
}

/** @param {TeacherClass} course */
export function zoneText({ zone, zoneName }) {
  const [english, chinese] = zoneName ? [` (${zoneName})`, `（${zoneName}）`] : ["", ""];
  return tr(`Times are in the class's time zone${english}, now UTC${zone}.`, `时间均按班级时区${chinese}计，当前为 UTC${zone}。`);
}

/**
 * The class's offset from UTC at a Unix time.
 * @param {number} time
 * @param {TeacherClass} course
 */
export function zoneAt(time, course) {
  return (course.earlierZones.find(({ until }) => time < until) ?? course).zone;
}

/**
 * A Unix time as `2027-03-01 18:00:00` in the class's time zone.
 * @param {number} time
 * @param {TeacherClass} course
 */
export function serverTime(time, course) {
  const offset = -Date.parse(`1970-01-01T00:00:00${zoneAt(time, course)}`);
  return new Date(time * 1000 + offset).toISOString().slice(0, 19).replace("T", " ");
}
