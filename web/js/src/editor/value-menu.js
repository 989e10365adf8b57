// The menu of a value: its meaning, its choices, and a slider if it is a number.
import { button, element, prose } from "./parts.js";

/**
 * As in web/messages/src/view/script.rs.
 * @typedef {{id: string, words: string, hint: string, isNow: boolean, msg: Uint8Array}} Entry
 * @typedef {{key: string, meaning: string, choices: Entry[], further: Entry[], steps: string[], step: number, dragHelp: string}} Menu
 */

const GAP = 6;

/**
 * @param {Menu} menu
 * @param {(msg: Uint8Array) => void} choose
 * @param {(steps: number) => void} slide
 */
export function drawMenu({ key, meaning, choices, further, steps, step, dragHelp }, choose, slide) {
  /** @param {Entry} entry */
  const choice = ({ id, words, hint, isNow, msg }) =>
    button(() => choose(msg), { "data-act": id, "aria-pressed": isNow }, element("span", {}, element("b", {}, id), words), element("small", {}, hint));
  const popup = element("div", { class: "popup actions floats value-menu", role: "dialog", "aria-labelledby": "value-meaning", tabindex: -1, "data-testid": "value-menu" });
  popup.append(element("p", { id: "value-meaning" }, element("b", {}, key), ...prose(meaning)), element("div", { class: "choices" }, ...choices.map(choice)));
  if (steps.length > 1) {
    const slider = element("input", { type: "range", max: steps.length - 1, value: step, "aria-label": key, "aria-valuetext": steps[step] });
    slider.oninput = () => {
      const earlier = popup.querySelector('[aria-pressed="true"]');
      earlier?.setAttribute("aria-pressed", "false");
      earlier?.lastElementChild?.remove();
      slider.setAttribute("aria-valuetext", steps[slider.valueAsNumber]);
      slide(slider.valueAsNumber - step);
    };
    popup.append(slider, element("small", {}, dragHelp));
  }
  popup.append(element("hr", {}), ...further.map(({ id, words, msg }) => button(() => choose(msg), { "data-act": id }, words)));
  return popup;
}

/**
 * Below the value, or above it if only there is room, and over the script rather than the picture.
 * @param {HTMLElement} popup
 * @param {{left: number, top: number, bottom: number}} value
 * @param {DOMRect} script
 */
export function placeMenu(popup, value, script) {
  const [above, below] = [value.top - 2 * GAP, innerHeight - value.bottom - 2 * GAP];
  const isBelow = below >= Math.min(popup.offsetHeight, above);
  popup.style.maxHeight = `${isBelow ? below : above}px`;
  popup.style.top = `${isBelow ? value.bottom + GAP : value.top - GAP - popup.offsetHeight}px`;
  popup.style.left = `${Math.max(GAP, Math.min(value.left, script.right - popup.offsetWidth - 16))}px`;
}

/**
 * Moves the focus by so many rows, from the present choice if it isn't in the menu yet.
 * @param {HTMLElement} popup
 * @param {number} by
 */
export function walk(popup, by) {
  const rows = /** @type {HTMLElement[]} */ ([...popup.querySelectorAll("button, input")]);
  const now = popup.querySelector(":focus") ?? popup.querySelector('[aria-pressed="true"]');
  rows.at((rows.findIndex((row) => row === now) + by) % rows.length)?.focus();
}
