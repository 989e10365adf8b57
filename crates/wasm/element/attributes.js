// Reads a figure's attributes, and finds those that it can't read.

export const PARTS = ["verdict", "stage", "controls"];
export const PANELS = ["actions", "overview", "controllers", "leaders", "leader_count", "replicas", "isr", "offsets", "groups", "producers"];

/** @type {Record<string, number>} As in scripts. */
const MICROS = { us: 1, ms: 1e3, s: 1e6, sec: 1e6, m: 6e7, min: 6e7, h: 3.6e9, d: 8.64e10 };

/** @param {string} words */
export const split = (words) => words.split(/[\s,]+/).filter(Boolean);

/**
 * The time in an attribute such as `at="6.5s"` or `at="1m30s"`, in microseconds.
 * @param {Element} figure
 * @param {string} attribute
 */
export function instantIn(figure, attribute) {
  const terms = (figure.getAttribute(attribute) ?? "").trim().split(/(?<=[a-z])(?=\d)/).map((term) => {
    const [, count, unit] = /^([\d.]+)([a-z]+)$/.exec(term) ?? [];
    return Number(count) * MICROS[unit];
  });
  const micros = terms.reduce((sum, term) => sum + term);
  return Number.isNaN(micros) ? undefined : Math.round(micros);
}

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
  /** @type {Record<string, unknown>} */
  const found = { at: instantIn(figure, "at"), from: instantIn(figure, "from"), before: earlierBlock(figure) ?? undefined };
  return [...figure.attributes].flatMap(({ name, value }) => (found[name] === undefined && lineAbout(name, value)) || []);
}
