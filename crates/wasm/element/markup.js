// What documentation tools make of a code block, and of an element that is written in Markdown.

/** The pictures that `highwater docs` draws. Some tools add a hash to the name. */
const PICTURE = 'img[src*=".hw."],img[src*=".hw-"]';
/** What tools add to a block: buttons, notes and line numbers. Numbers without a class are in a cell before the code, or can't be selected. */
const ADDED = [
  "button,aside,style,[aria-hidden=true]",
  ".linenos,.lineno,.line-number,.line-numbers-wrapper,.ln,.lnt",
  'td:not(:last-child),[style*="user-select:none"],[style*="user-select: none"]',
].join();
/** What ends a line, even without a line break in or after it. */
const LINE = "br,div,p,tr,li,.line,[data-line]";

/** @type {WeakMap<Element, Element>} The block of each figure that was added for one. Its page may put more between the two. */
export const blocks = new WeakMap();

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {string} text
 */
export const make = (tag, text) => Object.assign(document.createElement(tag), { textContent: text });

/**
 * @param {Node} node
 * @returns {string}
 */
function lines(node) {
  if (!(node instanceof Element)) return node instanceof Text ? node.data.replaceAll("\u00a0", " ") : "";
  const own = [...node.childNodes].filter((child) => !(child instanceof Element && child.matches(ADDED)));
  const text = own.map(lines).join("");
  const isEnded = text.endsWith("\n") || node.nextSibling?.nodeValue?.startsWith("\n");
  return node.matches(LINE) && !isEnded ? `${text}\n` : text;
}

/**
 * The script in a block; empty if it has no code.
 * @param {Element | null} block
 */
export function scriptIn(block) {
  // In a table, the line numbers have a `<pre>` of their own, before the code.
  const code = [...(block?.querySelectorAll("pre") ?? [])].at(-1) ?? block;
  // Slides repeat the `<code>` for each step in which they mark other lines.
  return code ? lines(code.querySelector(":scope>code:has(+code)") ?? code) : "";
}

/**
 * The element, or the paragraph that Markdown has put around it.
 * @param {Element} figure
 */
function outer(figure) {
  const parent = figure.parentElement;
  return parent?.matches("p,div") && parent.children.length === 1 && parent.textContent?.trim() === figure.textContent?.trim() ? parent : figure;
}

/**
 * The element before or after another. Scripts don't count.
 * @param {Element} element
 * @param {"previousElementSibling" | "nextElementSibling"} side
 * @returns {Element | null}
 */
export function beside(element, side = "nextElementSibling") {
  const sibling = element[side];
  return sibling?.matches("script") ? beside(sibling, side) : sibling;
}

/**
 * The block with a figure's script: its own, or the code before it. Python's Markdown ends the
 * element before its `<pre>`, which then comes next and is no fence.
 * @param {Element} figure
 */
export function blockOf(figure) {
  const [before, next] = [beside(outer(figure), "previousElementSibling"), beside(outer(figure))];
  const own = figure.querySelector("pre:not([data-failure])") ?? (outer(figure).matches("p") && next?.matches("pre:not(:has(code))") ? next : null);
  const isProse = before?.matches("p,h1,h2,h3,h4,h5,h6,ul,ol");
  return own ?? blocks.get(figure) ?? (isProse ? null : before);
}

/**
 * The figure that an element is, or that it is the paragraph around.
 * @param {Element | null} element
 */
export function figureIn(element) {
  const figure = element?.matches("high-water") ? element : element?.querySelector("high-water");
  return figure && element && [figure, outer(figure)].includes(element) ? figure : undefined;
}

/** @param {Element} figure */
export const hasPicture = (figure) => figure.querySelector("img") !== null;

/**
 * Puts the picture after a figure into it. The figure shows it until it is ready.
 * @param {Element} figure
 */
export function adoptPicture(figure) {
  const next = hasPicture(figure) ? null : beside(outer(figure));
  if (!next || figureIn(next) || (!next.matches(PICTURE) && !next.querySelector(PICTURE))) return;
  // reStructuredText and AsciiDoc can give a picture a class, but can't put an element around it.
  if (next.matches(".hw-click") || next.querySelector(".hw-click")) figure.setAttribute("loading", "click");
  figure.append(next);
}

/** Whether React or Vue is still to take over the page. Both object to elements that they don't know of. */
export function awaitsHydration() {
  const app = document.querySelector('meta[content^="VitePress"]') && document.getElementById("app");
  return document.documentElement.dataset.hasHydrated === "false" || Boolean(app && !("__vue_app__" in app));
}
