// Runs the engine (web/src/bin/engine.rs). In a worker it starts by itself; a page that can't have one
// calls `start`. The page sends the engine's parts in their order, each an ArrayBuffer, and messages,
// each a Uint8Array. It gets responses, and the number of parts when the engine needs more of them.

/** Longest stretch of work in one go, in milliseconds. */
const SLICE_MS = 8;
/** Shortest time between two responses while there is more to do. */
const FRAME_MS = 15;
/** After so much work the engine asks for all parts: it would take too long to repeat. */
const REPEAT_MS = 1000;
/** How long the engine rehearses moves of the slider, at most. */
const REHEARSAL_MS = 400;

const script = import.meta.url.replace("worker.js", "engine.js");
const bindings = import(script).catch(() => null);

class Runner {
  #parts = [];
  #messages = [];
  #wake;
  #send;
  #program;
  /** All calls so far while parts are missing, and how long they took. */
  #calls = [];
  #spent = 0;
  /** How many moves of the slider it has rehearsed, and how long that took. */
  #rehearsed = [0, 0];
  #channel = new MessageChannel();

  constructor(send) {
    this.#send = send;
  }

  take(data) {
    (data instanceof ArrayBuffer ? this.#parts : this.#messages).push(data);
    this.#wake?.();
  }

  async run() {
    // If the connection was gone at first: browsers may remember the failure of an address.
    const engine = (await bindings) ?? (await import(`${script}&again`));
    await this.#until(() => this.#parts.length);
    await engine.default({ module_or_path: this.#parts.shift() });
    // Only a release has parts.
    this.#program = engine.program;
    for (let [isBusy, responded] = [false, 0]; ; ) {
      if (!isBusy && responded) await this.#rehearse(engine);
      await this.#until(() => isBusy || this.#parts.length || this.#messages.length);
      await this.#nextTask();
      // The browser optimises the engine while it works, and starts over with each new part. So parts wait
      // for the end of the work, unless the reader wants something else meanwhile.
      if ((!isBusy || this.#messages.length) && this.#addParts()) await this.#program.update();
      if (!isBusy && this.#messages.length === 0) continue;
      for (const bytes of this.#messages.splice(0)) await this.#call(() => engine.hear(bytes));
      isBusy = await this.#call(slice(engine));
      if (isBusy && performance.now() < responded + FRAME_MS) continue;
      responded = performance.now();
      this.#send(await this.#call(engine.respond));
    }
  }

  /**
   * Calls the engine. If that reaches code that is missing, it stops halfway. Then the engine gets the
   * next part, starts again, and repeats all earlier calls.
   */
  async #call(call) {
    const program = this.#program;
    if (program?.isComplete ?? true) {
      this.#calls.length = 0;
      return call();
    }
    try {
      return this.#note(call);
    } catch (error) {
      if (!(error instanceof WebAssembly.RuntimeError)) throw error;
    }
    this.#send(program.parts + 1);
    await this.#until(() => this.#addParts());
    await program.start();
    for (const earlier of this.#calls) earlier();
    return this.#call(call);
  }

  /**
   * The browser compiles code at its first use, and optimises it later. So an idle engine with all its parts
   * goes through the run once, and the reader's first drag of the slider doesn't stutter.
   */
  async #rehearse(engine) {
    while (this.#program?.isComplete && !this.#messages.length) {
      const [start, [moves, spent]] = [performance.now(), this.#rehearsed];
      const response = moves <= 33 && spent < REHEARSAL_MS && engine.rehearse(3 * moves);
      if (!response) return;
      this.#send(response);
      this.#rehearsed = [moves + 1, spent + performance.now() - start];
      await this.#nextTask();
    }
  }

  #note(call) {
    const [start, before] = [performance.now(), this.#spent];
    const result = call();
    this.#calls.push(call);
    this.#spent += performance.now() - start;
    if (before < REPEAT_MS && this.#spent >= REPEAT_MS) this.#send(Infinity);
    return result;
  }

  /** Returns whether any had come. */
  #addParts() {
    const parts = this.#parts.splice(0);
    for (const part of parts) this.#program.add(part);
    return parts.length > 0;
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

/** A call that works for a moment. When it is repeated, it does the same work. */
function slice(engine) {
  const [end, answers] = [performance.now() + SLICE_MS, []];
  return () => {
    let asked = 0;
    return engine.work(() => (answers[asked++] ??= performance.now() < end));
  };
}

/** Starts the engine, which passes what it says to `send`. The result takes what the page sends. */
export function start(send) {
  const runner = new Runner(send);
  runner.run().catch(reportError);
  return (data) => runner.take(data);
}

if (typeof document === "undefined") {
  const take = start((data) => postMessage(data, data.buffer ? [data.buffer] : []));
  onmessage = ({ data }) => take(data);
}
