// What the editor does while a word is typed: Tab completes it, and the page holds its errors back.
import { acceptCompletion, completionStatus } from "@codemirror/autocomplete";
import { Prec } from "@codemirror/state";
import { ViewPlugin, keymap } from "@codemirror/view";
import { element, prose } from "./parts.js";

/** After this long without a key, a word that nothing completes counts as finished. */
const REST_MS = 2500;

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
 * Where the word ends that was just typed, shortened or completed; nothing after any other change.
 * @param {import("@codemirror/view").ViewUpdate} update
 */
function wordEnd({ state, startState, transactions }) {
  const { head, empty } = state.selection.main;
  const isKey = transactions.some((it) => it.isUserEvent("input.type") || it.isUserEvent("delete.backward"));
  const isOne = Math.abs(state.doc.length - startState.doc.length) === 1;
  const isCompleted = transactions.some((it) => it.isUserEvent("input.complete"));
  return ((isKey && isOne) || isCompleted) && empty && /^\S\s?$/.test(state.sliceDoc(head - 1, head + 1)) ? head : undefined;
}

/**
 * Reports where the word ends that is being typed, and when it is finished.
 * @param {(place?: number) => void} tell
 */
export function halfTyped(tell) {
  /** @type {number | undefined} */
  let place;
  /** @type {number | undefined} */
  let timer;
  /** @param {number} [now] */
  const set = (now) => {
    clearTimeout(timer);
    if (now !== place) tell((place = now));
  };
  return ViewPlugin.define((view) => ({
    /** @param {import("@codemirror/view").ViewUpdate} update */
    update(update) {
      if (update.focusChanged && !view.hasFocus) return set();
      if (!update.docChanged && !update.selectionSet) return;
      set(wordEnd(update));
      timer = window.setTimeout(() => completionStatus(view.state) || set(), REST_MS);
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
