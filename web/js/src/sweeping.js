// Runs the program of tables (web/src/table.rs). The page draws the table, and a worker on each core runs its jobs.
// Where browsers allow no worker, the page runs them in slices. In a worker, this script starts by itself.

/**
 * @typedef {object} Program
 * @property {(root: Element, tell: (msg: Uint8Array) => void, changed: () => void) => void} start
 * @property {(frame: Uint8Array) => void} show
 * @property {() => void} refresh
 * @property {() => { number: number, job: Uint8Array, free(): void } | undefined} nextJob
 * @property {(number: number) => boolean} keeps
 * @property {(number: number, cell?: Uint8Array) => void} finish
 * @property {(options: { module_or_path: WebAssembly.Module }) => Promise<unknown>} default
 * @property {(lang: string, texts: string) => void} load
 * @property {new (job: Uint8Array, lang: string) => { carryOn(spare: () => boolean): Uint8Array | undefined, free(): void }} Work
 * @typedef {{ script: string, module: WebAssembly.Module, lang: string, texts: string }} Setup
 * @typedef {object} Runner
 * @property {(job: Uint8Array) => Promise<Uint8Array | undefined>} run Resolves to nothing if the job has crashed.
 * @property {() => void} end
 * @typedef {import("./start/readers.js").Host} Host
 */

const WORKERS_MAX = 8;
/** Longest stretch of work in the page, and shortest time between two drawings, in milliseconds. */
const SLICE_MS = 8;
const DRAWING_MS = 100;

/**
 * @param {Setup} setup
 * @returns {Promise<Program>}
 */
async function instantiate({ script, module, lang, texts }) {
  /** @type {Program} */
  const program = await import(script);
  await program.default({ module_or_path: module });
  program.load(lang, texts);
  return program;
}

/**
 * Rejects if the worker can't start.
 * @param {Setup} setup
 * @returns {Promise<Runner>}
 */
async function inWorker(setup) {
  const worker = new Worker(import.meta.url, { type: "module" });
  /** @type {(message: Setup | Uint8Array) => Promise<Uint8Array | undefined>} */
  const run = (message) =>
    new Promise((resolve) => {
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = (event) => {
        event.preventDefault();
        resolve(undefined);
      };
      worker.postMessage(message);
    });
  if (await run(setup)) return { run, end: () => worker.terminate() };
  worker.terminate();
  throw new Error("the worker hasn't started");
}

/**
 * @param {Program} program
 * @param {string} lang
 * @returns {Runner}
 */
function inPage(program, lang) {
  let isEnded = false;
  /** @param {Uint8Array} job */
  async function run(job) {
    const work = new program.Work(job, lang);
    let cell;
    while (!cell && !isEnded) {
      const end = performance.now() + SLICE_MS;
      cell = work.carryOn(() => performance.now() < end);
      await new Promise((resolve) => setTimeout(resolve));
    }
    work.free();
    return cell;
  }
  return { run, end: () => (isEnded = true) };
}

class Pool {
  /** @type {Map<number, Promise<Runner>>} By the numbers of their jobs. */
  #busy = new Map();
  /** @type {Promise<Runner>[]} */
  #idle = [];
  /** A single HTML file has no address that a worker could load from. */
  #hasWorkers = !("highwaterSingle" in window);
  #program;
  #setup;
  #changed;

  /**
   * @param {Program} program
   * @param {Setup} setup
   * @param {() => void} changed
   */
  constructor(program, setup, changed) {
    this.#program = program;
    this.#setup = setup;
    this.#changed = changed;
  }

  /** Ends the jobs that are of no more use, and begins new ones. */
  update() {
    for (const [number, runner] of this.#busy) {
      if (this.#program.keeps(number)) continue;
      this.#busy.delete(number);
      runner.then(({ end }) => end());
    }
    const size = this.#hasWorkers ? Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX) : 1;
    while (this.#busy.size < size) {
      const next = this.#program.nextJob();
      if (!next) break;
      this.#begin(next.number, next.job);
      next.free();
    }
    // That frees their memory.
    if (this.#busy.size === 0) this.end();
  }

  end() {
    for (const runner of [...this.#idle.splice(0), ...this.#busy.values()]) runner.then(({ end }) => end());
    this.#busy.clear();
  }

  async #start() {
    const own = this.#hasWorkers ? await inWorker(this.#setup).catch(() => undefined) : undefined;
    this.#hasWorkers &&= own !== undefined;
    return own ?? inPage(this.#program, this.#setup.lang);
  }

  /**
   * @param {number} number
   * @param {Uint8Array} job
   */
  async #begin(number, job) {
    const runner = this.#idle.pop() ?? this.#start();
    this.#busy.set(number, runner);
    const cell = await (await runner).run(job);
    if (!this.#busy.delete(number)) return;
    if (cell) this.#idle.push(runner);
    else (await runner).end();
    this.#program.finish(number, cell);
    this.update();
    this.#changed();
  }
}

/**
 * Loads the program.
 * @param {Host} host
 */
export async function start({ text, versioned }) {
  const script = new URL(versioned("sweeps.js"), document.baseURI).href;
  const module = await WebAssembly.compile(await (await fetch(versioned("sweeps_bg.wasm"))).arrayBuffer());
  /** @type {{ lang: string, program: Program, pool: Pool } | undefined} */
  let now;
  let isDue = false;
  let pause = DRAWING_MS;

  /** A large table takes long to draw, and is drawn less often. */
  function draw() {
    const began = performance.now();
    isDue = false;
    now?.program.refresh();
    setTimeout(() => (pause = Math.max(DRAWING_MS, 5 * (performance.now() - began))));
  }

  function drawSoon() {
    if (!isDue) setTimeout(draw, pause);
    isDue = true;
  }

  const setupIn = async (/** @type {string} */ lang) => ({ script, module, lang, texts: (await text(lang)) ?? "" });
  /** @type {Promise<Runner> | undefined} */
  let asked;

  /**
   * Ends the work on the question before.
   * @param {Uint8Array} errand
   * @param {string} lang
   */
  async function ask(errand, lang) {
    asked?.then(({ end }) => end(), () => undefined);
    asked = setupIn(lang).then(async (setup) => {
      const own = "highwaterSingle" in window ? undefined : await inWorker(setup).catch(() => undefined);
      return own ?? inPage(await instantiate(setup), lang);
    });
    const { run, end } = await asked;
    return run(errand).finally(end);
  }

  /**
   * @param {Uint8Array} frame What the page wants shown.
   * @param {string} lang
   * @param {(msg: Uint8Array) => void} tell Takes the table's messages.
   */
  async function show(frame, lang, tell) {
    if (now?.lang !== lang) {
      const setup = await setupIn(lang);
      const program = await instantiate(setup);
      if (now) {
        now.pool.end();
      } else {
        const root = Object.assign(document.createElement("div"), { id: "table" });
        program.start(document.body.appendChild(root), tell, () => now?.pool.update());
      }
      now = { lang, program, pool: new Pool(program, setup, drawSoon) };
    }
    now.program.show(frame);
  }

  return { ask, show };
}

if (typeof document === "undefined") {
  /** @type {(job: Uint8Array) => Uint8Array | undefined} */
  let run;
  /** @param {Setup} setup */
  const prepare = async (setup) => {
    const program = await instantiate(setup);
    run = (job) => {
      const work = new program.Work(job, setup.lang);
      const cell = work.carryOn(() => true);
      work.free();
      return cell;
    };
    return true;
  };
  onmessage = ({ data }) => {
    if (data instanceof Uint8Array) postMessage(run(data));
    else prepare(data).catch(() => false).then((isReady) => postMessage(isReady));
  };
}
