// How the page was opened, and what that decides before anything is drawn.
export const { classList, dataset } = document.documentElement;
/** What a release says about itself (web/js/post-build.mjs): `version`, `page` and `engineBytes`. */
export const build = { version: "", ...JSON.parse(document.getElementById("build").textContent) };
const query = new URLSearchParams(location.search);

function kept(key) {
  try {
    return localStorage.getItem(key);
  } catch {} // This throws if the browser allows no storage.
}

function hasScripts() {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(KEYS.SCRIPT_PREFIX));
  } catch {}
}

/** Stores the text that `unread` returns when the page goes. Phones end a hidden page without notice. */
export function keepAtTheEnd(unread) {
  const keep = () => {
    const text = unread();
    try {
      if (text) localStorage.setItem(KEYS.SCRIPT, text);
    } catch {}
  };
  for (const type of ["pagehide", "visibilitychange", "highwater-keep"]) addEventListener(type, keep);
  addEventListener("beforeunload", (event) => document.querySelector(".note.unstored") && event.preventDefault());
}

const tag = [query.get("lang"), kept(KEYS.LANGUAGE), ...navigator.languages].find((tag) => /^(en|zh)/i.test(tag)) ?? "en";
export const language = /^en/i.test(tag) ? "en" : /hant|-(tw|hk|mo)/i.test(tag) ? "zh-Hant" : "zh-Hans";
export const isEmbed = query.has("embed");
/** Whether the page opens with the first example as the first picture shows it. */
export const isFirstVisit = location.hash.length <= 1 && ![KEYS.SCRIPTS, KEYS.SCRIPT].some(kept) && !hasScripts() && !window.highwaterFile && !isEmbed;

const theme = query.get("theme") ?? kept(KEYS.THEME);
if (theme === "light" || theme === "dark") dataset.theme = theme;
if (isEmbed) classList.add("embed");
if (query.has("bare")) dataset.bare = "";
// The document holds the picture in English.
if (!isFirstVisit || language !== "en") classList.add("another");

/** Resolves when the document's elements are all there. */
export const parsed = new Promise((resolve) => (document.readyState === "loading" ? document.addEventListener("readystatechange", resolve, { once: true }) : resolve()));

/** Resolves when the page has taken the place of the first picture. */
export const started = new Promise((resolve) => {
  const observer = new MutationObserver(() => {
    if (document.getElementById("placeholder")) return;
    observer.disconnect();
    resolve();
  });
  parsed.then(() => observer.observe(document.body, { childList: true }));
});
