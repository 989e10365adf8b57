// Keeps the keys and drags that a figure uses from its page: books and slides turn the page on them.
// Each is stopped at the window, before any listener of the document. The browser's own action still happens.
import { isVisible } from "./surroundings.js";

/** @type {[string, RegExp][]} Page Up and Page Down stay with the page, since a presenter's remote sends them. */
const KEYS = [
  ["[type=range]", /^(Arrow|Home$|End$)/],
  ["[type=radio]", /^(Arrow| $)/],
  ["button", /^(Enter| )$/],
  ["a", /^Enter$/],
];
const DRAGS = ["pointerdown", "pointermove", "pointerup", "mousedown", "mousemove", "mouseup", "touchstart", "touchmove", "touchend"];

/** @type {HTMLElement | undefined} The chart or slider on which the last press began. */
let held;

/**
 * The part of a figure that an event goes to or through.
 * @param {Event} event
 * @param {string} selector
 */
function partOf(event, selector) {
  const part = event.composedPath().find((node) => node instanceof HTMLElement && node.matches(selector));
  const root = part instanceof HTMLElement && part.getRootNode();
  return root instanceof ShadowRoot && root.host.matches("high-water") ? /** @type {HTMLElement} */ (part) : undefined;
}

/** @param {KeyboardEvent} event */
function keepKey(event) {
  // The keys of a composition reach none of a figure's handlers. Safari marks the last one only by its code.
  if ((event.isComposing || event.keyCode === 229) && partOf(event, "*")) return event.stopImmediatePropagation();
  const [selector] = KEYS.find(([selector, keys]) => keys.test(event.key) && partOf(event, selector)) ?? [];
  const part = selector && partOf(event, selector);
  if (!part || event.altKey || event.ctrlKey || event.metaKey) return;
  // A slide that has faded out can still have the focus. The slider itself is transparent.
  if (isVisible(part.parentElement ?? part)) event.stopImmediatePropagation();
  else part.blur();
}

/** @param {Event} event */
function keepDrag(event) {
  const part = partOf(event, "#chart,[type=range]");
  if (event.type === "pointerdown") held = part;
  const isHover = event instanceof MouseEvent && event.type.endsWith("move") && !event.buttons;
  if (!part || part !== held || isHover) return;
  event.stopImmediatePropagation();
  // The event no longer reaches the chart either.
  Reflect.get(part, `on${event.type}`)?.(event);
}

export function keepGestures() {
  for (const type of /** @type {const} */ (["keydown", "keypress", "keyup"])) addEventListener(type, keepKey, true);
  for (const type of DRAGS) addEventListener(type, keepDrag, { capture: true, passive: true });
}
