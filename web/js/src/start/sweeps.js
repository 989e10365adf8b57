// The connection to the program of tables (web/js/src/sweeping.js), which loads when a table is first shown.

/**
 * Returns the function that tells it what to show. After a failure to load, the next call tries again.
 * @param {import("./readers.js").Host} host
 * @returns {(frame: Uint8Array, lang: string, hear: (msg?: Uint8Array) => void) => void} `hear` gets nothing for such a failure.
 */
export function showTable(host) {
  /** @type {((frame: Uint8Array, lang: string) => Promise<void>) | undefined} */
  let show;
  let turn = Promise.resolve();
  let failures = 0;
  /** Browsers may remember that a module's address has failed. */
  const versioned = (/** @type {string} */ name) => host.versioned(name) + (failures ? `&again=${failures}` : "");
  return (bytes, lang, hear) => {
    // The bytes are in the page's memory, and only for this call.
    const frame = bytes.slice();
    const pass = async () => {
      show ??= await (await import(versioned("sweeping.js"))).start({ ...host, versioned }, hear);
      await show?.(frame, lang);
    };
    turn = turn.then(pass).catch(() => {
      failures += 1;
      hear();
    });
  };
}
