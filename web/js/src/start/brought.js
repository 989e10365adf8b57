// Catches the files and errors that people paste or drop, and hands them to the workspace (web/src/workspace.rs).
// They may hold passwords, so they must not reach the editor: its text is stored, and goes into the address.
import { choose, filesIn } from "./folders.js";

/** This much of a text decides what it is. */
const LENGTH_MAX = 100_000;

/**
 * A file's text, as `Text::decode` reads it. `Blob.text()` would ignore a byte order mark of UTF-16.
 * @param {Blob} file
 * @returns {Promise<string>}
 */
export function textOf(file) {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(file, "utf-8");
  });
}

/**
 * Whether the cursor is in a comment, or where a statement goes on, as in `expect errors of web include `.
 * @param {Element} editor
 */
function isWithinLine(editor) {
  const range = new Range();
  const { anchorNode, anchorOffset = 0 } = getSelection() ?? {};
  const line = (anchorNode instanceof Element ? anchorNode : anchorNode?.parentElement)?.closest(".cm-line");
  if (line && anchorNode) {
    range.setStart(line, 0);
    range.setEnd(anchorNode, anchorOffset);
  }
  const before = editor instanceof HTMLTextAreaElement ? editor.value.slice(0, editor.selectionStart) : range.toString();
  return /#|\S[ =]+$/.test(before.slice(before.lastIndexOf("\n") + 1));
}

/**
 * Listens for as long as there is a page.
 * @param {(brought: File[] | string) => void} take
 * @param {(text: string) => boolean} isForEditor Whether a text is a script, a part of one, a link or a lesson.
 * @param {(text: string) => boolean} isQuestion Whether a text is one line that reads as an error or a question.
 */
export function catchFiles(take, isForEditor, isQuestion) {
  /** @param {string} text */
  const isForeign = (text) => !isForEditor(text.slice(0, LENGTH_MAX));
  /**
   * Whether a text that is pasted or dropped there is for the readers.
   * @param {string} text
   * @param {Element} target
   */
  const isForReaders = (text, target) => {
    const field = target.closest("input, textarea, [contenteditable=true]");
    if (document.querySelector(".workspace") && (!field || field.matches(".source .more"))) return text.trim() !== "";
    const hasLines = text.trim().includes("\n");
    // A symptom can begin like a statement: "consumer stops when ...".
    if (!field) return hasLines || /^\S+(?: [a-z]+){4}/.test(text) || isForeign(text) || isQuestion(text);
    if (target.closest(".editor")) return isForeign(text) || (isQuestion(text) && !isWithinLine(target));
    return hasLines && target.closest(".presets .find") !== null;
  };
  /**
   * @param {Event} event
   * @param {DataTransfer | null} data
   */
  const bring = (event, data) => {
    const target = event.target instanceof Element ? event.target : document.body;
    const [files, text] = [[...(data?.files ?? [])], data?.getData("text/plain") ?? ""];
    const isTaken = isForReaders(text, target);
    // Some programs copy a picture of the text along with it.
    const isAlone = files.length === 1 && (event.type === "drop" || text === "");
    const brought = isTaken && event.type === "paste" ? [] : files.filter(({ type }) => isAlone || !type.startsWith("image/"));
    if (!isTaken && brought.length === 0) return;
    event.preventDefault();
    event.stopPropagation();
    const entries = [...(data?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
    if (entries.some((entry) => entry.isDirectory)) filesIn(entries).then(take);
    else take(brought.length > 0 ? brought : text);
  };
  addEventListener("paste", (event) => bring(event, event.clipboardData), true);
  addEventListener("drop", (event) => bring(event, event.dataTransfer), true);
  addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault());
  return {
    /** @param {boolean} isFolder */
    choose: (isFolder) => choose(isFolder, take),
    /**
     * For "Open a file". False if the page itself is to open it.
     * @param {File} file
     */
    async takeIfForeign(file) {
      if (file.type.startsWith("image/")) return false;
      const isTaken = /\.(?:log|gz)$/.test(file.name) || (!file.name.endsWith(".hw") && isForeign(await textOf(file.slice(0, LENGTH_MAX))));
      if (isTaken) take([file]);
      return isTaken;
    },
  };
}
