// Keeps the page's files in the browser for its service worker (web/js/src/service-worker.js).
import { build, engineFile, mayBeKept, versioned } from "./files.js";
import { language } from "./visit.js";

const SCRIPT = "service-worker.js";

function addresses() {
  const texts = ["en", language, `lessons-${language}`, `crashed-${language}`];
  if (language !== "en") texts.push(`first-${language}`);
  const all = [
    ...[".js", "_bg.wasm", "_1.wasm"].map((ending) => build.page + ending),
    ...Array.from({ length: build.parts }, (_, number) => engineFile(number)),
    ...["worker.js", "engine.js", "editor.js", ...texts.map((name) => `${name}.txt`)].map(versioned),
  ];
  return [...new Set(all.map((address) => new URL(address, location.href).href))];
}

async function keep() {
  const scope = new URL(".", location.href).href;
  // The site around the page may have a service worker of its own.
  const other = await navigator.serviceWorker.getRegistration();
  if (other && (other.active ?? other.waiting ?? other.installing).scriptURL !== scope + SCRIPT) return;
  const [cache, wanted] = [await caches.open(`highwater ${scope}`), addresses()];
  const there = (await cache.keys()).map(({ url }) => url);
  await cache.addAll(wanted.filter((address) => !there.includes(address)));
  // Only when its files are there, and only if the server still has this build.
  const document = await fetch(scope);
  if (!(await document.clone().text()).includes(build.version)) return;
  await cache.put(scope, document);
  const isOld = (address) => ![scope, ...wanted].includes(address) && !address.endsWith(build.version);
  await Promise.all(there.filter(isOld).map((address) => cache.delete(address)));
  await navigator.serviceWorker.register(SCRIPT);
  await navigator.serviceWorker.ready;
}

/** Only for a release, and not in a frame. Browsers can refuse; the page then needs its server to open. */
export const keepForOffline = () => build.page && mayBeKept && window === top && keep().catch(() => {});
