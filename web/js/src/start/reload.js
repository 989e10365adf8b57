// A reload takes the address from the moment when it begins, although the page goes on until the
// server has answered. If the address follows an edit meanwhile, the reload would lack that edit.

const key = `highwater.fragment ${location.pathname}`;

/** Gives a reloaded page the fragment that it had when it went. */
function restoreFragment() {
  const last = sessionStorage.getItem(key);
  sessionStorage.removeItem(key);
  const [entry] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  // Without a fragment, the page opens the reader's last script anyway.
  if (entry?.type === "reload" && location.hash && last !== null && last !== location.hash) {
    history.replaceState(null, "", last || "#");
  }
}

/** @param {() => void} use */
function withStorage(use) {
  try {
    use();
  } catch {
    // The browser allows no storage, and the address counts.
  }
}

// Frames share this storage with each other.
if (window === top) {
  withStorage(restoreFragment);
  // A fragment that the page didn't write can have a password, and isn't stored.
  let brought = location.hash;
  addEventListener("hashchange", () => (brought = location.hash));
  addEventListener("pagehide", () => {
    if (location.hash !== brought) withStorage(() => sessionStorage.setItem(key, location.hash));
  });
}
