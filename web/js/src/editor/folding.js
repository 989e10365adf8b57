// Two folds hide the lines that the page names: one opens above the script, and one below it.
// A fold also opens when the cursor or the reader's edit reaches what it hides, so nobody changes text unseen.
import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import { button, byPage } from "./parts.js";

/**
 * @typedef {{label: string, parts: string[]}} Named
 * @typedef {{from: number, to: number}} Stretch
 * @typedef {Named & {isOpen: boolean, hidden: Stretch[]}} Fold
 * @typedef {import("@codemirror/state").Text} Text
 */

/** @type {import("@codemirror/state").StateEffectType<Named[]>} */
const setFolds = StateEffect.define();
/** By the fold's index. @type {import("@codemirror/state").StateEffectType<number>} */
const toggle = StateEffect.define();
/** Opens the fold that hides this place. @type {import("@codemirror/state").StateEffectType<number>} */
export const reveal = StateEffect.define();
export const closeFolds = StateEffect.define();

class Label extends WidgetType {
  /**
   * @param {Fold} fold
   * @param {number} index
   */
  constructor(fold, index) {
    super();
    this.fold = fold;
    this.index = index;
  }

  /** @param {Label} other */
  eq({ fold }) {
    return fold.label === this.fold.label && fold.isOpen === this.fold.isOpen;
  }

  /** @param {EditorView} view */
  toDOM(view) {
    const { fold, index } = this;
    const press = () => {
      view.dispatch({ effects: toggle.of(index) });
      /** @type {HTMLElement | null} */ (view.dom.querySelector(`[data-fold="${index}"]`))?.focus({ preventScroll: true });
    };
    return button(press, { class: "fold", "data-fold": index, "aria-expanded": fold.isOpen }, fold.label);
  }
}

/**
 * Where these lines and comments are. The last line stays, to type in.
 * @param {string[]} parts
 * @param {Text} doc
 */
function find(parts, doc) {
  const found = [];
  for (let number = 1; parts.length > 0 && number <= doc.lines; number += 1) {
    const { from, to, text } = doc.line(number);
    const comment = text.indexOf("#");
    if (parts.includes(text) && from < doc.length) found.push({ from, to });
    else if (comment > 0 && parts.includes(text.slice(comment))) found.push({ from: from + comment, to });
  }
  return found;
}

/**
 * @param {Fold} before
 * @param {number} index
 * @param {import("@codemirror/state").Transaction} change
 * @returns {Fold}
 */
function updated(before, index, change) {
  const { effects, changes, newDoc, selection, docChanged } = change;
  const { label, parts } = effects.findLast((it) => it.is(setFolds))?.value[index] ?? before;
  const isReaders = !change.annotation(byPage) && !change.isUserEvent("undo") && !change.isUserEvent("redo");
  const isToggled = effects.some((it) => it.is(toggle) && it.value === index);
  // While the reader types, the stretches only move: a new empty line must not vanish.
  const isNew = isToggled || (docChanged && !isReaders) || String(parts) !== String(before.parts);
  const hidden = isNew ? find(parts, newDoc) : before.hidden.map(({ from, to }) => ({ from: changes.mapPos(from), to: changes.mapPos(to) }));
  const hides = (/** @type {Stretch} */ { from, to }) => hidden.some((it) => it.from <= to && from <= it.to);
  const isReached = isReaders && (before.hidden.some(({ from, to }) => changes.touchesRange(from, to)) || (selection && hides(selection.main)));
  const isRevealed = effects.some((it) => it.is(reveal) && hides({ from: it.value, to: it.value }));
  const isOpen = isReached || isRevealed || (before.isOpen !== isToggled && !effects.some((it) => it.is(closeFolds)));
  return { label, parts, hidden, isOpen };
}

/**
 * What the closed folds hide, in order, with adjacent lines joined.
 * @param {import("@codemirror/state").EditorState} state
 */
function hiddenIn(state) {
  /** @type {(Stretch & {block: boolean})[]} */
  const joined = [];
  const all = state.field(folds).flatMap((it) => (it.isOpen ? [] : it.hidden));
  for (const { from, to } of all.sort((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last?.block && from <= last.to + 1) last.to = Math.max(last.to, to);
    else joined.push({ from, to, block: state.doc.lineAt(from).from === from });
  }
  return joined;
}

/** @type {StateField<Fold[]>} */
const folds = StateField.define({
  create: () => Array(2).fill({ label: "", parts: [], hidden: [], isOpen: false }),
  update: (before, change) => before.map((fold, index) => updated(fold, index, change)),
});

const drawn = EditorView.decorations.compute([folds], (state) => {
  const { doc } = state;
  const labels = state.field(folds).flatMap((fold, index) => {
    const side = index > 0 && doc.line(doc.lines).length > 0 ? 2 : -1;
    return fold.label ? Decoration.widget({ widget: new Label(fold, index), block: true, side }).range(index * doc.length) : [];
  });
  return Decoration.set([...labels, ...hiddenIn(state).map(({ from, to, block }) => Decoration.replace({ block }).range(from, to))], true);
});

export const folding = [folds, drawn];

/**
 * Takes over the page's folds, and keeps the cursor in sight.
 * @param {EditorView} view
 * @param {Named[]} named
 */
export function fold(view, named) {
  view.dispatch({ effects: setFolds.of(named) });
  const { head } = view.state.selection.main;
  const around = hiddenIn(view.state).find(({ from, to }) => from <= head && head <= to);
  if (!around) return;
  const selection = { anchor: Math.min(around.to + 1, view.state.doc.length) };
  view.dispatch(view.hasFocus && head > 0 ? { effects: reveal.of(head) } : { selection, annotations: byPage.of(true) });
}
