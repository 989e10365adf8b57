// Runs the engine (web/engine). In a worker it starts by itself; a page that can't have one calls `start`.
// The page sends the engine's module as an ArrayBuffer, then messages, each a Uint8Array.

/** Longest stretch of work in one go, in milliseconds. */
const SLICE_MS = 8;
/** Shortest time between two responses while there is more to do. */
const FRAME_MS = 15;

const script = import.meta.url.replace("worker.js", "engine.js");
const bindings = import(script).catch(() => null);

class Runner {
  #messages = [];
  #wake;
  #send;
  #channel = new MessageChannel();

  constructor(send) {
    this.#send = send;
  }

  take(data) {
    this.#messages.push(data);
    this.#wake?.();
  }

  async run() {
    // If the connection was gone at first: browsers may remember the failure of an address.
    const engine = (await bindings) ?? (await import(`${script}&again`));
    await this.#until(() => this.#messages.length);
    await engine.default({ module_or_path: this.#messages.shift() });
    for (let [isBusy, responded] = [false, 0]; ; ) {
      await this.#until(() => isBusy || this.#messages.length);
      await this.#nextTask();
      for (const bytes of this.#messages.splice(0)) engine.hear(bytes);
      const end = performance.now() + SLICE_MS;
      isBusy = engine.work(() => performance.now() < end);
      if (isBusy && performance.now() < responded + FRAME_MS) continue;
      responded = performance.now();
      this.#send(engine.respond());
    }
  }

  async #until(isSo) {
    while (!isSo()) await new Promise((resolve) => (this.#wake = resolve));
  }

  /** Lets the browser deliver what has arrived. Unlike a timeout of 0, this has no least delay. */
  #nextTask() {
    this.#channel.port2.postMessage(null);
    return new Promise((resolve) => (this.#channel.port1.onmessage = resolve));
  }
}

/** Starts the engine, which passes what it says to `send`. The result takes what the page sends. */
export function start(send) {
  const runner = new Runner(send);
  runner.run().catch(reportError);
  return (data) => runner.take(data);
}

if (typeof document === "undefined") {
  const take = start((data) => postMessage(data, [data.buffer]));
  onmessage = ({ data }) => take(data);
}
