// Answers with the files that the page has kept (start/offline.js), so that it opens without a connection.
const { scope } = registration;
/** How long the server may take with the document, in milliseconds, if there is a kept one. */
const PATIENCE_MS = 3000;

const kept = (address) => caches.match(address, { cacheName: `highwater ${scope}`, ignoreVary: true });

/** The document comes from the server if possible: it may name a newer build. */
async function newestDocument(request) {
  const [fresh, old] = [fetch(request), await kept(scope)];
  if (!old) return fresh;
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS, old));
  return Promise.race([fresh.then((response) => (response.status < 500 ? response : old)).catch(() => old), late]);
}

addEventListener("install", () => skipWaiting());
addEventListener("fetch", (event) => {
  const { request } = event;
  const [address] = request.url.split(/[?#]/);
  const name = address.startsWith(scope) ? address.slice(scope.length) : "/";
  // Other pages and their files can lie in folders beside this page.
  if (request.method !== "GET" || name.includes("/")) return;
  if (name === "" || name === "index.html") event.respondWith(newestDocument(request));
  // Each build has addresses of its own, so these are never out of date.
  else event.respondWith(kept(request.url).then((response) => response ?? fetch(request)));
});
