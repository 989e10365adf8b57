// The engine that all figures of a page share. web/js/figure.mjs adds its version to the addresses.

/** @typedef {{ default(): Promise<unknown> }} Engine */
/** @typedef {"browser" | "policy" | "download"} Trouble Why the engine didn't load. */

/** @type {Record<Trouble, string>} For the author, on the console. */
const HELP = {
  browser: "needs WebAssembly",
  policy: "needs 'wasm-unsafe-eval' in script-src",
  download: "couldn't load its engine. The files highwater_figure* must be beside high-water.js, and allowed in script-src and connect-src",
};

/** @type {Promise<Engine> | undefined} */
let loading;
/** @type {Map<unknown, Trouble>} */
const troubles = new Map();
const warnings = new Set();

/** @param {string} text */
export function warnOnce(text) {
  if (!warnings.has(text)) console.warn(`<high-water> ${text}`);
  warnings.add(text);
}

/**
 * Nothing for an error that isn't from loading the engine.
 * @param {unknown} error
 */
export const troubleOf = (error) => troubles.get(error);

/** @returns {Promise<Engine>} */
const fetchModule = () =>
  // @ts-expect-error The build writes this file.
  import("./highwater_figure.js");

/** The figures that have a script of their own, by their attribute. web/js/figure.mjs builds those scripts. */
const KINDS = {
  // @ts-expect-error The build writes this file.
  sandbox: async () => (await import("./highwater_figure_sandbox.js")).Sandbox,
  // @ts-expect-error And this one.
  sweep: async () => (await import("./highwater_figure_sweep.js")).Sweep,
};

/**
 * Loads the class of such a figure.
 * @param {keyof typeof KINDS} kind
 */
export const classOf = (kind) =>
  KINDS[kind]().catch((/** @type {unknown} */ error) => {
    troubles.set(error, "download");
    warnOnce(`${HELP.download}: ${error}`);
    throw error;
  });

async function load() {
  /** @type {Trouble} */
  let trouble = globalThis.WebAssembly ? "policy" : "browser";
  try {
    // An empty module shows whether the page may compile one, before the download.
    await WebAssembly.compile(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));
    trouble = "download";
    const module = await fetchModule();
    await module.default();
    return module;
  } catch (error) {
    troubles.set(error, trouble);
    warnOnce(`${HELP[trouble]}: ${error}`);
    throw error;
  }
}

/**
 * Loads the engine once. After a failure, the next call tries again.
 * @returns {Promise<Engine>}
 */
export const engine = () =>
  (loading ??= load().catch((error) => {
    loading = undefined;
    throw error;
  }));
