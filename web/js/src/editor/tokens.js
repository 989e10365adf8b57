// How the words of the script look, and which of them are values.
import { RangeSetBuilder, StateEffect } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin } from "@codemirror/view";
import { marks } from "./parts.js";

/** @typedef {{from: number, to: number, kind: "choice" | "amount" | "time"}} Value */

const word = (/** @type {string} */ kind) => Decoration.mark({ class: `tok-${kind}` });
const value = (/** @type {string} */ kind) => Decoration.mark({ class: `tok-value tok-${kind}`, inclusive: true, kind });

/** By their numbers in web/engine/src/engine/tokens.rs. The others are plain. @type {Record<number, Decoration>} */
const KINDS = { 0: word("keyword"), 1: word("action"), 9: word("comment"), 10: value("choice"), 11: value("amount"), 12: value("time") };

/** Triples: from, to, kind. @type {import("@codemirror/state").StateEffectType<Uint32Array>} */
const setTokens = StateEffect.define();

/** @param {Uint32Array} tokens */
function draw(tokens) {
  /** @type {RangeSetBuilder<Decoration>} */
  const builder = new RangeSetBuilder();
  for (let i = 0; i + 2 < tokens.length; i += 3) {
    const kind = KINDS[tokens[i + 2]];
    if (kind && tokens[i] < tokens[i + 1]) builder.add(tokens[i], tokens[i + 1], kind);
  }
  return builder.finish();
}

// As the outer ones, no other mark splits a value's frame.
const tokenField = marks(setTokens, draw, EditorView.outerDecorations);

/**
 * Marks the words whenever the text has changed. Until the answer comes, the marks move with it.
 * @param {{highlight: (text: string) => Promise<Uint32Array>, tokens?: Uint32Array}} ask With the tokens of the first text.
 */
export function highlighter(ask) {
  /** @param {EditorView} view */
  const colour = async (view) => {
    const { doc } = view.state;
    const tokens = await ask.highlight(doc.toString());
    if (view.state.doc === doc) view.dispatch({ effects: setTokens.of(tokens) });
  };
  const plugin = ViewPlugin.define((view) => {
    colour(view);
    return { update: ({ docChanged }) => docChanged && colour(view) };
  });
  return [tokenField.init(() => draw(ask.tokens ?? new Uint32Array())), plugin];
}

/**
 * The value at a place; otherwise the next one in its line, or the last.
 * @param {import("@codemirror/state").EditorState} state
 * @param {number} place
 */
export function valueNear(state, place) {
  const line = state.doc.lineAt(place);
  /** @type {Value[]} */
  const all = [];
  state.field(tokenField).between(line.from, line.to, (from, to, { spec: { kind } }) => {
    if (kind && from < to) all.push({ from, to, kind });
  });
  return all.find(({ to }) => to >= place) ?? all.at(-1);
}
