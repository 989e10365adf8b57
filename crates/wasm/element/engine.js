// The engine that all figures of a page share. web/js/figure.mjs adds its version to the addresses.

/** @typedef {{ default(): Promise<unknown> }} Engine */

/** @type {Promise<Engine> | undefined} */
let loading;
let hasWarned = false;

/**
 * Loads the engine once. After a failure, the next call tries again.
 * @returns {Promise<Engine>}
 */
export const engine = () =>
  // @ts-expect-error The build writes this file.
  (loading ??= import("./highwater_figure.js")
    // @ts-expect-error Some sites have only the package's own module beside this script.
    .catch(() => import("./highwater_wasm.js"))
    .then(async (module) => {
      await module.default();
      return module;
    })
    .catch((error) => {
      loading = undefined;
      // Browsers report a failed download on the console, but not a policy's refusal to compile.
      if (!hasWarned && /Compile|Eval/.test(error)) {
        hasWarned = true;
        console.warn(`<high-water> needs 'wasm-unsafe-eval' in script-src: ${error}`);
      }
      throw error;
    }));
