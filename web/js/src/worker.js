// Runs the engine (web/src/bin/engine.rs). In a worker it starts by itself. The page sends it the compiled
// parts of the engine in their order (web/js/split.mjs), and bytes. A page that can't have a worker calls
// `start`.
const script = import.meta.url.replace("worker.js", "engine.js");
const bindings = import(script).catch(() => null);

/** Loads a part at once, for what can't wait. This stops nothing but the worker. */
function load(number) {
  for (;;) {
    const start = performance.now();
    try {
      const request = new XMLHttpRequest();
      request.open("GET", script.replace("engine.js", `engine_${number}.wasm`), false);
      request.responseType = "arraybuffer";
      request.send();
      return new WebAssembly.Module(request.response);
    } catch {} // The connection is gone, or the server sent something else.
    while (performance.now() < start + 1000); // This function can't return before it has the module.
  }
}

/** Starts the engine with its first part. It passes bytes to `receive`; the result takes what follows. */
export async function start(module, receive) {
  // If the connection was gone at first: browsers may remember the failure of an address.
  const { default: init, Engine } = (await bindings) ?? (await import(`${script}&again`));
  const parts = [await init({ module_or_path: module })];
  const add = (part) => parts.push(new WebAssembly.Instance(part, parts).exports);
  globalThis.highwaterNextPart = () => add(load(parts.length));
  const engine = new Engine(receive);
  let sent = 1;
  return (data) => {
    if (!(data instanceof WebAssembly.Module)) engine.hear(data);
    else if (sent++ === parts.length) add(data);
  };
}

if (typeof document === "undefined") {
  const early = [];
  const answer = (bytes) => postMessage(bytes, [bytes.buffer]);
  onmessage = ({ data }) => {
    if (early.push(data) > 1) return;
    start(data, answer).then((hear) => {
      early.slice(1).forEach(hear);
      onmessage = ({ data }) => hear(data);
    }).catch(reportError);
  };
}
