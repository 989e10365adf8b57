// Says what each step of a build does, and how far it is. A step that is over at once says nothing.

/** @typedef {{ line: string, share?: number }} Progress What `cargo xtask serve` shows in the browser. */

const SILENT_MS = 1_000;
const REPEAT_MS = 10_000;

/**
 * @template T
 * @param {string} name
 * @param {(advance: (done: number, total: number, now: string) => void) => Promise<T>} work
 * @returns {Promise<T>}
 */
export async function step(name, work) {
  const start = performance.now();
  const seconds = () => `${Math.round((performance.now() - start) / 1000)} s`;
  /** @type {Progress} */
  let progress = { line: name };
  let hasSpoken = false;
  const speak = () => {
    console.error(`[build] ${progress.line}${hasSpoken ? `, after ${seconds()}` : ""}`);
    process.send?.(progress);
    hasSpoken = true;
    timer = setTimeout(speak, REPEAT_MS);
  };
  let timer = setTimeout(speak, SILENT_MS);
  try {
    const result = await work((done, total, now) => {
      progress = { line: `${name}: ${done} of ${total} (${now})`, share: done / total };
    });
    if (hasSpoken) console.error(`[build] ${name}: done in ${seconds()}`);
    return result;
  } finally {
    clearTimeout(timer);
  }
}
