import { tr } from "../base.js";
import { authoredPart, editorOpener, shellWord, withLineFeeds, withResourceVersions } from "./editor-text.js";
import { randomID } from "./queue.js";

/** @typedef {import("./session.js").SessionPage} SessionPage */
/** @typedef {import("./base.js").TutorStorage} TutorStorage */

/**
 * The texts in the editor, and the inputs that save them.
 *
 * An editor is a command that waits, as in a terminal. Before another command runs, the page ends it
 * unchanged and keeps the draft. To save, it then types the command again and answers at once.
 */
export class TutorDrafts {
  /**
   * @param {SessionPage} page
   * @param {TutorStorage} storage
   * @param {(notice: () => string) => void} say
   */
  constructor(page, storage, say) {
    this.page = page;
    this.storage = storage;
    this.say = say;
    /** @type {Draft[]} The last one is shown. The others have unsaved changes. */
    this.all = storage.get("drafts") || [];
  }

  /** @returns {Draft | undefined} */
  shown() {
    return this.all[this.all.length - 1];
  }

  /** @param {Draft[]} all */
  store(all = this.all) {
    this.all = all;
    this.storage.set("drafts", all);
  }

  /** @param {Draft} draft */
  show(draft) {
    this.store([...this.all.filter((other) => other !== draft && (other.edit || this.isChanged(other))), draft]);
  }

  /** @param {Draft} draft */
  remove(draft) {
    this.store(this.all.filter((other) => other !== draft));
  }

  /** @param {Draft} draft */
  isChanged(draft) {
    const saved = withLineFeeds(draft.edit && draft.isRetry ? draft.edit.text : draft.base);
    return draft.text !== saved && `${draft.text}\n` !== saved;
  }

  /**
   * A file's path as seen from the current directory.
   * @param {Draft} draft
   */
  pathOf({ path, location }) {
    const { state } = this.page;
    return !location || !state || location.folder === state.folder || /^[/~]/.test(path) ? path : `${location.folder}/${path}`;
  }

  /** @param {Pick<Draft, "path" | "text"> & Partial<Draft>} fields */
  add(fields) {
    const draft = { id: randomID(), base: "", edit: null, opener: "vi", isObject: false, location: null, ...fields };
    this.show(draft);
    return draft;
  }

  /**
   * Follows the server's editor, which another tab may have opened or closed.
   * @param {TutorState} state
   * @returns {boolean} True if an editor has opened.
   */
  update(state) {
    const { editor: edit } = state;
    const { inputs } = this.page.queue;
    if (state.isOver) this.store([]);
    if (state.outcome === "running") return false;
    for (const draft of this.all) {
      if (inputs.some(({ action }) => action && action.draft === draft.id)) continue;
      // A restarted server is at the same position, and runs the command again when it gets the answer.
      const isGone = draft.edit && (edit ? edit.input.id !== draft.edit.input.id : state.position !== draft.edit.input.position);
      if (isGone) draft.edit = null;
      const isLeft = isGone || (!draft.edit && draft.location && draft.location.place !== state.place);
      if (isLeft && !this.isChanged(draft)) this.remove(draft);
    }
    if (!edit || inputs.some(({ id }) => id === edit.input.id)) return false;
    if (this.all.some((draft) => draft.edit && draft.edit.id === edit.id)) return false;
    this.open(edit, { place: state.place, folder: state.folder });
    return true;
  }

  /**
   * @param {TutorEdit} edit
   * @param {NonNullable<Draft["location"]>} location
   */
  open(edit, location) {
    const found = editorOpener(edit);
    const text = withLineFeeds(edit.text);
    const waiting = this.all.find((draft) => draft.edit);
    if (waiting && waiting.isObject && found.isObject) {
      this.show(Object.assign(waiting, { edit, text, isRetry: true, written: undefined }));
      return this.say(() => tr("kubectl refused the change. The comments at the top say why.", "kubectl 拒绝了这次修改，原因见开头的注释。"));
    }
    if (waiting) waiting.edit = null;
    const known = this.all.find(
      (draft) =>
        draft.location &&
        draft.location.place === location.place &&
        (found.isObject ? draft.opener === found.opener : this.pathOf(draft) === found.path)
    );
    if (known && this.isChanged(known)) {
      this.show(Object.assign(known, found, { edit, location, isRetry: false }));
      return this.say(() => tr("Your unsaved changes are still here.", "未保存的修改仍在这里。"));
    }
    this.add({ ...found, edit, location, text, base: edit.text });
    this.say(() => "");
  }

  /**
   * @param {Draft} draft
   * @param {DraftAction["then"]} then
   */
  save(draft, then, text = draft.text) {
    const { queue, state } = this.page;
    if (!state || queue.inputs.some(({ action }) => action && action.draft === draft.id && action.text !== undefined)) return;
    const isChanged = this.isChanged({ ...draft, text });
    if (!isChanged && then === "close") return this.discard(draft);
    // Like vi and nano, it ends the last line.
    const action = { draft: draft.id, then, text: isChanged ? text.replace(/([^\n])$/, "$1\n") : draft.base };
    if (draft.edit && !queue.inputs.some(({ editor }) => editor)) return queue.putFirst(this.answer(draft.edit, action));
    if (!state.isAtShell || (draft.location && draft.location.place !== state.place)) {
      return this.say(() => tr("Not saved. First return to the task or shell in which you opened it.", "未保存。请先回到打开它时所在的任务或 Shell。"));
    }
    const line = draft.isObject && draft.opener ? draft.opener : `${draft.opener || "vi"} ${shellWord(this.pathOf(draft))}`;
    queue.add(line, "text", { ...action, isReopened: true });
  }

  /** @param {Draft} draft */
  discard(draft) {
    const { queue } = this.page;
    this.remove(draft);
    if (draft.edit && !queue.inputs.some(({ editor }) => editor)) {
      queue.putFirst(this.answer(draft.edit, { draft: draft.id, then: "close" }));
    }
  }

  /**
   * The input that ends an editor. It asks before it overwrites a change that the draft lacks.
   * @param {TutorEdit} edit
   * @param {DraftAction} action
   * @returns {TutorInput}
   */
  answer(edit, action) {
    const draft = this.all.find(({ id }) => id === action.draft);
    const unchanged = { ...edit.input, editor: edit.id, edited: edit.text };
    if (!draft || action.text === undefined) return { ...unchanged, action: { ...action, text: undefined } };
    const isRetry = draft.isRetry && !action.isReopened;
    const [before, now, after] = [draft.base, edit.text, action.text].map((text) => (draft.isObject ? authoredPart(text) : text));
    const question = draft.location
      ? tr(`${draftTitle(draft)} has changed since you opened it. Overwrite it?`, `${draftTitle(draft)} 在打开后已被修改。要覆盖吗？`)
      : tr(`${draft.path} exists already. Overwrite it?`, `${draft.path} 已存在。要覆盖吗？`);
    if (!isRetry && now !== before && now !== after && now !== "" && !confirm(question)) {
      this.say(() => tr("Not saved.", "未保存。"));
      return { ...unchanged, action: { ...action, text: undefined, then: "stay" } };
    }
    return { ...unchanged, edited: draft.isObject ? withResourceVersions(action.text, edit.text) : action.text, action };
  }

  /**
   * The input that must precede a command while an editor waits.
   * @returns {TutorInput | "refused" | null}
   */
  makeWay() {
    const draft = this.all.find(({ edit }) => edit);
    if (!draft || !draft.edit) return null;
    return draft.opener ? this.answer(draft.edit, { draft: draft.id, then: "stay" }) : "refused";
  }

  /**
   * Takes note that an input with an action has had its effect.
   * @param {TutorInput} input
   * @param {TutorState} state
   * @returns {string} The line to type next, if any.
   */
  didSend({ action, editor }, state) {
    const draft = action && this.all.find(({ id }) => id === action.draft);
    if (!action || !draft) return "";
    if (state.outcome === "editing" && state.editor && draft.isObject) {
      // `update` takes the new editor for the next round of this one.
      draft.edit = { ...state.editor, id: editor || "" };
      return "";
    }
    draft.edit = null;
    const isDone = state.outcome !== "stale" && editor !== undefined;
    const isSaved = isDone && action.text !== undefined && (state.exit === 0 || !draft.opener);
    if (isDone && (!action.isReopened || (isSaved && !draft.location))) draft.location = { place: state.place, folder: state.folder };
    if (isSaved) draft.base = action.text || "";
    this.store();
    if (action.text === undefined) return "";
    this.say(() => (isSaved ? tr("Saved.", "已保存。") : tr("Not saved. The output says why.", "未保存，原因见输出。")));
    // What was typed during the request is not saved yet.
    if (isSaved && action.then === "close" && (draft.written !== undefined || !this.isChanged(draft))) this.remove(draft);
    return isSaved && action.then === "apply" ? `kubectl apply -f ${shellWord(this.pathOf(draft))}` : "";
  }
}

/** @param {Draft} draft */
export function draftTitle(draft) {
  return draft.isObject && draft.opener ? draft.opener.replace(/^.*?\bedit +/, "") : draft.path;
}
