// What a figure has to know before its engine is there.

/** @type {Record<string, string[]>} The button of a figure that waits: at first, while it loads, and after a failure. */
const LABELS = {
  en: ["Run this figure", "Loading…", "It didn't load. Try again"],
  hans: ["运行这张插图", "正在加载…", "加载失败，再试一次"],
  hant: ["執行這張插圖", "正在載入…", "載入失敗，再試一次"],
};

/** @param {string} [tag] */
export const languageOf = (tag = "") => (!/^zh/i.test(tag) ? "en" : /hant|-(tw|hk|mo)/i.test(tag) ? "hant" : "hans");

/** @param {string} [tag] */
export const labels = (tag) => LABELS[languageOf(tag)];

/**
 * Light or dark, by the attribute or the colour of the text around it. An element that was removed has neither.
 * @param {Element} figure
 */
export function themeOf(figure) {
  const { color } = getComputedStyle(figure);
  const [first, green, blue] = color.match(/[\d.]+/g)?.map(Number) ?? [];
  if (first === undefined) return undefined;
  // Colours such as `oklch(0.9 …)` begin with the lightness.
  const isLight = color.startsWith("rgb") ? first + green + blue > 382 : first > 0.6;
  return figure.getAttribute("theme") ?? (isLight ? "dark" : "light");
}

/**
 * The options that give the playground a figure's language and theme.
 * @param {string | undefined} tag
 * @param {string | undefined} theme
 */
export function looksInLink(tag, theme) {
  const lang = { en: "en", hans: "zh-Hans", hant: "zh-Hant" }[languageOf(tag)];
  return `&theme=${theme === "dark" ? "dark" : "light"}&lang=${lang}`;
}

export const prefersStill = () => matchMedia("(prefers-reduced-motion)").matches;

/**
 * False also on a slide that has faded out, which is still in the window.
 * @param {Element} element
 */
export const isVisible = (element) => element.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) ?? true;

/**
 * The height in the element's own pixels, which a transform or zoom around it doesn't change.
 * @param {Element} element
 */
export const heightOf = (element) => parseFloat(getComputedStyle(element).height) || 0;

const script = import.meta.url;
/** The playground beside the script. A bundler moves the script away from it, and renames it. */
export const playground = /\/high-water(\.\w+)+([?#]|$)/.test(script) ? new URL(".", script) : undefined;

/** @type {{ createHTML(html: string): string }} */
let policy = { createHTML: (html) => html };
try {
  // The HTML is the figure's own, or the engine's, which escapes every text.
  policy = Reflect.get(globalThis, "trustedTypes")?.createPolicy("high-water", policy) ?? policy;
} catch {
  // The page allows only other policies. That matters only if it also requires one.
}

/**
 * Sets HTML, also on a page that requires Trusted Types.
 * @param {Element | ShadowRoot} place
 * @param {string} html
 */
export function fill(place, html) {
  place.innerHTML = policy.createHTML(html);
}
