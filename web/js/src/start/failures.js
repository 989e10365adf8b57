// What the page says when it can't start or can't go on. The messages are in index.html.
import { classList } from "./visit.js";

/** Only the placeholder shows this, until the page has started. */
export const fail = () => classList.add("failed");
addEventListener("error", fail, true);
addEventListener("unhandledrejection", fail);

/** The address keeps the script. */
function restart() {
  const script = document.querySelector(`#app [data-testid="plain-editor"]`)?.value;
  if (script) history.replaceState(null, "", `#p:${encodeURIComponent(script)}`);
  location.reload();
}

export function show(id) {
  const message = document.getElementById(id).content.firstElementChild.cloneNode(true);
  message.querySelector("button").onclick = restart;
  document.body.prepend(message);
  return message;
}

let stopped;
/** After an error in the engine or in the page, nothing responds. */
export const stop = () => (stopped ??= show("stopped"));
const stopAfter = (error) => error instanceof WebAssembly.RuntimeError && stop();
addEventListener("error", ({ error }) => stopAfter(error));
addEventListener("unhandledrejection", ({ reason }) => stopAfter(reason));
