// The engine that all figures of a page share. web/js/figure.mjs adds its version to the addresses.

/** @typedef {{ default(): Promise<unknown> }} Engine */

/** @type {Promise<Engine> | undefined} */
let loading;
let hasWarned = false;

/**
 * Browsers report a failed download on the console, but not all of them a refusal to compile.
 * @param {unknown} error
 */
function explain(error) {
  if (hasWarned || !(error instanceof WebAssembly.CompileError || error instanceof EvalError)) return;
  hasWarned = true;
  console.warn(`<high-water> can't start its engine. If this page has a content security policy, add 'wasm-unsafe-eval' to script-src. ${error}`);
}

async function load() {
  // Some sites have only the package's own module beside this script.
  /** @type {Engine} */
  // @ts-expect-error The build writes these files.
  const module = await import("./highwater_figure.js").catch(() => import("./highwater_wasm.js"));
  await module.default();
  return module;
}

/** Loads the engine once. After a failure, the next call tries again. */
export const engine = () =>
  (loading ??= load().catch((error) => {
    loading = undefined;
    explain(error);
    throw error;
  }));
