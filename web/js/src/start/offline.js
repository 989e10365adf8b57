// Keeps the page's files in the browser for its service worker (web/js/src/service-worker.js).
import { build, ENGINE, forbidsStoring, mayBeKept, versioned } from "./files.js";

const SCRIPT = "service-worker.js";

function addresses() {
  const texts = LANGUAGES.flatMap((language) => [language, `lessons-${language}`]);
  const all = [
    ...[".js", "_bg.wasm"].map((ending) => build.page + ending),
    // The documentation site adds a script of its own.
    ...Array.from(document.querySelectorAll("script[src]:not([src*='/'])"), ({ src }) => src),
    ENGINE,
    ...["images.js", "images_bg.wasm", "sweeping.js", "sweeps.js", "sweeps_bg.wasm"].map(versioned),
    ...["worker.js", "engine.js", "editor.js", "markdown.js", "markdown_bg.wasm", ...texts.map((name) => `${name}.txt`)].map(versioned),
  ];
  return all.map((address) => new URL(address, location.href).href);
}

async function keep() {
  const scope = new URL(".", location.href).href;
  // The site around the page may have a service worker of its own.
  const other = await navigator.serviceWorker.getRegistration();
  if (other && (other.active ?? other.waiting ?? other.installing).scriptURL !== scope + SCRIPT) return;
  const remove = () => Promise.all([other?.unregister(), caches.delete(CACHE + scope)]);
  if (!mayBeKept) return remove();
  const [cache, wanted] = [await caches.open(CACHE + scope), addresses()];
  const there = (await cache.keys()).map(({ url }) => url);
  await cache.addAll(wanted.filter((address) => !there.includes(address)));
  // The document is stored last, and only if the server still has this build.
  const page = await fetch(scope);
  // All other files can have come from the cache, with the headers that the server sent then.
  if (forbidsStoring(page)) return remove();
  if (!(await page.clone().text()).includes(build.version)) return;
  await cache.put(scope, page);
  const old = there.filter((address) => ![scope, ...wanted].includes(address));
  await Promise.all(old.map((address) => cache.delete(address)));
  await navigator.serviceWorker.register(SCRIPT);
  await navigator.serviceWorker.ready;
}

/** Only for a release, and not in a frame. Browsers can refuse; the page then needs its server to open. */
export const keepForOffline = () => build.page && window === top && keep().catch(() => {});
