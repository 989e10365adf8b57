// What loads when. At first only what the screen shows; the rest once the reader does something.
import { FIRST, hand, narrow, opening, PHONE, SCREEN, SCRIPT } from "./engine.js";
import { build, load, versioned } from "./files.js";
import { keepForOffline } from "./offline.js";
import { dataset, isEmbed, started } from "./visit.js";

const used = new Promise((resolve) => {
  // Screen readers only click.
  for (const type of ["pointerover", "keydown", "click", "input", "scroll"]) addEventListener(type, resolve, { capture: true, once: true });
  narrow.onchange = resolve;
});

/** Has the rest of the page load although the reader hasn't done anything. */
export let need;
const needed = new Promise((resolve) => (need = resolve));

/** Whether the page has the code of all its components. */
export let isComplete = false;

// A phone's first screen doesn't share the connection with what comes after it.
const wanted = FIRST === PHONE ? opening.then(() => Promise.race([used, needed])) : Promise.resolve();
const rest = wanted.then(() => Promise.all([build.page && load(`./${build.page}_1.wasm`), hand(SCREEN)]));

dataset.loading = "";
wanted.then(() => (dataset.incomplete = ""));

/** Calls `then` once the page has the code of all its components. On a phone, `patched` comes first. */
export async function whenComplete(patched, then) {
  const [bytes] = await rest;
  if (bytes) {
    const { program } = await import(new URL(`${build.page}.js`, location.href));
    program.add(bytes);
    await program.update();
    if (FIRST === PHONE) {
      patched();
      await new Promise((resolve) => setTimeout(resolve));
    }
  }
  then();
  isComplete = true;
  delete dataset.incomplete;
  // With `?embed`, the engine asks for what it needs.
  if (isEmbed) return;
  await used;
  await hand(SCRIPT);
  await started.then(() => hand(Infinity));
  await new Promise((resolve) => {
    const link = { rel: "modulepreload", href: versioned("editor.js"), onload: resolve, onerror: resolve };
    document.head.append(Object.assign(document.createElement("link"), link));
  });
  await keepForOffline();
  delete dataset.loading;
}

/** The module of the full editor, once the script is shown. On a phone that has a tab of its own. */
export async function editor() {
  await started;
  await new Promise((resolve) => {
    new ResizeObserver(([{ target }]) => target.clientWidth && resolve()).observe(document.querySelector(".editor"));
  });
  const module = await import(versioned("editor.js"));
  // Reading the module and making the editor are two tasks: the page responds between them.
  await new Promise((resolve) => setTimeout(resolve));
  return module;
}
