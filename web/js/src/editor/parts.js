// What the editor's extensions share.
import { Annotation, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";

/** Marks changes that the page has made, so that they aren't reported back to it. */
export const byPage = Annotation.define();

/**
 * Decorations that an effect sets, and that move with the text until the next one.
 * @template T
 * @param {import("@codemirror/state").StateEffectType<T>} effect
 * @param {(value: T, doc: import("@codemirror/state").Text) => import("@codemirror/view").DecorationSet} draw
 */
export function marks(effect, draw, facet = EditorView.decorations) {
  return StateField.define({
    create: () => Decoration.none,
    update(marks, { changes, effects, newDoc }) {
      const found = effects.findLast((each) => each.is(effect));
      return found ? draw(found.value, newDoc) : marks.map(changes);
    },
    provide: (field) => facet.from(field),
  });
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Record<string, string | number | boolean>} attributes
 * @param {(Node | string)[]} children
 */
export function element(tag, attributes, ...children) {
  const made = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, String(value));
  made.append(...children);
  return made;
}

/**
 * @param {() => void} onclick
 * @param {Record<string, string | number | boolean>} attributes
 * @param {(Node | string)[]} children
 */
export function button(onclick, attributes, ...children) {
  return Object.assign(element("button", attributes, ...children), { onclick });
}

/** @param {string} text Code stands between backticks in it. */
export function prose(text) {
  return text.split("`").map((part, place) => (place % 2 ? element("code", {}, part) : part));
}
