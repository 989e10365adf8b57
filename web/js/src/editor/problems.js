// Each problem is underlined, and stands under its line.
import { StateEffect } from "@codemirror/state";
import { Decoration, WidgetType } from "@codemirror/view";
import { button, element, marks, prose } from "./parts.js";

/**
 * `correct` is the message that writes what was probably meant.
 * @typedef {{from: number, to: number, line: number, column: number, code: string, severity: "error" | "warning",
 *   message: string, help?: string, correct?: Uint8Array}} Problem
 * @typedef {(msg: Uint8Array) => void} Send
 */

/** @type {import("@codemirror/state").StateEffectType<Problem[]>} */
export const setProblems = StateEffect.define();

class Note extends WidgetType {
  /**
   * @param {Problem} problem
   * @param {Send} send
   */
  constructor(problem, send) {
    super();
    this.problem = problem;
    this.send = send;
  }

  /** @param {Note} other */
  eq(other) {
    return JSON.stringify(other.problem) === JSON.stringify(this.problem);
  }

  /** @param {import("@codemirror/view").EditorView} view */
  toDOM(view) {
    const { from, line, column, code, severity, message, help, correct } = this.problem;
    const jump = () => {
      view.dispatch({ selection: { anchor: Math.min(from, view.state.doc.length) } });
      view.focus();
    };
    const sign = element("span", { "aria-hidden": true }, severity === "error" ? "✖" : "▲");
    const item = element("li", { class: severity, "data-line": line, "data-column": column, "data-code": code });
    item.append(button(jump, {}, sign, element("span", {}, ...prose(message))));
    if (help) {
      const words = element("span", {}, ...prose(help));
      item.append(correct ? button(() => this.send(correct), { class: "link help", "data-testid": "correct" }, words) : element("p", { class: "help" }, words));
    }
    return element("ol", { class: "problems" }, item);
  }
}

/** @param {Send} send */
export function problems(send) {
  return marks(setProblems, (all, doc) => {
    const notes = all.map((it) => Decoration.widget({ widget: new Note(it, send), block: true, side: 1 }).range(doc.lineAt(it.from).to));
    const words = all.filter(({ from, to }) => from < to).map((it) => Decoration.mark({ class: `cm-lintRange-${it.severity}` }).range(it.from, it.to));
    return Decoration.set([...notes, ...words], true);
  });
}
