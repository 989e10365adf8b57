// What the editor does during typing: Tab completes a word, and the page holds the line's errors back.
import { acceptCompletion, completionStatus } from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { ViewPlugin, keymap } from "@codemirror/view";
import { byPage, element, prose } from "./parts.js";

/**
 * Tab accepts a completion, also one that is still on its way. Without one, it leaves the editor.
 * @returns {import("@codemirror/state").Extension}
 */
export function tabCompletes() {
  const waiting = ViewPlugin.define(() => ({
    wanted: false,
    /** @param {import("@codemirror/view").ViewUpdate} update */
    update({ view, state, docChanged }) {
      if (!this.wanted || (!docChanged && completionStatus(state) === "pending")) return;
      this.wanted = false;
      if (!docChanged) queueMicrotask(() => acceptCompletion(view));
    },
  }));
  /** @param {import("@codemirror/view").EditorView} view */
  const run = (view) => {
    const plugin = view.plugin(waiting);
    if (acceptCompletion(view)) return true;
    if (!plugin || !completionStatus(view.state)) return false;
    return (plugin.wanted = true);
  };
  return [waiting, Prec.high(keymap.of([{ key: "Tab", run }]))];
}

/**
 * Whether a change is typing within one line. A line break, a paste, an undo and a control's edit are not.
 * @param {import("@codemirror/view").ViewUpdate} update
 */
function isTyped({ state, startState, transactions, changes }) {
  const has = (/** @type {string} */ event) => transactions.some((it) => it.isUserEvent(event));
  if (transactions.some((it) => it.annotation(byPage))) return false;
  if (has("delete")) return state.doc.lines === startState.doc.lines;
  let breaksLine = false;
  changes.iterChangedRanges((_from, _to, from, to) => {
    breaksLine ||= state.doc.lineAt(from).to < to;
  });
  return (has("input.type") || has("input.complete")) && !breaksLine;
}

/**
 * Reports when the reader begins to type in a line, and when the cursor or the focus leaves it.
 * @param {(isTyping: boolean) => void} tell
 */
export function halfTyped(tell) {
  /** @type {number | undefined} The number of that line. */
  let typed;
  /** @param {number} [line] */
  const set = (line) => {
    if (line !== typed) tell(line !== undefined);
    typed = line;
  };
  return ViewPlugin.define((view) => ({
    /** @param {import("@codemirror/view").ViewUpdate} update */
    update(update) {
      const line = update.state.doc.lineAt(update.state.selection.main.head).number;
      if (update.docChanged) set(isTyped(update) ? line : undefined);
      else if (line !== typed || (update.focusChanged && !view.hasFocus)) set();
    },
  }));
}

/**
 * A completion with its help beside the list, where there is room for all of it.
 * @param {{label: string, help: string}} option
 * @returns {import("@codemirror/autocomplete").Completion}
 */
export function withHelp(option) {
  const info = () => element("div", {}, ...prose(option.help));
  return option.help ? { ...option, info } : option;
}
