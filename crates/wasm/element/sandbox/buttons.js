// The brokers' buttons, which lie over their drawings in the picture, and the menu of faults.
// The picture is drawn anew all the time. The buttons stay, so they keep the focus.
import { make } from "../markup.js";

/** Keeps the menu off the window's edges. */
const MARGIN = 8;

export class Buttons {
  box = Object.assign(make("div", ""), { id: "buttons" });
  #menu = Object.assign(make("div", ""), { id: "menu", popover: "auto", role: "group" });
  /** @type {Map<string, HTMLButtonElement>} */
  #buttons = new Map();
  #cluster;
  #changed;

  /**
   * @param {import("./types.js").Cluster} cluster
   * @param {() => void} changed
   */
  constructor(cluster, changed) {
    this.#cluster = cluster;
    this.#changed = changed;
    this.box.append(this.#menu);
    this.#menu.onkeydown = (event) => this.#moveFocus(event);
  }

  /** @param {import("./types.js").Button[]} all */
  place(all) {
    const unused = new Set(this.#buttons.values());
    for (const { broker, is_menu, name, rect } of all) {
      const key = `${broker} ${is_menu}`;
      const button = this.#buttons.get(key) ?? this.#add(broker, is_menu);
      const [left, top, width, height] = rect.map((pixels) => `${pixels}px`);
      this.#buttons.set(key, button);
      Object.assign(button.style, { left, top, width, height });
      button.ariaLabel = name;
      button.hidden = false;
      unused.delete(button);
    }
    for (const button of unused) button.hidden = true;
  }

  /**
   * @param {number} broker
   * @param {boolean} isMenu
   */
  #add(broker, isMenu) {
    const button = make("button", "");
    if (isMenu) button.ariaHasPopup = "true";
    button.onclick = () => (isMenu ? this.#open(broker, button) : this.#cause(broker, this.#cluster.faults(broker)[0].action));
    this.#menu.before(button);
    return button;
  }

  /**
   * @param {number} broker
   * @param {string} action
   */
  #cause(broker, action) {
    this.#cluster.cause(broker, action);
    this.#changed();
  }

  /**
   * @param {number} broker
   * @param {HTMLElement} opener
   */
  #open(broker, opener) {
    const rows = this.#cluster.faults(broker).map(({ label, help, action }) => {
      const row = make("button", label);
      row.append(" ", make("small", help));
      row.onclick = () => {
        this.#menu.hidePopover();
        this.#cause(broker, action);
      };
      return row;
    });
    this.#menu.replaceChildren(...rows);
    this.#menu.ariaLabel = opener.ariaLabel;
    opener.focus();
    this.#menu.showPopover();
    const place = opener.getBoundingClientRect();
    const left = Math.min(place.left, document.documentElement.clientWidth - this.#menu.offsetWidth - MARGIN);
    const top = Math.min(place.bottom, innerHeight - this.#menu.offsetHeight - MARGIN);
    this.#menu.style.left = `${Math.max(left, MARGIN) + scrollX}px`;
    this.#menu.style.top = `${Math.max(top, MARGIN) + scrollY}px`;
    rows[0].focus({ preventScroll: true });
  }

  /** @param {KeyboardEvent} event */
  #moveFocus(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    const rows = [...this.#menu.querySelectorAll("button")];
    const index = rows.findIndex((row) => row === event.target);
    rows.at((index + step) % rows.length)?.focus();
    event.preventDefault();
    event.stopPropagation();
  }
}
