// What the editor can tell from a text, its path and the command that opened it.

/**
 * The editor turns CRLF into LF, which must not count as a change.
 * @param {string} text
 */
export function withLineFeeds(text) {
  return text.replace(/\r\n?/g, "\n");
}

/** @param {string} word */
export function shellWord(word) {
  return /^[\p{L}\p{N}_./~@%+=:,-]+$/u.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`;
}

/**
 * Finds the command that can open an editor again. There is none if other commands wait behind it.
 * @param {TutorEdit} edit
 * @returns {Pick<Draft, "opener" | "path" | "isObject">}
 */
export function editorOpener(edit) {
  const isObject = edit.name.startsWith("kubectl-edit-");
  const lines = edit.input.text.trimEnd().split("\n");
  // An editor's ID begins with the number of its line.
  const line = parseInt(edit.id, 10) === lines.length ? lines[lines.length - 1] : "";
  const command = (line.split(/&&|;/).pop() || "").trim().replace(/^\$ +/, "");
  const none = { opener: "", path: edit.name, isObject };
  if (/[|&<>$`*?()\\]/.test(command)) return none;
  if (isObject) return /^(\w+=\S+ +)*(sudo +)?(kubectl|k) .*\bedit\b/.test(command) ? { ...none, opener: command } : none;
  const found = /^((?:sudo +)?(?:vim?|nano|emacs|code))(?: +[-+]\S*)* +(?:([^\s'"]+)|'([^']+)'|"([^"]+)")$/.exec(command);
  const path = found ? found[2] || found[3] || found[4] : "";
  return found && path.split("/").pop() === edit.name ? { opener: found[1], path, isObject } : none;
}

/**
 * @param {Draft} draft
 * @returns {DraftFormat}
 */
export function draftFormat({ path, text }) {
  if (/\.ya?ml$/i.test(path)) return "yaml";
  if (/(^|[/.])(docker|container)file(\.(?!dockerignore)[^/]*)?$/i.test(path)) return "dockerfile";
  return /^(#.*\n|---\n|\n)*apiVersion:/.test(text) && !/\.(md|txt)$/.test(path) ? "yaml" : "";
}

/**
 * True for a file that `kubectl apply -f` is meant for, which includes one that is still empty.
 * @param {Draft} draft
 */
export function isManifestFile(draft) {
  const { path, text, base, location } = draft;
  if (draft.isObject || !draft.opener || draftFormat(draft) !== "yaml") return false;
  // The kubelet reads static pods and its configuration by itself.
  if (/^\/(etc|var)\b/.test(path.startsWith("/") || !location ? path : location.folder)) return false;
  if (/(^|\/)(templates\/|(kustomization|Chart|values|(docker-)?compose)\b[^/]*$)/.test(path)) return false;
  if (/^(services:|kind: *(Kustomization|Config|(Cluster|Init|Join|Kube\w+)Configuration)\s*$)/m.test(text)) return false;
  return base.trim() === "" || /^\s*(apiVersion|kind|metadata)\b/m.test(text);
}

/**
 * Reads the prompt's text as a manifest, without a Markdown fence or a common indentation.
 * @param {string} input
 * @returns {{path: string, text: string} | null}
 */
export function pastedManifest(input) {
  const lines = input.trimEnd().split("\n").filter((line) => !/^\s*```/.test(line));
  const content = lines.filter((line) => !/^\s*(#|---\s*$|$)/.test(line));
  const first = /^( *)[A-Za-z]+[:：]/.exec(content[0] || "");
  if (!first || content.length < 2 || !content.some((line) => /^\s*(apiVersion|kind)[:：]/.test(line))) return null;
  const margin = new RegExp(`^ {0,${first[1].length}}`);
  const text = `${lines.map((line) => line.replace(margin, "")).join("\n").replace(/^\n+/, "")}\n`;
  const words = [/^ +name: *["']?(\w[\w.-]{0,62})/m, /^kind: *(\w{1,40})/m].map((key) => (key.exec(text) || [])[1]);
  return { path: `${words.filter(Boolean).join("-").toLowerCase() || "manifest"}.yaml`, text };
}

/**
 * An object's text without what changes by itself.
 * @param {string} text
 */
export function authoredPart(text) {
  return text.replace(/^#.*\n|^ +"?(resourceVersion|generation)"?: .*\n|^( {2})?status:\n(\2 .*\n)*/gm, "");
}

/**
 * Gives an edited object the resource versions of its latest text, so that a new status is no conflict.
 * @param {string} text
 * @param {string} latest
 */
export function withResourceVersions(text, latest) {
  const version = /resourceVersion"?: "\d+"/g;
  const versions = [...(latest.match(version) || [])];
  return text.replace(version, (old) => versions.shift() || old);
}

/**
 * True if an input has gone on to another editor. A restarted server begins again with the first.
 * @param {string} id
 * @param {string | undefined} answered
 */
export function isLaterEditor(id, answered) {
  if (answered === undefined) return false;
  const [[line, round], [lastLine, lastRound]] = [id, answered].map((text) => text.split("-").map(Number));
  return line > lastLine || (line === lastLine && round > lastRound);
}
