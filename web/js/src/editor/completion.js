// The list of what may follow. It opens by itself, so Enter takes an entry only once the reader has begun or chosen it.
import { acceptCompletion, autocompletion, closeCompletion, completionStatus, currentCompletions, selectedCompletionIndex, setSelectedCompletion } from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { ViewPlugin, keymap } from "@codemirror/view";
import { byPage, element, prose } from "./parts.js";

/**
 * @typedef {import("@codemirror/view").EditorView} EditorView
 * @typedef {{label: string, apply: string, help: string, isName: boolean}} Option
 * @typedef {(text: string, place: number) => Promise<{from: number, options: Option[]} | null>} Ask
 */

/** As in editor.css, and about the width of a letter there. */
const [LIST_PX, LETTER_PX] = [460, 6.5];

/**
 * Each row has its help. If that is too long for a row, it also stands beside the list while the row is selected.
 * @param {Option} option
 * @param {number} place The engine has put the likeliest first.
 * @returns {import("@codemirror/autocomplete").Completion}
 */
function withHelp({ label, apply, help, isName }, place) {
  const width = label.length + new TextEncoder().encode(help).length;
  const info = width > Math.min(innerWidth, LIST_PX) / LETTER_PX ? () => element("div", {}, ...prose(help)) : undefined;
  return { label, apply, type: isName ? "name" : undefined, sortText: String(place).padStart(4, "0"), detail: help.replaceAll("`", ""), info };
}

/** @param {Ask} ask */
function source(ask) {
  /** @param {import("@codemirror/autocomplete").CompletionContext} context */
  return async (context) => {
    // Otherwise CodeMirror waits for this answer, and if it is empty never asks about later keys.
    context.addEventListener("abort", () => {}, { onDocChange: true });
    const isInvited = context.explicit || context.matchBefore(/[^\s,[\]"]$|[ =]$/);
    const found = isInvited && (await ask(context.state.doc.toString(), context.pos));
    return found ? { from: found.from, options: found.options.map(withHelp) } : null;
  };
}

/** @param {import("@codemirror/state").EditorState} state */
function hasNoSelection(state) {
  return currentCompletions(state).length > 0 && selectedCompletionIndex(state) === null;
}

/**
 * Takes the selected entry, or else the first.
 * @param {EditorView} view
 */
function accept(view) {
  if (hasNoSelection(view.state)) view.dispatch({ effects: setSelectedCompletion(0) });
  return acceptCompletion(view);
}

/** Selects the first entry when a word has been begun. A number or a name may be whole already. */
const selectsBegun = ViewPlugin.define((view) => ({
  update() {
    queueMicrotask(() => {
      const { doc, selection: { main: { head } } } = view.state;
      const isBegun = /(^|[\s=])[a-z][^\s=]*$/i.test(doc.sliceString(doc.lineAt(head).from, head));
      const isName = currentCompletions(view.state)[0]?.type === "name";
      if (isBegun && !isName && hasNoSelection(view.state)) view.dispatch({ effects: setSelectedCompletion(0) });
    });
  },
}));

/** The steps of a drag count as typing, so that the history joins them. They ask for no list. */
const closesForPage = ViewPlugin.define((view) => ({
  /** @param {import("@codemirror/view").ViewUpdate} update */
  update({ transactions }) {
    if (transactions.some((it) => it.docChanged && it.annotation(byPage))) queueMicrotask(() => closeCompletion(view));
  },
}));

/** Tab accepts a completion, also one that is still on its way. Without one, it leaves the editor. */
function tabCompletes() {
  const waiting = ViewPlugin.define(() => ({
    wanted: false,
    /** @param {import("@codemirror/view").ViewUpdate} update */
    update({ view, state, docChanged }) {
      if (!this.wanted || (!docChanged && completionStatus(state) === "pending")) return;
      this.wanted = false;
      if (!docChanged) queueMicrotask(() => accept(view));
    },
  }));
  /** @param {EditorView} view */
  const run = (view) => {
    const plugin = view.plugin(waiting);
    if (accept(view)) return true;
    if (!plugin || !completionStatus(view.state)) return false;
    return (plugin.wanted = true);
  };
  return [waiting, Prec.high(keymap.of([{ key: "Tab", run }]))];
}

/**
 * @param {Ask} ask
 * @returns {import("@codemirror/state").Extension}
 */
export function completion(ask) {
  /** @param {import("@codemirror/autocomplete").Completion} taken */
  const leadsOn = (taken) => /[ =]$/.test(String(taken.apply));
  const list = autocompletion({ override: [source(ask)], icons: false, interactionDelay: 0, selectOnOpen: false, activateOnCompletion: leadsOn });
  return [list, selectsBegun, closesForPage, tabCompletes()];
}
