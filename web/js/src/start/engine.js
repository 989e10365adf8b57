// The connection to the engine. That runs in a worker, or in the page where browsers allow none.
import { stop } from "./failures.js";
import { build, engineFile, load, versioned } from "./files.js";
import { isFirstVisit } from "./visit.js";

/** How many parts it takes for the first example on a phone, for that on any screen, and for any script with KRaft. */
export const [PHONE, SCREEN, SCRIPT] = [1, 2, 3];
export const narrow = matchMedia("(max-width: 819px)");
export const FIRST = !isFirstVisit ? SCRIPT : narrow.matches ? PHONE : SCREEN;

let worker, receive;
/** All that was sent before the engine's first response. If the worker fails, the engine in the page gets it. */
let unanswered = [];
let post = (data) => worker?.postMessage(data);

function send(data) {
  unanswered?.push(data);
  post(data);
}

function hear(data) {
  if (typeof data === "number") return hand(data);
  unanswered = null;
  receive(data);
}

async function runInPage() {
  const { start } = await import(versioned("worker.js"));
  post = start(hear);
  unanswered.forEach(post);
}

// The worker starts at once, so that its scripts are there when the first part is.
try {
  worker = new Worker(versioned("worker.js"), { type: "module" });
  worker.onmessage = ({ data }) => hear(data);
  worker.onerror = (event) => {
    if (!unanswered) return stop();
    event.preventDefault();
    worker.terminate();
    runInPage();
  };
} catch {
  runInPage();
}

const sum = (numbers) => numbers.slice(0, FIRST).reduce((a, b) => a + b, 0);
const arrived = [];

/** Has the placeholder show how much of the first parts has come. */
function showProgress(number, length) {
  arrived[number] = length;
  const bar = build.page && document.querySelector("#placeholder progress");
  if (bar) bar.value = sum(arrived) / sum(build.parts);
}

/** A promise for each requested part. It resolves once the part is sent to the engine. */
const handed = [];

/** Gives the engine its first `count` parts. They load side by side. */
export function hand(count) {
  const wanted = Math.min(count, build.parts.length);
  while (handed.length < wanted) {
    const number = handed.length;
    const bytes = load(engineFile(number), (length) => showProgress(number, length));
    handed.push(Promise.all([bytes, handed.at(-1)]).then(([bytes]) => send(bytes)));
  }
  return handed[wanted - 1];
}

export const opening = hand(FIRST);

/** `then` gets the engine's responses. Returns the function that sends it a message. */
export function connect(then) {
  receive = then;
  return (bytes) => opening.then(() => send(bytes));
}
