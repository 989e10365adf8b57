// Answers with the files that the page has kept (start/offline.js), so that it opens without a connection.
const { scope } = registration;
/** How long the server may take, in milliseconds, if there is a kept response. */
const PATIENCE_MS = 3000;

const kept = (address) => caches.match(address, { cacheName: CACHE + scope, ignoreVary: true });

/** The server's response if possible, else the one kept under this address. */
async function newest(request, address) {
  const [fresh, old] = [fetch(request), await kept(address)];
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
  if (name === "" || name === "index.html") return event.respondWith(newest(request, scope));
  // Each build has addresses of its own, so these are never out of date.
  const isOfBuild = /\?v=|-[\da-f]{12}/.test(request.url.slice(scope.length));
  event.respondWith(isOfBuild ? kept(request.url).then((old) => old ?? fetch(request)) : newest(request, request.url));
});
