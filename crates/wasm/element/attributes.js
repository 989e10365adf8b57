// Reads a figure's attributes, and finds those that it can't read. `highwater docs` makes the same checks.

export const PARTS = ["verdict", "stage", "controls"];
export const PANELS = ["actions", "overview", "controllers", "leaders", "leader_count", "replicas", "isr", "offsets", "groups", "producers"];
const SHOWABLE = [...PARTS, "cluster", "timeline", ...PANELS];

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
 * The attributes that have no effect as they are written, each with values that would have one.
 * The engine checks those that depend on the script.
 * @param {Element} figure
 */
export function unreadable(figure) {
  /** @type {[string, (value: string) => unknown, string][]} */
  const checks = [
    ["at", () => instantIn(figure, "at") !== undefined, "6.5s"],
    ["from", () => instantIn(figure, "from") !== undefined, "6.5s"],
    ["speed", (value) => Number(value) > 0, "0.5, 2"],
    ["theme", (value) => ["light", "dark"].includes(value), "light, dark"],
    ["loading", (value) => ["click", "lazy", "eager"].includes(value), "click"],
    ["show", (value) => split(value).every((part) => SHOWABLE.includes(part)), SHOWABLE.join(", ")],
    ["before", () => earlierBlock(figure), '#old (<pre id="old">)'],
  ];
  return checks.flatMap(([name, isRead, examples]) => {
    const value = figure.getAttribute(name);
    return value === null || isRead(value) ? [] : [{ written: `${name}="${value}"`, examples }];
  });
}
