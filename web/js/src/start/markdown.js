// Loads the parser of lessons (web/readers/src/bin/markdown.rs) when the page first needs it.

/** @typedef {(text: string) => Uint8Array} Parse */

/** @type {Promise<Parse | undefined> | undefined} */
let parser;
let failures = 0;

/**
 * @param {(name: string) => string} versioned
 * @returns {Promise<Parse>}
 */
async function load(versioned) {
  // Browsers may remember that a module's address has failed.
  const script = versioned("markdown.js") + (failures ? `&again=${failures}` : "");
  const [module, response] = await Promise.all([import(script), fetch(versioned("markdown_bg.wasm"))]);
  await module.default({ module_or_path: await response.arrayBuffer() });
  return module.parse;
}

/**
 * Resolves to nothing if the parser doesn't load. The next call then tries again.
 * @param {(name: string) => string} versioned The address of a file beside the page.
 */
export function markdownParser(versioned) {
  parser ??= load(versioned).catch(() => {
    failures += 1;
    return (parser = undefined);
  });
  return parser;
}
