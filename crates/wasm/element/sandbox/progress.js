// The tasks that a reader has done, in the browser's storage. Where a page may store nothing, they last until it is loaded again.

/** @typedef {Pick<import("./types.js").Task, "reason" | "link">} Proof */

const PREFIX = "highwater.task.";

/**
 * @param {number} key
 * @returns {Proof | null}
 */
export function loadProof(key) {
  try {
    return JSON.parse(localStorage.getItem(PREFIX + key) ?? "null");
  } catch {
    return null;
  }
}

/**
 * @param {number} key
 * @param {Proof | null} proof `null` removes it.
 */
export function storeProof(key, proof) {
  try {
    if (proof) localStorage.setItem(PREFIX + key, JSON.stringify(proof));
    else localStorage.removeItem(PREFIX + key);
  } catch {
    // The tick is on the page all the same.
  }
}
