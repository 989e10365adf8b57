// Reads a figure's attributes, and finds those that it can't read.

export const PARTS = ["verdict", "stage", "controls"];

/**
 * Whether a word of `show` names a large chart. The engine knows their names.
 * @param {string} word
 * @param {{ figureIgnored(name: string, value: string): string | undefined }} [engine]
 */
export const isPanel = (word, engine) => ![...PARTS, "cluster", "timeline"].includes(word) && !engine?.figureIgnored("show", word);

/** @param {string} words */
export const split = (words) => words.split(/[\s,]+/).filter(Boolean);

/**
 * The time in an attribute such as `at="6.5s"`, in microseconds.
 * @param {Element} figure
 * @param {string} attribute
 * @param {{ figureInstant(value: string): number | undefined }} [engine] Until it has loaded, there is no time.
 */
export const instantIn = (figure, attribute, engine) => engine?.figureInstant(figure.getAttribute(attribute) ?? "");

/**
 * The element that the attribute `before` selects.
 * @param {Element} figure
 */
export function earlierBlock(figure) {
  const selector = figure.getAttribute("before");
  try {
    return selector ? /** @type {ParentNode} */ (figure.getRootNode()).querySelector(selector) : null;
  } catch {
    // It is no selector.
    return null;
  }
}

/**
 * A line about each attribute that has no effect as it is written.
 * @param {Element} figure
 * @param {(name: string, value: string) => string | undefined} lineAbout The engine's.
 */
export function unreadable(figure, lineAbout) {
  const others = [...figure.attributes].filter(({ name }) => name !== "before" || !earlierBlock(figure));
  return others.flatMap(({ name, value }) => lineAbout(name, value) ?? []);
}
