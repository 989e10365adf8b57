// The connection to the engine. That runs in a worker, or in the page where browsers allow none.
import { stop } from "./failures.js";
import { build, ENGINE, load, versioned } from "./files.js";

let worker, receive;
/** All that was sent before the engine's first response. If the worker fails, the engine in the page gets it. */
let unanswered = [];
let post = (data) => worker?.postMessage(data);

function send(data) {
  unanswered?.push(data);
  post(data);
}

function hear(data) {
  unanswered = null;
  receive(data);
}

async function runInPage() {
  const { start } = await import(versioned("worker.js"));
  post = start(hear);
  unanswered.forEach(post);
}

// The worker starts at once, so that its scripts are there when the module is.
try {
  worker = new Worker(versioned("worker.js"), { type: "module" });
  worker.onmessage = ({ data }) => hear(data);
  worker.onerror = (event) => {
    if (!unanswered) return stop(event.message);
    event.preventDefault();
    worker.terminate();
    runInPage();
  };
} catch {
  runInPage();
}

function showProgress(length) {
  const bar = build.engineBytes && document.querySelector("#placeholder progress");
  if (bar) bar.value = length / build.engineBytes;
}

const opening = load(ENGINE, showProgress).then(send);

/** `then` gets the engine's responses. Returns the function that sends it a message. */
export function connect(then) {
  receive = then;
  return (bytes) => opening.then(() => send(bytes));
}
