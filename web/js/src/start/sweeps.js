// The connection to the program of tables (web/js/src/sweeping.js), which loads when it is first needed.

/**
 * Returns the functions that tell it what to show, and ask it a question. After a failure to load, the next call tries again.
 * @param {import("./readers.js").Host} host
 */
export function connectTables(host) {
  /** @type {ReturnType<typeof import("../sweeping.js").start> | undefined} */
  let loading;
  let turn = Promise.resolve();
  let failures = 0;
  /** Browsers may remember that a module's address has failed. */
  const versioned = (/** @type {string} */ name) => host.versioned(name) + (failures ? `&again=${failures}` : "");
  const load = async () => (await import(versioned("sweeping.js"))).start({ ...host, versioned });
  const forget = () => {
    failures += 1;
    loading = undefined;
  };
  // The bytes are in the page's memory, and only for each call.
  return {
    /**
     * @param {Uint8Array} bytes
     * @param {string} lang
     * @param {(msg?: Uint8Array) => void} hear It gets nothing for a failure to load.
     */
    showTable(bytes, lang, hear) {
      const frame = bytes.slice();
      const pass = async () => (await (loading ??= load())).show(frame, lang, hear);
      turn = turn.then(pass).catch(() => {
        forget();
        hear();
      });
    },
    /**
     * @param {Uint8Array} bytes
     * @param {string} lang
     */
    askTable(bytes, lang) {
      const errand = bytes.slice();
      return (loading ??= load()).then(({ ask }) => ask(errand, lang)).catch(forget);
    },
  };
}
