// The menu of a value: its meaning, its choices, and a slider if it is a number.
import { button, element, prose } from "./parts.js";

/**
 * As in web/messages/src/view/script.rs.
 * @typedef {{id: string, words: string, hint: string, isNow: boolean, msg: Uint8Array}} Entry
 * @typedef {{key: string, meaning: string, choices: Entry[], further: Entry[], steps: string[], step: number, dragHelp: string}} Menu
 */

const GAP = 6;

/**
 * A slider, and a field that shows its value and takes any other.
 * @param {Menu} menu
 * @param {HTMLElement} popup
 * @param {(value: string) => void} choose
 * @param {(steps: number) => void} slide
 */
function anyNumber({ key, steps, step }, popup, choose, slide) {
  const slider = element("input", { type: "range", max: steps.length - 1, value: step, "aria-label": key, "aria-valuetext": steps[step] });
  const field = element("input", { type: "text", value: steps[step], "aria-label": key, autocapitalize: "off", enterkeyhint: "done" });
  slider.oninput = () => {
    const earlier = popup.querySelector('[aria-pressed="true"]');
    earlier?.setAttribute("aria-pressed", "false");
    earlier?.lastElementChild?.remove();
    field.value = steps[slider.valueAsNumber];
    slider.setAttribute("aria-valuetext", field.value);
    slide(slider.valueAsNumber - step);
  };
  field.onfocus = () => field.select();
  field.onkeydown = (event) => {
    const typed = field.value.replace(/[\s#]/g, "");
    if (event.key !== "Enter" || !typed) return;
    event.preventDefault();
    // A bare number keeps the unit.
    choose(/^[\d.]+$/.test(typed) ? steps[slider.valueAsNumber].replace(/^[\d.]+/, typed) : typed);
  };
  return element("div", { class: "choice" }, slider, field);
}

/**
 * @param {Menu} menu
 * @param {(chosen: Uint8Array | string) => void} choose Takes a message, or a value that was typed.
 * @param {(steps: number) => void} slide
 */
export function drawMenu(menu, choose, slide) {
  const { key, meaning, choices, further, steps, dragHelp } = menu;
  /** @param {Entry} entry */
  const choice = ({ id, words, hint, isNow, msg }) =>
    button(() => choose(msg), { "data-act": id, "aria-pressed": isNow }, element("span", {}, element("b", {}, id), words), element("small", {}, hint));
  const popup = element("div", { class: "popup actions floats value-menu", role: "dialog", "aria-labelledby": "value-meaning", tabindex: -1, "data-testid": "value-menu" });
  popup.append(element("p", { id: "value-meaning" }, element("b", {}, key), ...prose(meaning)), element("div", { class: "choices" }, ...choices.map(choice)));
  if (steps.length > 1) popup.append(anyNumber(menu, popup, choose, slide), element("small", {}, dragHelp));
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
