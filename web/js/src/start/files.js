// Loads the files beside the page.
import { fail, show } from "./failures.js";
import { language } from "./visit.js";

/** A release has the engine in `parts`, and a second file for the `page` (web/js/split.mjs). */
export const build = { version: "", parts: 1, ...JSON.parse(document.getElementById("build").textContent) };

/** The address of a file whose name stays the same. The version keeps caches apart. */
export const versioned = (name) => `./${name}?v=${build.version}`;
export const engineFile = (number) => versioned(`engine_${number || "bg"}.wasm`);

/** False once the server has said that its files must not be stored, as `highwater open` does. */
export let mayBeKept = true;

/** The response, unless the connection is gone or the server sent an error page. */
async function get(address, read) {
  try {
    const response = await fetch(address);
    if (response.headers.get("cache-control")?.includes("no-store")) mayBeKept = false;
    if (response.ok && !response.headers.get("content-type")?.startsWith("text/html")) return await read(response);
  } catch {}
  fail();
}

/** The bytes of a file of code. It tries until it has them. */
export async function load(address, pause = 1000) {
  const bytes = await get(address, (response) => response.arrayBuffer());
  if (bytes) return bytes;
  // The placeholder has a message of its own.
  const message = document.querySelector("#placeholder, .stopped") ? null : show("incomplete");
  await new Promise((resolve) => {
    setTimeout(resolve, pause);
    addEventListener("online", resolve, { once: true });
  });
  return load(address, Math.min(2 * pause, 60_000)).finally(() => message?.remove());
}

const read = (name) => get(versioned(`${name}.txt`), (response) => response.text());
// The reader's texts load beside the programs.
const onItsWay = new Map([[language, read(language)]]);

/** A file of texts; nothing if it can't be loaded. */
export function text(name) {
  const text = onItsWay.get(name) ?? read(name);
  onItsWay.delete(name);
  return text;
}
