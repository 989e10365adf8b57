// The script's values as controls: a click, a tap or Alt+Enter opens a value's menu, and a number can be dragged.
// A click also places the cursor and leaves the focus in the text, so typing goes on as in any editor.
import { Prec, StateEffect } from "@codemirror/state";
import { Decoration, ViewPlugin, keymap } from "@codemirror/view";
import { byPage, marks } from "./parts.js";
import { valueNear } from "./tokens.js";
import { drawMenu, placeMenu, walk } from "./value-menu.js";

/**
 * @typedef {import("./tokens.js").Value} Value
 * @typedef {import("@codemirror/view").EditorView} EditorView
 * @typedef {{value: (place: number) => Promise<import("./value-menu.js").Menu | null>, send: (msg: Uint8Array) => void,
 *   choose: (value: string, place: number) => void, drag: (place: number, steps: number) => void, letGo: (keep: boolean) => void}} Ask
 */

/** A pointer that moves less has clicked. */
const SLACK_PX = 5;
const STEP_PX = { amount: 12, time: 4 };

/** @type {import("@codemirror/state").StateEffectType<Value | null>} */
const hold = StateEffect.define();
const held = Decoration.mark({ class: "cm-held", inclusive: true });
const heldField = marks(hold, (value) => Decoration.set(value ? held.range(value.from, value.to) : []));

class Values {
  /** @type {HTMLElement | undefined} */
  popup;
  /** Ends the listeners of the open menu, or of the pointer that is down. */
  listening = new AbortController();
  /** Whether the page is following a drag or the slider. */
  isMoving = false;

  /**
   * @param {EditorView} view
   * @param {Ask} ask
   */
  constructor(view, ask) {
    this.view = view;
    this.ask = ask;
  }

  /** @param {import("@codemirror/view").ViewUpdate} update */
  update({ docChanged, transactions }) {
    const isOwn = this.isMoving && transactions.every((it) => it.annotation(byPage));
    if (!isOwn && (docChanged || transactions.some((it) => it.isUserEvent("select")))) queueMicrotask(() => this.popup && this.end());
  }

  /** Closes the menu, or ends the drag. */
  end(keep = true) {
    this.listening.abort();
    this.listening = new AbortController();
    if (this.isMoving) this.ask.letGo(keep);
    this.popup?.remove();
    [this.popup, this.isMoving] = [undefined, false];
    this.view.dom.removeAttribute("data-dragging");
    if (this.view.state.field(heldField).size) this.view.dispatch({ effects: hold.of(null) });
  }

  /**
   * @param {Value} value
   * @param {number} steps
   */
  move(value, steps) {
    this.isMoving = true;
    this.ask.drag(value.from, steps);
  }

  /**
   * @param {Value} value
   * @param {string} means `key`, or a pointer's type. A finger doesn't want the screen's keyboard.
   */
  async open(value, means) {
    this.end();
    const { view, ask, listening: { signal } } = this;
    const { doc, selection } = view.state;
    const menu = await ask.value(value.from);
    const box = !signal.aborted && view.state.doc === doc && view.state.selection.eq(selection) && view.coordsAtPos(value.from);
    if (!menu || !box) return;
    const close = () => {
      if (means !== "touch") view.focus();
      this.end();
    };
    /** @param {Uint8Array | string} chosen */
    const choose = (chosen) => {
      close();
      if (typeof chosen === "string") ask.choose(chosen, value.from);
      else ask.send(chosen);
    };
    const popup = (this.popup = drawMenu(menu, choose, (steps) => this.move(value, steps)));
    popup.onkeydown = (event) => {
      const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
      // The page's shortcuts would take the slider's keys.
      if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
      if (event.key === "Escape") close();
      if (by) walk(popup, by);
      return !by;
    };
    view.dom.after(popup);
    view.dispatch({ effects: hold.of(value) });
    placeMenu(popup, box, view.dom.getBoundingClientRect());
    if (means === "key" || means === "touch") walk(popup, 0);
    for (const type of ["pointerdown", "focusin", "wheel"]) {
      addEventListener(type, (event) => event.composedPath().includes(popup) || this.end(), { signal, capture: true });
    }
  }

  /** @param {MouseEvent} event */
  valueUnder({ target, button, shiftKey, altKey, ctrlKey, metaKey }) {
    const frame = target instanceof Element && !(button || shiftKey || altKey || ctrlKey || metaKey) && target.closest(".tok-value");
    return frame ? valueNear(this.view.state, this.view.posAtDOM(frame)) : undefined;
  }

  /**
   * Follows a pointer that went down on a value.
   * @param {Value} value
   * @param {PointerEvent} down
   */
  press(value, down) {
    this.end();
    const { view } = this;
    const options = { signal: this.listening.signal, capture: true };
    let last = 0;
    /** @param {PointerEvent} event */
    const follow = ({ clientX }) => {
      const by = clientX - down.clientX;
      if (value.kind === "choice" || (!this.isMoving && Math.abs(by) < SLACK_PX)) return;
      if (!this.isMoving) {
        view.contentDOM.setPointerCapture(down.pointerId);
        view.dom.toggleAttribute("data-dragging", true);
        view.dispatch({ effects: hold.of(value) });
      }
      // A time stands near the screen's left edge, so its steps are shorter that way.
      const steps = Math.round(by / (value.kind === "time" && by < 0 ? Math.min(STEP_PX.time, down.clientX / 40) : STEP_PX[value.kind]));
      if (steps !== last || !this.isMoving) this.move(value, (last = steps));
    };
    addEventListener("pointermove", follow, options);
    addEventListener("pointerup", () => this.isMoving && this.end(), options);
    addEventListener("pointercancel", () => this.end(false), options);
    addEventListener("keydown", ({ key }) => key === "Escape" && this.end(false), options);
    addEventListener("pointerup", () => removeEventListener("pointermove", follow, options), options);
    addEventListener("click", (event) => this.click(value, event, down.pointerType), options);
  }

  /**
   * A double click selects the whole value, to type over it.
   * @param {Value} value
   * @param {MouseEvent} event
   * @param {string} means
   */
  click(value, event, means) {
    const { view } = this;
    this.end();
    if (this.valueUnder(event)?.from !== value.from) return;
    const isDouble = event.detail > 1;
    if (means !== "touch" || isDouble) {
      view.dispatch({ selection: isDouble ? { anchor: value.from, head: value.to } : { anchor: view.posAtCoords(event) ?? value.to } });
      view.focus();
    }
    if (!isDouble) this.open(value, means);
  }
}

/** @param {Ask} ask */
export function values(ask) {
  const plugin = ViewPlugin.define((view) => new Values(view, ask), {
    eventHandlers: {
      pointerdown(event) {
        const value = this.valueUnder(event);
        if (value) this.press(value, event);
      },
      // Otherwise the drag would select text.
      mousedown(event) {
        return Boolean(this.valueUnder(event));
      },
    },
  });
  /** @param {EditorView} view */
  const open = (view) => {
    const value = valueNear(view.state, view.state.selection.main.head);
    if (value) view.plugin(plugin)?.open(value, "key");
    return true;
  };
  /** @param {(popup: HTMLElement, own: Values) => void} act */
  const inMenu = (act) => (/** @type {EditorView} */ view) => {
    const own = view.plugin(plugin);
    if (!own?.popup) return false;
    act(own.popup, own);
    return true;
  };
  const keys = [
    { key: "Alt-Enter", run: open },
    { key: "ArrowDown", run: inMenu((popup) => walk(popup, 1)) },
    { key: "ArrowUp", run: inMenu((popup) => walk(popup, -1)) },
    { key: "Escape", run: inMenu((_, own) => own.end()) },
  ];
  return [plugin, heldField, Prec.high(keymap.of(keys))];
}
