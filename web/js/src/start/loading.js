// What loads after the page has started: the editor, and the rest for use without a connection.
import { lookForNewVersion } from "./failures.js";
import { versioned } from "./files.js";
import { keepForOffline } from "./offline.js";
import { dataset, isEmbed, started } from "./visit.js";

const used = new Promise((resolve) => {
  // Screen readers only click.
  for (const type of ["pointerover", "keydown", "click", "input", "scroll"]) addEventListener(type, resolve, { capture: true, once: true });
  // Some only watch.
  started.then(() => setTimeout(resolve, 2000));
});

dataset.loading = "";
Promise.all([started, used]).then(async () => {
  if (isEmbed) return;
  await new Promise((resolve) => {
    const link = { rel: "modulepreload", href: versioned("editor.js"), onload: resolve, onerror: resolve };
    document.head.append(Object.assign(document.createElement("link"), link));
  });
  await keepForOffline();
  await lookForNewVersion();
  delete dataset.loading;
});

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
