// The script editor: CodeMirror with everything it knows of the language asked from the page, so
// that there is one parser only. Answers are promises. Offsets are UTF-16 code units on both sides.
import { completionKeymap } from "@codemirror/autocomplete";
import {
  defaultKeymap,
  history,
  historyKeymap,
  isolateHistory,
  redo,
  redoDepth,
  undo,
  undoDepth,
} from "@codemirror/commands";
import { Compartment, EditorState, StateEffect, Transaction } from "@codemirror/state";
import {
  Decoration,
  EditorView,
  hoverTooltip,
  keymap,
  lineNumbers,
} from "@codemirror/view";
import { completion } from "./editor/completion.js";
import { closeFolds, fold, folding, reveal } from "./editor/folding.js";
import { byPage, marks } from "./editor/parts.js";
import { problems, setProblems } from "./editor/problems.js";
import { keepSettingsSteady } from "./editor/steady.js";
import { highlighter } from "./editor/tokens.js";
import { halfTyped } from "./editor/typing.js";
import { values } from "./editor/values.js";

function hover(ask) {
  return hoverTooltip(async (view, pos) => {
    const found = await ask.hover(view.state.doc.toString(), pos);
    if (!found) return null;
    const create = () => {
      const dom = document.createElement("div");
      dom.className = "hover-text";
      dom.textContent = found.text;
      return { dom };
    };
    return { pos: found.from, end: found.to, create };
  }, { hideOnChange: true });
}

// The line whose action came last before the instant on the stage.
const setNow = StateEffect.define();
const nowLine = Decoration.line({ class: "cm-now" });
const nowField = marks(setNow, (line, doc) => {
  const there = line >= 1 && line <= doc.lines;
  return there ? Decoration.set([nowLine.range(doc.line(line).from)]) : Decoration.none;
});

// The part that each fault plays in the harms.
const setRoles = StateEffect.define();
const roleField = marks(setRoles, (/** @type {[number, string, string][]} */ roles, doc) => {
  const lines = roles.filter(([line]) => line <= doc.lines).map(([line, name, label]) => {
    const attributes = { "data-role": name, "data-label": label };
    return Decoration.line({ attributes }).range(doc.line(line).from);
  });
  return Decoration.set(lines, true);
});

// Words that a control of the page has written a moment ago.
const point = StateEffect.define();
const pointed = Decoration.mark({ class: "cm-pointed" });
const pointField = marks(point, (words) =>
  Decoration.set(words.map(([from, to]) => pointed.range(from, to))),
);
const POINTED_MS = 2500;

const past = new Compartment();

// `ask` holds the page's answers (highlight, complete, hover) and `leave()`, `changed(text, stepped)`:
// whether undo or redo changed it.
export function makeEditor(parent, text, label, ask) {
  // Many press Escape to close a list that isn't there, and type on: only the second one leaves.
  let escaped = false;
  const leave = EditorView.domEventHandlers({
    keydown({ key }) {
      const again = escaped && key === "Escape";
      escaped = key === "Escape";
      if (again) ask.leave();
      return again;
    },
  });
  const view = new EditorView({
    parent,
    state: EditorState.create({
      doc: text,
      extensions: [
        lineNumbers(),
        past.of(history()),
        EditorView.lineWrapping,
        completion(ask.complete),
        halfTyped(ask.typing),
        highlighter(ask),
        hover(ask),
        values(ask),
        problems(ask.send),
        nowField,
        roleField,
        pointField,
        folding,
        EditorState.languageData.of(() => [{ commentTokens: { line: "#" } }]),
        EditorView.contentAttributes.of({ "aria-label": label, "aria-keyshortcuts": "Alt+Enter", spellcheck: "false" }),
        EditorView.updateListener.of((update) => {
          if (update.docChanged || update.transactions.some((t) => t.reconfigured)) ask.steps(undoDepth(update.state) > 0, redoDepth(update.state) > 0);
          const own = update.transactions.every((t) => !t.docChanged || t.annotation(byPage));
          if (own) return;
          const steps = ["undo", "redo"];
          const stepped = update.transactions.some((t) => steps.some((step) => t.isUserEvent(step)));
          ask.changed(update.state.doc.toString(), stepped);
        }),
        leave,
        keymap.of([...completionKeymap, ...historyKeymap, ...defaultKeymap]),
      ],
    }),
  });
  keepSettingsSteady(parent);
  return new Editor(view);
}

class Editor {
  constructor(view) {
    this.view = view;
  }

  // Replaces everything, as one step that undo takes back.
  setText(text, ...more) {
    const doc = this.view.state.doc;
    if (doc.toString() === text) return;
    // Never one with what is typed right before or after.
    const annotations = [isolateHistory.of("full"), byPage.of(true), ...more];
    this.view.dispatch({ changes: { from: 0, to: doc.length, insert: text }, annotations, effects: closeFolds.of(null) });
    this.view.scrollDOM.scrollTop = 0;
  }

  // One change made by a control of the page, shown on screen: a step of its own in the history, or
  // part of the last. A composition is what the history joins whatever time has passed.
  replace(from, to, insert, joins) {
    const at = from + insert.length;
    this.view.dispatch({
      changes: { from, to, insert },
      effects: joins ? [] : EditorView.scrollIntoView(at),
      userEvent: joins ? "input.type.compose" : "input.control",
      annotations: byPage.of(true),
    });
  }

  // Shows words for a moment: from, to, from, to ... The focus stays where it is.
  point(places) {
    const end = this.view.state.doc.length;
    const words = [];
    for (let i = 0; i + 1 < places.length; i += 2) {
      if (places[i] < places[i + 1] && places[i + 1] <= end) words.push([places[i], places[i + 1]]);
    }
    const effects = [point.of(words)];
    if (words.length > 0) effects.push(EditorView.scrollIntoView(words[0][0], { y: "nearest" }));
    this.view.dispatch({ effects });
    clearTimeout(this.pointing);
    this.pointing = setTimeout(() => this.view.dispatch({ effects: point.of([]) }), POINTED_MS);
  }

  // Has undo lead back through these texts only, the oldest first.
  setHistory([oldest, ...later]) {
    for (const kept of [[], history()]) this.view.dispatch({ effects: past.reconfigure(kept) });
    if (oldest === undefined) return;
    const { doc, selection } = this.view.state;
    this.setText(oldest, Transaction.addToHistory.of(false));
    for (const text of [...later, doc.toString()]) this.setText(text);
    this.view.dispatch({ selection, annotations: byPage.of(true) });
  }

  undo() {
    undo(this.view);
  }

  redo() {
    redo(this.view);
  }

  // `found`: as in editor/problems.js.
  setDiagnostics(found) {
    const end = this.view.state.doc.length;
    const within = found.map((d) => ({
      ...d,
      from: Math.min(d.from, end),
      to: Math.min(Math.max(d.to, d.from), end),
    }));
    this.view.dispatch({ effects: [setProblems.of(within), ...within.map(({ from }) => reveal.of(from))] });
  }

  // Called for every frame of playing. A transaction would have the editor measure itself each time.
  setNow(line) {
    const { state } = this.view;
    const { value, from } = state.field(nowField).iter();
    const isMarked = value ? line >= 1 && line <= state.doc.lines && state.doc.line(line).from === from : line === 0;
    if (!isMarked) this.view.dispatch({ effects: setNow.of(line) });
  }

  /**
   * While the roles aren't known, the last ones are hidden but keep their room, so that lines don't jump.
   * @param {[number, string, string][]} [roles] A line, its role's name and its label each.
   */
  setRoles(roles) {
    this.view.dom.toggleAttribute("data-roles-unknown", !roles);
    if (roles?.length || (roles && this.view.state.field(roleField).size)) this.view.dispatch({ effects: setRoles.of(roles) });
  }

  setFolds(folds) {
    fold(this.view, folds);
  }

  // Puts the cursor there and shows it.
  jump(from, to) {
    const end = this.view.state.doc.length;
    const selection = { anchor: Math.min(from, end), head: Math.min(to, end) };
    this.view.dispatch({ selection, scrollIntoView: true });
    this.view.focus();
  }

  focus() {
    this.view.focus();
  }
}
