// Loads a small program of web/readers/src/bin when the page first needs it.

/**
 * Returns a function that resolves to the program's module. After a failure, its next call tries again.
 * @template Module
 * @param {string} name
 * @param {(name: string) => string} versioned The address of a file beside the page.
 * @returns {() => Promise<Module>}
 */
export function onDemand(name, versioned) {
  /** @type {Promise<Module> | undefined} */
  let loading;
  let failures = 0;
  async function load() {
    // Browsers may remember that a module's address has failed.
    const script = versioned(`${name}.js`) + (failures ? `&again=${failures}` : "");
    const [module, response] = await Promise.all([import(script), fetch(versioned(`${name}_bg.wasm`))]);
    await module.default({ module_or_path: await response.arrayBuffer() });
    return module;
  }
  return () =>
    (loading ??= load().catch((error) => {
      failures += 1;
      loading = undefined;
      throw error;
    }));
}
